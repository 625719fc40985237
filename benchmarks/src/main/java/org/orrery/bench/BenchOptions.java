package org.orrery.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.bench.report.Repetition;
import org.orrery.bench.report.Report;
import org.orrery.bench.target.Targets;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What all workloads can be told. */
final class BenchOptions {

  @Option(
      names = "--targets",
      split = ",",
      paramLabel = "name",
      defaultValue = "orrery,postgres,duckdb,questdb",
      description =
          "What to run against, the first being what the others are compared with: orrery,"
              + " postgres, duckdb, questdb, a JDBC address, or orrery@ and a commit or a jar"
              + " (default: ${DEFAULT-VALUE}).")
  List<String> targets = List.of();

  @Option(
      names = "--runs",
      defaultValue = "10",
      description = "Runs of each query, at least (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Option(
      names = "--seconds",
      defaultValue = "10",
      description =
          "Short queries run again for so long, each target for an equal share, at most "
              + Repetition.RUNS_MAX
              + " times (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Mixin HeapOption heap = new HeapOption("4g");

  @Option(names = "--json", paramLabel = "file", description = "Writes the figures there too.")
  @Nullable Path json;

  /** Starts the targets, for a workload whose SQL QuestDB lacks. */
  Targets openWithoutQuestDb(PrintWriter out) throws SQLException {
    return openWithout(Set.of("questdb"), out);
  }

  /** Starts the targets, apart from some that a workload does not suit. */
  Targets openWithout(Set<String> unsuited, PrintWriter out) throws SQLException {
    return Targets.open(
        targets.stream().filter(name -> !unsuited.contains(name)).toList(), heap.size, out);
  }

  Repetition repetition() {
    return new Repetition(runs, Duration.ofSeconds(seconds));
  }

  void print(Report report, PrintWriter out) throws IOException {
    out.print(report.table());
    out.flush();
    if (json != null) {
      Files.writeString(json, report.json());
    }
  }
}
