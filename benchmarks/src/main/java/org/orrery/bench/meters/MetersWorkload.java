package org.orrery.bench.meters;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.orrery.bench.process.Commands;
import org.orrery.bench.report.Measurement;
import org.orrery.bench.report.Repetition;
import org.orrery.bench.report.Report;
import org.orrery.bench.target.Jdbc;
import org.orrery.bench.target.Target;
import org.orrery.bench.target.TargetDialect;

/** Loads made-up readings into each target, and asks all targets each {@link MeterQuery}. */
public final class MetersWorkload {
  private static final int HOURS = 72;
  private static final int METERS_A_TENANT = 50;
  private static final int REGIONS = 20;

  private final UUID[] meters;
  private final Repetition repetition;
  private final PrintWriter progress;

  /** Prepares a workload of so many meters, which report in turn. */
  public MetersWorkload(int meterCount, Repetition repetition, PrintWriter progress) {
    var random = new SplittableRandom(42);
    this.meters = new UUID[meterCount];
    Arrays.setAll(meters, _ -> new UUID(random.nextLong(), random.nextLong()));
    this.repetition = repetition;
    this.progress = progress;
  }

  /** Runs the workload. */
  public Report run(List<Target> targets) throws SQLException, IOException {
    var report = new Report(meters.length + " meters", targets.stream().map(Target::name).toList());
    Path directory = Files.createTempDirectory("orrery-meters");
    try {
      writeMeters(directory.resolve("meters.tsv"));
      writeReadings(directory.resolve("readings.tsv"));
      for (Target target : targets) {
        load(target, directory, report);
      }
    } finally {
      Commands.deleteTree(directory);
    }
    try (var measurement = new Measurement(report, targets, repetition)) {
      for (MeterQuery query : MeterQuery.values()) {
        progress.println("asking " + query.label());
        progress.flush();
        measurement.ask(query.label(), (_, _) -> query.sql());
      }
    }
    return report;
  }

  private void load(Target target, Path directory, Report report) throws SQLException, IOException {
    String index = "CREATE INDEX by_meter ON readings (meter, time)";
    try (Connection session = target.connect()) {
      Jdbc.execute(session, "CREATE TABLE meters (meter uuid PRIMARY KEY, tenant int, region int)");
      Jdbc.execute(session, "CREATE INDEX by_tenant ON meters (tenant)");
      Jdbc.execute(
          session,
          "CREATE TABLE readings (time timestamp NOT NULL, meter uuid, kwh float8, volts int)");
      if (target.dialect() == TargetDialect.TIMESCALE) {
        Jdbc.execute(
            session, "SELECT create_hypertable('readings', by_range('time', interval '1 day'))");
        Jdbc.execute(session, index);
      }
      Duration _ = target.load("meters", directory.resolve("meters.tsv"));
      target.settle("meters");
      long start = System.nanoTime();
      Duration _ = target.load("readings", directory.resolve("readings.tsv"));
      if (target.dialect() == TargetDialect.TIMESCALE) {
        Jdbc.execute(
            session, "ALTER TABLE readings SET (tsdb.columnstore, tsdb.segmentby = 'meter')");
        Jdbc.execute(session, "SELECT compress_chunk(show_chunks('readings'))");
      } else if (target.dialect() != TargetDialect.DUCKDB) {
        Jdbc.execute(session, index);
      }
      report.fact("loaded and ordered, s", target.name(), (System.nanoTime() - start) / 1e9);
      target.settle("readings");
    }
  }

  private void writeMeters(Path file) throws IOException {
    try (Writer lines = Files.newBufferedWriter(file)) {
      for (int i = 0; i < meters.length; i++) {
        lines.write(meters[i] + "\t" + i / METERS_A_TENANT + "\t" + i % REGIONS + "\n");
      }
    }
  }

  private void writeReadings(Path file) throws IOException {
    var random = new SplittableRandom(42);
    int[] tenths = random.ints(meters.length, 0, 100_000).toArray();
    try (Writer lines = Files.newBufferedWriter(file)) {
      for (int hour = 0; hour < HOURS; hour++) {
        LocalDateTime start = LocalDateTime.of(2026, 7, 1, 0, 0).plusHours(hour);
        for (int i = 0; i < meters.length; i++) {
          tenths[i] += random.nextInt(17);
          String time =
              DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(
                  start.plusSeconds(3_600L * i / meters.length));
          lines.write(
              time
                  + "\t"
                  + meters[i]
                  + "\t"
                  + tenths[i] / 10.0
                  + "\t"
                  + random.nextInt(215, 245)
                  + "\n");
        }
      }
    }
  }
}
