package org.orrery.bench;

import java.io.PrintWriter;
import java.util.List;
import org.orrery.bench.pgbench.Script;
import org.orrery.bench.pgbench.ShortStatements;
import org.orrery.bench.target.Targets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code short}: statements about one row, sent by {@code pgbench}. */
@Command(
    name = "short",
    description = "Has pgbench send one-row statements and TPC-B-like transactions.")
final class ShortCommand extends BenchCommand {
  @Option(
      names = "--targets",
      split = ",",
      paramLabel = "name",
      defaultValue = "orrery,postgres",
      description = "orrery, postgres or a JDBC address (default: ${DEFAULT-VALUE}).")
  private List<String> targets = List.of();

  @Option(
      names = "--parts",
      split = ",",
      paramLabel = "name",
      defaultValue = "one,point,insert,update,upsert,tpcb",
      description = "Workloads (default: ${DEFAULT-VALUE}).")
  private List<String> parts = List.of();

  @Option(
      names = "--modes",
      split = ",",
      paramLabel = "name",
      defaultValue = "simple,extended,prepared",
      description = "Protocols (default: ${DEFAULT-VALUE}).")
  private List<String> modes = List.of();

  @Option(
      names = "--scale",
      defaultValue = "10",
      description = "Branches, each with 100,000 accounts (default: ${DEFAULT-VALUE}).")
  private int scale;

  @Option(
      names = "--seconds",
      defaultValue = "0.3",
      description = "Time for one run of a figure (default: ${DEFAULT-VALUE}).")
  private double seconds;

  @Option(
      names = "--rounds",
      defaultValue = "5",
      description = "Runs of which a figure is the median (default: ${DEFAULT-VALUE}).")
  private int rounds;

  @Mixin private HeapOption heap = new HeapOption("4g");

  @Override
  void run(PrintWriter out) throws Exception {
    List<Script> scripts = parts.stream().map(Script::named).toList();
    try (Targets opened = Targets.open(targets, heap.size, out)) {
      new ShortStatements(scale, Math.max(1, rounds), seconds, out)
          .run(opened.all(), scripts, modes);
    }
  }
}
