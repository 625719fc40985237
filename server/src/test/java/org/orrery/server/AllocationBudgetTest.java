package org.orrery.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.sql.node.NoRows;
import org.orrery.sql.node.SilentClient;
import org.orrery.sql.node.SqlSession;

/**
 * A short prepared statement allocates no more than its budget, from Bind to the end of its commit,
 * even before the JVM has compiled it. One vector of 1,024 rows would take 8 kB.
 */
class AllocationBudgetTest {
  private static final int RUNS = 101;
  private static final int ROWS = 5_000;
  private static final short[] TEXT = {};

  /** Fifty devices in twenty chunks. */
  private static final String SERIES =
      """
      CREATE TABLE devices AS SELECT id FROM generate_series(0, 49) id;
      CREATE TABLE series (time int NOT NULL, device int, value float8);
      SELECT create_hypertable('series', 'time', chunk_time_interval => 50);
      CREATE INDEX ON series (device, time DESC);
      INSERT INTO series SELECT t, id, t % 7 FROM generate_series(0, 999) t, devices
      """;

  private static final List<String> FIGURES = new CopyOnWriteArrayList<>();

  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** Continuous integration prints the file. */
  @AfterAll
  static void writeFigures() throws IOException {
    Files.write(Files.createDirectories(Path.of("target")).resolve("allocations.txt"), FIGURES);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10000 | SELECT value FROM readings WHERE id = $1
          90000 | SELECT max(cardinality(ARRAY[$1::int, 2, 3]::text[]::int8[]) + id) FROM readings
          90000 | SELECT max(length(repeat((SELECT $1::text), 50)) + id) FROM readings
          220000 | SELECT count(*) FROM readings WHERE id < 100 AND EXISTS (SELECT FROM generate_series(id, id + 1) g WHERE g = $1)
          460000 | SELECT max((SELECT sum(g + $1) FROM generate_series(id, id + 1) g)) FROM readings WHERE id < 100
          26000 | SELECT c.value FROM readings a JOIN readings b ON b.id = a.id + 1 LEFT JOIN readings c ON c.id = b.id + 1 WHERE a.id = $1
          17000 | INSERT INTO readings VALUES (-$1::int, now(), 1.5)
          22000 | UPDATE readings SET value = value + 1 WHERE id = $1
          23000 | INSERT INTO readings VALUES ($1, now(), 1) ON CONFLICT (id) DO UPDATE SET value = 2
          """)
  void aStatementStaysWithinItsBytes(int bytesMax, String sql, @TempDir Path directory)
      throws IOException {
    try (var engine = new TestEngine(directory);
        SqlSession session = engine.sql().open(Map.of("user", "postgres"), new SilentClient())) {
      session.simpleQuery(
          "CREATE TABLE readings (id int PRIMARY KEY, time timestamptz, value float8);"
              + " INSERT INTO readings SELECT g, now(), g FROM generate_series(1, "
              + ROWS
              + ") g",
          new NoRows());
      session.simpleQuery("CHECKPOINT", new NoRows());

      assertThat(medianBytes(session, sql)).isLessThan(bytesMax);
    }
  }

  @Test
  void theQueriesOfADashboardStayWithinTheirBytes(@TempDir Path directory) throws IOException {
    try (var engine = new TestEngine(directory);
        SqlSession session = engine.sql().open(Map.of("user", "postgres"), new SilentClient())) {
      session.simpleQuery(SERIES, new NoRows());
      session.simpleQuery("CHECKPOINT", new NoRows());

      assertThat(
              medianBytes(
                  session,
                  "SELECT time_bucket(10, time), max(value) FROM series WHERE device = $1::int % 50"
                      + " AND time >= 900 GROUP BY 1 ORDER BY 1"))
          .isLessThan(200_000);
      assertThat(
              medianBytes(
                  session,
                  "SELECT DISTINCT ON (device) *, $1::int FROM series ORDER BY device, time DESC"))
          .isLessThan(90_000);
      assertThat(
              medianBytes(
                  session,
                  "SELECT s.*, $1::int FROM devices d, LATERAL (SELECT * FROM series WHERE device ="
                      + " d.id ORDER BY time DESC LIMIT 1) s"))
          .isLessThan(125_000);
    }
  }

  @Test
  void theRoundsOfARecursionOverALargeTableKeepTheirOperators(@TempDir Path directory)
      throws IOException {
    try (var engine = new TestEngine(directory);
        SqlSession session = engine.sql().open(Map.of("user", "postgres"), new SilentClient())) {
      session.simpleQuery(
          "CREATE TABLE chain (id int PRIMARY KEY, next int);"
              + " INSERT INTO chain SELECT g, g + 1 FROM generate_series(1, 20000) g",
          new NoRows());
      String sql =
          "WITH RECURSIVE r AS (SELECT $1::int AS next UNION ALL SELECT c.next FROM r"
              + " JOIN chain c ON c.id = r.next) SELECT count(*) FROM r";
      session.parse(sql, sql, new int[0]);

      assertThat(allocated(session, sql, 1) / 20_000).as("bytes a round").isLessThan(2_000);
    }
  }

  /** The median leaves out the runs that load classes, decode a block or let an array grow. */
  private long medianBytes(SqlSession session, String sql) {
    session.parse(sql, sql, new int[0]);
    session.sync();
    var bytes = new long[RUNS];
    for (int run = 0; run < RUNS; run++) {
      bytes[run] = allocated(session, sql, 1 + run * (ROWS / RUNS));
    }
    Arrays.sort(bytes);
    FIGURES.add(String.format(Locale.ROOT, "%,9d bytes  %s", bytes[RUNS / 2], sql));
    return bytes[RUNS / 2];
  }

  private long allocated(SqlSession session, String statement, int key) {
    byte[] value = Integer.toString(key).getBytes(UTF_8);
    var rows = new NoRows();
    long before = threads.getCurrentThreadAllocatedBytes();
    session.bind("", statement, TEXT, Collections.singletonList(value), TEXT);
    session.execute("", 0, rows);
    session.sync();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
