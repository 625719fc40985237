package org.orrery.bench.tpch;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.orrery.bench.process.Commands;
import org.orrery.bench.report.Measurement;
import org.orrery.bench.report.Repetition;
import org.orrery.bench.report.Report;
import org.orrery.bench.target.Target;
import org.orrery.bench.target.TargetDialect;

/** Loads the eight tables into each target and asks all targets the 22 queries. */
public final class TpchWorkload {

  /** A query that takes longer at scale 1 ends the run with an error. */
  private static final Duration QUERY_TIME_MAX = Duration.ofMinutes(2);

  private final TpchData data;
  private final Repetition repetition;
  private final PrintWriter progress;

  /** Prepares a workload. */
  public TpchWorkload(TpchData data, Repetition repetition, PrintWriter progress) {
    this.data = data;
    this.repetition = repetition;
    this.progress = progress;
  }

  /** Runs the workload. */
  public Report run(List<Target> targets) throws SQLException, IOException {
    Report report = load(targets);
    try (var measurement = new Measurement(report, targets, repetition)) {
      measurement.limit(QUERY_TIME_MAX.multipliedBy((long) Math.ceil(data.scale())));
      for (int query = 1; query <= TpchData.QUERY_COUNT; query++) {
        List<String> statements = data.statements(query);
        for (Target target : targets) {
          execute(target, statements.subList(0, statements.size() - 1));
        }
        say("asking q" + query);
        measurement.ask("q" + query, (_, _) -> statements.getLast());
      }
    }
    report.addSum();
    return report;
  }

  /** Loads the tables; the report has the rates. */
  public Report load(List<Target> targets) throws SQLException, IOException {
    var report =
        new Report(
            "TPC-H-like, scale " + data.scale(), targets.stream().map(Target::name).toList());
    Map<Target, Duration> taken = new HashMap<>();
    long rowCount = 0;
    Path directory = Files.createTempDirectory("orrery-tpch");
    try {
      Path rows = directory.resolve("rows.tsv");
      for (TpchSchema.Table table : TpchSchema.TABLES) {
        say("loading " + table.name());
        rowCount += data.write(table.name(), rows);
        for (Target target : targets) {
          execute(target, List.of(table.create()));
          taken.merge(target, target.load(table.name(), rows), Duration::plus);
        }
      }
    } finally {
      Commands.deleteTree(directory);
    }
    for (Target target : targets) {
      if (target.dialect() == TargetDialect.POSTGRES) {
        execute(target, TpchSchema.FOR_POSTGRES);
      }
      target.settle(TpchSchema.TABLES.getLast().name());
      double seconds = taken.getOrDefault(target, Duration.ZERO).toNanos() / 1e9;
      report.fact("load, rows/s", target.name(), rowCount / seconds);
    }
    return report;
  }

  private static void execute(Target target, List<String> statements) throws SQLException {
    try (Connection connection = target.connect();
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private void say(String line) {
    progress.println(line);
    progress.flush();
  }
}
