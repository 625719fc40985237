package org.orrery.bench;

import java.io.PrintWriter;
import java.time.Duration;
import org.orrery.bench.process.OrreryServer;
import org.orrery.bench.tsbs.MixedLoad;
import org.orrery.bench.upkeep.MemoryWatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mixed}: whether a server's memory grows under a steady load. */
@Command(
    name = "mixed",
    description =
        "Loads, changes, asks and drops for a given time, and prints the server's memory.")
final class MixedCommand extends BenchCommand {

  @Option(
      names = "--minutes",
      defaultValue = "60",
      description = "How long (default: ${DEFAULT-VALUE}).")
  private int minutes;

  @Option(
      names = "--every",
      defaultValue = "60",
      paramLabel = "seconds",
      description = "Time between two lines (default: ${DEFAULT-VALUE}).")
  private int everySeconds;

  @Option(
      names = "--load",
      defaultValue = "10",
      paramLabel = "percent",
      description = "The server's share of one processor (default: ${DEFAULT-VALUE}).")
  private int loadPercent;

  @Option(
      names = "--resident-only",
      description = "Leaves out the live heap, which takes a full collection for each line.")
  private boolean isResidentOnly;

  /** The rows that the table keeps. */
  @Mixin private CpuOptions cpu = new CpuOptions(100, 12);

  @Mixin private HeapOption heap = new HeapOption(OrreryServer.DEFAULT_HEAP);

  @Override
  void run(PrintWriter out) throws Exception {
    var pace =
        new MemoryWatch.Pace(
            Duration.ofMinutes(minutes), Duration.ofSeconds(everySeconds), loadPercent);
    try (OrreryServer server = OrreryServer.launch(heap.size);
        var load = new MixedLoad(server.url(), cpu.data())) {
      new MemoryWatch(server, pace, !isResidentOnly, out).run(load);
    }
  }
}
