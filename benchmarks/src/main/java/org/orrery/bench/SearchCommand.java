package org.orrery.bench;

import java.io.PrintWriter;
import java.util.Set;
import org.orrery.bench.search.SearchWorkload;
import org.orrery.bench.target.Targets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code search}: text search through GIN indexes. */
@Command(name = "search", description = "Loads articles, and searches and ranks them by words.")
final class SearchCommand extends BenchCommand {

  @Mixin private BenchOptions options = new BenchOptions();

  @Option(
      names = "--rows",
      defaultValue = "20000",
      description = "Articles (default: ${DEFAULT-VALUE}).")
  private int rows;

  @Override
  void run(PrintWriter out) throws Exception {
    try (Targets targets = options.openWithout(Set.of("questdb", "duckdb"), out)) {
      options.print(SearchWorkload.run(rows, targets.all(), options.repetition()), out);
    }
  }
}
