package org.orrery.bench;

import java.io.PrintWriter;
import org.orrery.bench.target.Targets;
import org.orrery.bench.tsbs.CpuWorkload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code panels}: groupings by times and tags. QuestDB takes no part: it lacks the SQL. */
@Command(
    name = "panels",
    description = "Loads the TSBS cpu-only data set and groups it as dashboards do.")
final class PanelsCommand extends BenchCommand {

  @Mixin private BenchOptions options = new BenchOptions();
  @Mixin private CpuOptions cpu = new CpuOptions(1000, 24);

  @Override
  void run(PrintWriter out) throws Exception {
    try (Targets targets = options.openWithoutQuestDb(out)) {
      options.print(
          new CpuWorkload(cpu.data(), options.repetition(), out).drawPanels(targets.all()), out);
    }
  }
}
