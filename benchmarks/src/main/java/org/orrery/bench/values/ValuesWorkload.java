package org.orrery.bench.values;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.util.List;
import java.util.SplittableRandom;
import org.orrery.bench.report.Measurement;
import org.orrery.bench.report.Repetition;
import org.orrery.bench.report.Report;
import org.orrery.bench.target.Jdbc;
import org.orrery.bench.target.Target;
import org.orrery.bench.target.TargetDialect;

/** Loads each {@link ValueSort} into a table of its own, and measures its size and one grouping. */
public final class ValuesWorkload {
  private static final int SERIES = 1_000;

  /** The numbers of a series: one for each minute, or four times as many in arrays. */
  private static final int NUMBERS = 1_440;

  private ValuesWorkload() {}

  /** Runs the workload. */
  public static Report run(List<ValueSort> sorts, List<Target> targets, Repetition repetition)
      throws SQLException, IOException {
    var report = new Report(SERIES + " series", targets.stream().map(Target::name).toList());
    Path file = Files.createTempFile("orrery-values", ".tsv");
    try (var measurement = new Measurement(report, targets, repetition)) {
      for (ValueSort sort : sorts) {
        write(sort, file);
        for (Target target : targets) {
          load(sort, file, target, report);
        }
        String query =
            "SELECT series, avg(number), max(number) FROM "
                + sort.numbers()
                + " GROUP BY 1 ORDER BY 1";
        measurement.ask(sort.table(), (_, _) -> query);
      }
    } finally {
      Files.delete(file);
    }
    return report;
  }

  private static void load(ValueSort sort, Path file, Target target, Report report)
      throws SQLException, IOException {
    String table = sort.table();
    double numbers = (double) SERIES * minutesOf(sort) * sort.elementCount();
    try (Connection session = target.connect()) {
      Jdbc.execute(
          session,
          "CREATE TABLE "
              + table
              + " (time timestamp NOT NULL, series int, value "
              + sort.type()
              + ")");
      boolean isHypertable = target.dialect() == TargetDialect.TIMESCALE;
      if (isHypertable) {
        Jdbc.execute(session, "SELECT create_hypertable('" + table + "', 'time')");
        Jdbc.execute(
            session, "ALTER TABLE " + table + " SET (tsdb.columnstore, tsdb.segmentby = 'series')");
      }
      report.fact(
          table + ", numbers/s", target.name(), numbers * 1e9 / target.load(table, file).toNanos());
      if (isHypertable) {
        Jdbc.execute(session, "SELECT compress_chunk(show_chunks('" + table + "'))");
      }
      target.settle(table);
      try (Statement statement = session.createStatement();
          ResultSet size =
              statement.executeQuery(
                  "SELECT "
                      + (isHypertable ? "hypertable_size" : "pg_table_size")
                      + "('"
                      + table
                      + "')")) {
        size.next();
        report.fact(
            table + ", bits a number", target.name(), Byte.SIZE * size.getDouble(1) / numbers);
      }
    }
  }

  private static int minutesOf(ValueSort sort) {
    return sort.elementCount() == 1 ? NUMBERS : 4 * NUMBERS / sort.elementCount();
  }

  private static void write(ValueSort sort, Path file) throws IOException {
    var random = new SplittableRandom(42);
    int[] walks = random.ints(SERIES, 0, 1_000).toArray();
    try (Writer lines = Files.newBufferedWriter(file)) {
      for (int minute = 0; minute < minutesOf(sort); minute++) {
        LocalDateTime time = LocalDateTime.of(2026, 7, 1, 0, 0).plusMinutes(minute);
        for (int series = 0; series < SERIES; series++) {
          walks[series] += random.nextInt(-3, 4);
          lines.write(
              time + "\t" + series + "\t" + sort.text(series, walks[series], random) + "\n");
        }
      }
    }
  }
}
