package org.orrery.bench;

import java.io.PrintWriter;
import java.util.Set;
import org.orrery.bench.batches.BatchesWorkload;
import org.orrery.bench.target.Targets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code batches}: rows as drivers send them. DuckDB and QuestDB take no part. */
@Command(name = "batches", description = "Writes rows in the ways that drivers and ORMs send them.")
final class BatchesCommand extends BenchCommand {

  @Mixin private BenchOptions options = new BenchOptions();

  @Option(
      names = "--rows",
      defaultValue = "500",
      description = "Rows of a transaction (default: ${DEFAULT-VALUE}).")
  private int rows;

  @Override
  void run(PrintWriter out) throws Exception {
    try (Targets targets = options.openWithout(Set.of("duckdb", "questdb"), out)) {
      options.print(new BatchesWorkload(rows, options.repetition(), out).run(targets.all()), out);
    }
  }
}
