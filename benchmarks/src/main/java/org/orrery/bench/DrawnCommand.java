package org.orrery.bench;

import java.io.PrintWriter;
import java.util.List;
import org.orrery.bench.drawn.DrawnWorkload;
import org.orrery.bench.drawn.QueryFamily;
import org.orrery.bench.process.CommandFailed;
import org.orrery.bench.target.Targets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code drawn}: finds the shapes of query that are slow beside PostgreSQL. */
@Command(
    name = "drawn",
    description = "Times queries drawn by chance, and shows the slowest.",
    showDefaultValues = true)
final class DrawnCommand extends BenchCommand {
  @Option(
      names = "--targets",
      split = ",",
      paramLabel = "name",
      defaultValue = "postgres,orrery",
      description =
          "The reference, then the others: postgres, orrery, orrery@COMMIT or a JDBC address.")
  private List<String> names = List.of();

  @Option(
      names = "--parts",
      split = ",",
      defaultValue = "JOINS,NESTED,SERIES,INDEXES",
      description = "The families of queries.")
  private List<QueryFamily> families = List.of();

  @Option(
      names = "--scale",
      defaultValue = "1",
      description = "At 1 the largest tables have 2 million rows.")
  private double scale;

  @Option(names = "--keys-only", description = "Leaves out CREATE INDEX, as many schemas do.")
  private boolean hasKeysOnly;

  @Option(names = "--seed", defaultValue = "1", description = "Chooses the queries.")
  private long seed;

  @Option(names = "--queries", defaultValue = "2000", description = "Queries of each family.")
  private int count;

  @Option(names = "--runs", defaultValue = "3", description = "The best of so many runs counts.")
  private int runs;

  @Option(
      names = "--within",
      defaultValue = "50",
      description = "Leaves out queries that take the reference more milliseconds.")
  private int referenceMillisMax;

  @Option(names = "--show", defaultValue = "20", description = "Prints so many of the slowest.")
  private int shownCount;

  @Mixin private HeapOption heap = new HeapOption("4g");

  @Override
  void run(PrintWriter out) throws Exception {
    for (QueryFamily family : families) {
      try (Targets targets = Targets.open(names, heap.size, out);
          var workload = new DrawnWorkload(targets.all(), referenceMillisMax)) {
        if (targets.all().size() < 2) {
          throw new CommandFailed("drawn needs a reference and one more target");
        }
        workload.load(family, scale, !hasKeysOnly);
        out.println(family + ": " + workload.run(family, seed, count, runs).table(shownCount));
        out.flush();
      }
    }
  }
}
