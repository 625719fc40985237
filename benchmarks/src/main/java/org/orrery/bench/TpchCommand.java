package org.orrery.bench;

import java.io.PrintWriter;
import org.orrery.bench.target.Targets;
import org.orrery.bench.tpch.TpchData;
import org.orrery.bench.tpch.TpchWorkload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tpch}: joins, grouping and sorting. QuestDB takes no part: it lacks the SQL. */
@Command(name = "tpch", description = "Loads tables derived from TPC-H and asks its 22 queries.")
final class TpchCommand extends BenchCommand {

  @Mixin private BenchOptions options = new BenchOptions();

  @Option(
      names = "--scale",
      defaultValue = "1",
      description = "Size of the data as text, in GB (default: ${DEFAULT-VALUE}).")
  private double scale;

  @Override
  void run(PrintWriter out) throws Exception {
    try (Targets targets = options.openWithoutQuestDb(out)) {
      var workload = new TpchWorkload(new TpchData(scale), options.repetition(), out);
      options.print(workload.run(targets.all()), out);
    }
  }
}
