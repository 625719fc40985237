package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.RowSet;

/** A server that has 64 processors and a small heap answers as one that has a single processor. */
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManyProcessorsIT {
  private static final String LOAD =
      """
      CREATE TABLE readings (time timestamptz NOT NULL, device int, value int, tag text)
        WITH (tsdb.hypertable, tsdb.partition_column = 'time', tsdb.chunk_interval = '1 day');
      INSERT INTO readings
        SELECT timestamptz '2026-01-01' + i * interval '1 min', d, hashint4(i * 500 + d) & 1048575,
          md5((i * 500 + d)::text)
        FROM generate_series(1, 5000) i, generate_series(1, 500) d;
      CREATE TABLE parts (LIKE readings) PARTITION BY RANGE (device);
      DO $$ BEGIN
        FOR i IN 0..19 LOOP
          EXECUTE format('CREATE TABLE part_%s PARTITION OF parts FOR VALUES FROM (%s) TO (%s)',
            i, 10 * i, 10 * i + 10);
        END LOOP;
      END $$;
      INSERT INTO parts SELECT * FROM readings WHERE device < 200
      """;

  private final OrreryServer one = start(1);
  private final OrreryServer many = start(64);

  private static OrreryServer start(int processors) {
    return OrreryServer.startIn(
        Map.of("JAVA_TOOL_OPTIONS", "-XX:ActiveProcessorCount=" + processors), "1g");
  }

  @BeforeAll
  void load() throws SQLException {
    for (OrreryServer server : List.of(one, many)) {
      try (Connection connection = DriverManager.getConnection(server.url());
          Statement statement = connection.createStatement()) {
        statement.execute(LOAD);
      }
    }
  }

  @AfterAll
  void stop() {
    try (one;
        many) {
      assertThat(many.isAlive()).as(many.lastLog()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT tag, count(*) FROM readings GROUP BY 1",
        "SELECT value % 5000, sum(device), min(tag) FROM readings GROUP BY 1",
        "SELECT left(tag, 4), avg(value), max(tag), stddev(device) FROM readings GROUP BY 1",
        "SELECT value % 90000, max(tag), min(tag), count(*) FROM parts GROUP BY 1",
        "SELECT left(tag, 2), device % 7, sum(value) FROM readings GROUP BY CUBE (1, 2)",
        "SELECT value % 1000, distinct_count(hyperloglog(8192, tag)) FROM readings GROUP BY 1",
        "SELECT * FROM readings ORDER BY tag LIMIT 50000",
        "SELECT time, device, repeat(md5(tag), 8) FROM readings OFFSET 0",
        "SELECT md5(r.tag), g FROM readings r JOIN generate_series(1, 9000) g ON g = value OFFSET"
            + " 0",
        "SELECT DISTINCT ON (value % 100000) * FROM readings ORDER BY value % 100000, tag",
        "SELECT left(tag, 4), max(step), max(tag) FROM (SELECT tag, value - lag(value) OVER"
            + " (PARTITION BY value % 900 ORDER BY tag) AS step FROM parts) s GROUP BY 1",
        "SELECT left(tag, 4), max(step), max(tag) FROM (SELECT tag, value - lag(value) OVER"
            + " (PARTITION BY device ORDER BY time) AS step FROM readings) s GROUP BY 1"
      })
  void answersDoNotDependOnTheThreads(String query) throws SQLException {
    String digest = "SELECT count(*), sum(hashtext(q::text)) FROM (" + query + ") q";
    assertThat(rows(many, digest)).isEqualTo(rows(one, digest));
  }

  private static List<List<@Nullable String>> rows(OrreryServer server, String query)
      throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.url())) {
      return RowSet.of(connection, query).rows();
    }
  }
}
