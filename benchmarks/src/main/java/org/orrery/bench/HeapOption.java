package org.orrery.bench;

import picocli.CommandLine.Option;

/** How much memory Orrery gets. */
final class HeapOption {

  @Option(
      names = "--heap",
      description =
          "Orrery's heap, such as 4g, or auto for the launcher's choice (default:"
              + " ${DEFAULT-VALUE}).")
  String size;

  HeapOption(String size) {
    this.size = size;
  }
}
