package org.orrery.bench;

import java.io.PrintWriter;
import org.orrery.bench.meters.MetersWorkload;
import org.orrery.bench.target.Targets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code meters}: very many short series. */
@Command(
    name = "meters",
    description = "Loads hourly readings of many meters, and works on each series.")
final class MetersCommand extends BenchCommand {

  @Mixin private BenchOptions options = new BenchOptions();

  @Option(
      names = "--meters",
      defaultValue = "200000",
      description = "Meters, each with 72 readings (default: ${DEFAULT-VALUE}).")
  private int meters;

  @Override
  void run(PrintWriter out) throws Exception {
    try (Targets targets = options.openWithoutQuestDb(out)) {
      options.print(new MetersWorkload(meters, options.repetition(), out).run(targets.all()), out);
    }
  }
}
