package org.orrery.bench;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import org.orrery.bench.cluster.Part;
import org.orrery.bench.cluster.Setup;
import org.orrery.bench.cluster.Survival;
import org.orrery.bench.process.CommandFailed;
import org.orrery.bench.process.NodeProcesses;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code cluster}: what three nodes cost, and how they survive. */
@Command(
    name = "cluster",
    description =
        "Measures three nodes beside one and beside PostgreSQL with two standbys; kills, freezes"
            + " and wipes nodes under a writer. Fails when an acknowledged row is lost or doubled.")
final class SurvivalCommand extends BenchCommand {

  @Option(
      names = "--parts",
      split = ",",
      paramLabel = "part",
      description = "Some of ${COMPLETION-CANDIDATES} (default: all).")
  private List<Part> parts = List.of();

  @Option(
      names = "--targets",
      split = ",",
      paramLabel = "name",
      description = "Some of ${COMPLETION-CANDIDATES} (default: all).")
  private List<Setup> targets = List.of();

  @Option(
      names = "--kills",
      defaultValue = "20",
      description = "Of the leader (default: ${DEFAULT-VALUE}).")
  private int kills;

  @Option(
      names = "--rows",
      defaultValue = "2000000",
      description = "Of a COPY, and of the server that grows (default: ${DEFAULT-VALUE}).")
  private int rows;

  @Option(
      names = "--hosts",
      defaultValue = "1000",
      description = "For the part spread: 4,320 rows each (default: ${DEFAULT-VALUE}).")
  private int hosts;

  @Option(
      names = "--chunks",
      defaultValue = "100000",
      description = "For the part spread: to plan a query on (default: ${DEFAULT-VALUE}).")
  private int chunks;

  @Option(
      names = "--seconds",
      defaultValue = "10",
      description =
          "For each median, and as long to warm up; spread takes a fifth (default:"
              + " ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--port",
      defaultValue = "7432",
      description = "The first of four ports between nodes (default: ${DEFAULT-VALUE}).")
  private int port;

  @Option(
      names = "--no-launcher",
      description = "Starts the jar as it is, without the launcher's cache.")
  private boolean startsJar;

  @Mixin private HeapOption heap = new HeapOption("1g");

  @Override
  void run(PrintWriter out) throws Exception {
    if (kills < 1 || rows < 1 || hosts < 1 || chunks < 1 || seconds < 1) {
      throw new CommandFailed(
          "--kills, --rows, --hosts, --chunks and --seconds must be at least 1");
    }
    new Survival(
            new Survival.Plan(
                parts.isEmpty() ? EnumSet.allOf(Part.class) : EnumSet.copyOf(parts),
                targets.isEmpty() ? EnumSet.allOf(Setup.class) : EnumSet.copyOf(targets),
                kills,
                rows,
                hosts,
                chunks,
                Duration.ofSeconds(seconds)),
            new NodeProcesses.Options(heap.size, port, !startsJar),
            out)
        .run();
  }
}
