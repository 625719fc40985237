package org.orrery.bench;

import java.io.PrintWriter;
import org.orrery.bench.target.Targets;
import org.orrery.bench.tsbs.CpuWorkload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code analysis}: windows, as-of joins and subtotals. QuestDB takes no part: it lacks the SQL.
 */
@Command(
    name = "analysis",
    description =
        "Loads the TSBS cpu-only data set and asks for rates, moving averages and the like.")
final class AnalysisCommand extends BenchCommand {

  @Mixin private BenchOptions options = new BenchOptions();
  @Mixin private CpuOptions cpu = new CpuOptions(200, 24);

  @Override
  void run(PrintWriter out) throws Exception {
    try (Targets targets = options.openWithoutQuestDb(out)) {
      options.print(
          new CpuWorkload(cpu.data(), options.repetition(), out).analyse(targets.all()), out);
    }
  }
}
