package org.orrery.bench;

import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import org.orrery.bench.target.Targets;
import org.orrery.bench.values.ValueSort;
import org.orrery.bench.values.ValuesWorkload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code values}: sorts of measurements. DuckDB and QuestDB take no part. */
@Command(name = "values", description = "Stores and groups columns with several sorts of values.")
final class ValuesCommand extends BenchCommand {
  @Mixin private BenchOptions options = new BenchOptions();

  @Option(
      names = "--sorts",
      split = ",",
      description = "Some of ${COMPLETION-CANDIDATES} (default: all).")
  private List<ValueSort> sorts = List.of(ValueSort.values());

  @Override
  void run(PrintWriter out) throws Exception {
    try (Targets targets = options.openWithout(Set.of("duckdb", "questdb"), out)) {
      options.print(ValuesWorkload.run(sorts, targets.all(), options.repetition()), out);
    }
  }
}
