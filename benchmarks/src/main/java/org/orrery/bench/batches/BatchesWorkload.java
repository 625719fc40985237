package org.orrery.bench.batches;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.orrery.bench.report.Repetition;
import org.orrery.bench.report.Report;
import org.orrery.bench.report.Timings;
import org.orrery.bench.target.Jdbc;
import org.orrery.bench.target.Target;
import org.orrery.bench.target.TargetDialect;
import org.postgresql.PGStatement;

/**
 * Writes transactions of each {@link BatchForm} to all targets by turns, into a table with a unique
 * key.
 */
public final class BatchesWorkload {

  private static final String TABLE =
      """
      DROP TABLE IF EXISTS readings;
      CREATE TABLE readings (time timestamptz NOT NULL, device int, value float8, level int,
        state varchar(20), UNIQUE (device, time));
      CREATE INDEX ON readings (time DESC)
      """;

  private static final int DEVICES = 1_000;
  private static final int PARAMETERS = 5;

  private final int rows;
  private final Repetition repetition;
  private final PrintWriter progress;

  /** Prepares a workload with so many rows in each transaction. */
  public BatchesWorkload(int rows, Repetition repetition, PrintWriter progress) {
    this.rows = rows;
    this.repetition = repetition;
    this.progress = progress;
  }

  /** Runs all forms twice, and reports the second time. */
  public Report run(List<Target> targets) throws SQLException {
    var report =
        new Report(
            "Transactions of " + rows + " rows", targets.stream().map(Target::name).toList());
    var sessions = new LinkedHashMap<Target, Connection>();
    try {
      for (Target target : targets) {
        sessions.put(target, target.connect());
      }
      for (String purpose : List.of("warming up ", "writing ")) {
        for (BatchForm form : BatchForm.values()) {
          progress.println(purpose + form.label());
          progress.flush();
          measure(form, sessions, report);
        }
      }
    } finally {
      for (Connection session : sessions.values()) {
        session.close();
      }
    }
    return report;
  }

  private void measure(BatchForm form, Map<Target, Connection> sessions, Report report)
      throws SQLException {
    var nanos = new LinkedHashMap<Target, LongStream.Builder>();
    for (var each : sessions.entrySet()) {
      Connection session = each.getValue();
      session.setAutoCommit(false);
      Jdbc.execute(session, TABLE);
      if (each.getKey().dialect() == TargetDialect.TIMESCALE) {
        Jdbc.execute(session, "SELECT create_hypertable('readings', 'time')");
      }
      session.commit();
    }
    long total = 0;
    for (int run = 0; repetition.goesOn(run, total, 1); run++) {
      for (var each : sessions.entrySet()) {
        if (form.changes()) {
          long _ = write(BatchForm.LONG_VALUES, each.getValue(), run);
        }
        long taken = write(form, each.getValue(), run);
        nanos.computeIfAbsent(each.getKey(), _ -> LongStream.builder()).add(taken);
        total += taken;
      }
    }
    nanos.forEach(
        (target, runs) ->
            report.query(form.label(), target.name(), new Timings(runs.build().toArray())));
  }

  /** Returns the time from the first message to the commit's answer. */
  private long write(BatchForm form, Connection session, int run) throws SQLException {
    try (PreparedStatement statement = session.prepareStatement(form.sql(rows))) {
      // Query builders send the text of long VALUES each time.
      statement.unwrap(PGStatement.class).setPrepareThreshold(form.isBatch() ? 1 : 0);
      for (int row = 0; row < rows; row++) {
        set(statement, form.isBatch() ? 0 : row * PARAMETERS, run * rows + row);
        if (form.isBatch()) {
          statement.addBatch();
        }
      }
      long start = System.nanoTime();
      int written =
          form.isBatch()
              ? Arrays.stream(statement.executeBatch()).sum()
              : statement.executeUpdate();
      session.commit();
      if (written != rows) {
        throw new SQLException(form.label() + " wrote " + written + " rows of " + rows);
      }
      return System.nanoTime() - start;
    }
  }

  private static void set(PreparedStatement statement, int before, int number) throws SQLException {
    statement.setDouble(before + 1, number * 7_919L % 10_000 / 100.0);
    statement.setInt(before + 2, number % 97);
    statement.setString(before + 3, "state" + number % 5);
    statement.setInt(before + 4, number % DEVICES);
    statement.setTimestamp(before + 5, Timestamp.from(Instant.EPOCH.plusSeconds(number / DEVICES)));
  }
}
