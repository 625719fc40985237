package org.orrery.bench.events;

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
import java.util.List;
import java.util.SplittableRandom;
import org.orrery.bench.process.Commands;
import org.orrery.bench.report.Measurement;
import org.orrery.bench.report.Repetition;
import org.orrery.bench.report.Report;
import org.orrery.bench.target.Jdbc;
import org.orrery.bench.target.Target;
import org.orrery.bench.target.TargetDialect;

/** Loads made-up page views into each target, and asks all targets each {@link EventQuery}. */
public final class EventsWorkload {
  private static final String TABLE =
      """
      CREATE TABLE views (time timestamp NOT NULL, id bigint, visitor bigint, site int, status int,
        device text, url text, seconds float8, details jsonb)
      """;

  private static final int VIEWS_A_VISITOR = 5;
  private static final int VIEWS_A_PAGE = 3;
  private static final int SITES = 3_000;

  private final int rows;
  private final Repetition repetition;
  private final PrintWriter progress;

  /** Prepares a workload of so many rows, two for each second. */
  public EventsWorkload(int rows, Repetition repetition, PrintWriter progress) {
    this.rows = rows;
    this.repetition = repetition;
    this.progress = progress;
  }

  /** Runs the workload. */
  public Report run(List<Target> targets) throws SQLException, IOException {
    load(targets);
    var report = new Report(rows + " page views", targets.stream().map(Target::name).toList());
    try (var measurement = new Measurement(report, targets, repetition)) {
      for (EventQuery query : EventQuery.values()) {
        progress.println("asking " + query.label());
        progress.flush();
        measurement.ask(query.label(), (target, run) -> query.sql(target.dialect(), run));
      }
    }
    return report;
  }

  private void load(List<Target> targets) throws SQLException, IOException {
    Path directory = Files.createTempDirectory("orrery-events");
    try {
      Path file = directory.resolve("views.tsv");
      write(file);
      for (Target target : targets) {
        try (Connection session = target.connect()) {
          Jdbc.execute(
              session,
              target.dialect() == TargetDialect.DUCKDB ? TABLE.replace("jsonb", "json") : TABLE);
          if (target.dialect() == TargetDialect.TIMESCALE) {
            Jdbc.execute(session, "SELECT create_hypertable('views', 'time')");
          }
        }
        Duration _ = target.load("views", file);
        target.settle("views");
      }
    } finally {
      Commands.deleteTree(directory);
    }
  }

  /** Some visitors and pages are frequent, and most are rare. */
  private void write(Path file) throws IOException {
    var random = new SplittableRandom(42);
    LocalDateTime start = LocalDateTime.of(2026, 7, 1, 0, 0);
    try (Writer lines = Files.newBufferedWriter(file)) {
      for (int row = 0; row < rows; row++) {
        long visitor = scrambled((int) (Math.pow(random.nextDouble(), 2) * rows / VIEWS_A_VISITOR));
        int page = (int) (Math.pow(random.nextDouble(), 5) * rows / VIEWS_A_PAGE);
        String url =
            "https://site"
                + page % SITES
                + (page % 997 == 1 ? ".example/search_all/" : ".example/catalog/")
                + Long.toHexString(scrambled(page));
        lines.write(
            String.join(
                "\t",
                DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(start.plusNanos(row * 500_000_000L)),
                Long.toString(scrambled(row)),
                Long.toString(visitor),
                Integer.toString(page % SITES),
                random.nextInt(10_000) == 0 ? "500" : "200",
                "device" + visitor % 20,
                url,
                Double.toString(random.nextExponential()),
                details(row, visitor)));
        lines.write('\n');
      }
    }
  }

  private static String details(int row, long visitor) {
    return "{\"country\": \"c%d\", \"millis\": %d, \"session\": \"%x\"}"
        .formatted(visitor % 30, scrambled(row) % 2_000, visitor);
  }

  private static long scrambled(int number) {
    return new SplittableRandom(number).nextLong() >>> 1;
  }
}
