package org.orrery.bench;

import java.io.PrintWriter;
import java.util.Set;
import org.orrery.bench.target.Targets;
import org.orrery.bench.values.ValuesWorkload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code values}: sorts of measurements. DuckDB and QuestDB take no part. */
@Command(name = "values", description = "Stores and groups columns with several sorts of values.")
final class ValuesCommand extends BenchCommand {
  @Mixin private BenchOptions options = new BenchOptions();

  @Override
  void run(PrintWriter out) throws Exception {
    try (Targets targets = options.openWithout(Set.of("duckdb", "questdb"), out)) {
      options.print(ValuesWorkload.run(targets.all(), options.repetition()), out);
    }
  }
}
