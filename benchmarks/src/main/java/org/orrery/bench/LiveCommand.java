package org.orrery.bench;

import java.io.PrintWriter;
import java.util.Set;
import org.orrery.bench.target.Targets;
import org.orrery.bench.tsbs.CpuWorkload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code live}: the newest rows, before and after they are sealed. DuckDB and QuestDB take no part.
 */
@Command(
    name = "live",
    description =
        "Asks for the newest rows and for moments, while the rows are hot and once they are"
            + " sealed.")
final class LiveCommand extends BenchCommand {

  @Mixin private BenchOptions options = new BenchOptions();
  @Mixin private CpuOptions cpu = new CpuOptions(500, 3);

  @Override
  void run(PrintWriter out) throws Exception {
    try (Targets targets = options.openWithout(Set.of("duckdb", "questdb"), out)) {
      options.print(
          new CpuWorkload(cpu.data(), options.repetition(), out).watch(targets.all()), out);
    }
  }
}
