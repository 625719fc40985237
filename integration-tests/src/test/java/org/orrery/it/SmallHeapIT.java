package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.bench.process.OrreryServer;

/** Aggregates that need all their values, over more values than a query may hold. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SmallHeapIT {
  private static final int DEVICES = 200;
  private static final int PARTS = 10;

  private final OrreryServer server = OrreryServer.start("256m");

  @BeforeAll
  void load() throws SQLException {
    var _ =
        rows(
            """
            CREATE TABLE readings (time timestamptz NOT NULL, device int, value float8)
              WITH (tsdb.hypertable, tsdb.partition_column = 'time', tsdb.chunk_interval = '1 day');
            INSERT INTO readings
              SELECT timestamptz '2026-01-01' + i * interval '30 s', d,
                nullif((i * 7919 + d * 31) %% 10007, 5) / 8.0
              FROM generate_series(1, 16000) i, generate_series(1, %d) d;
            CREATE AGGREGATE gathered (float8) (sfunc = array_append, stype = float8[])
            """
                .formatted(DEVICES));
  }

  @AfterAll
  void endsInOrder() {
    assertThat(server.isAlive()).as(server.lastLog()).isTrue();
    server.close();
  }

  /** The first column of the last result. Portions would need neither much memory nor files. */
  private List<String> rows(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement()) {
      statement.execute("SET orrery.portion_rows = 0");
      var rows = new ArrayList<String>();
      for (boolean hasRows = statement.execute(sql);
          hasRows || statement.getUpdateCount() >= 0;
          hasRows = statement.getMoreResults()) {
        try (ResultSet result = statement.getResultSet()) {
          while (hasRows && result.next()) {
            rows.add(result.getString(1));
          }
        }
      }
      return rows;
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "delta(counter_agg(time, value)), avg(value), count(DISTINCT value > 600)",
        "average(time_weight('linear', time, value) FILTER (WHERE value <> 7))",
        "duration_in(state_agg(time, (value / 300)::bigint), 2)",
        "uptime(heartbeat_agg(time, '2026-01-01', '9 days', '10 s') FILTER (WHERE value < 400))",
        "md5(lttb(time, value, 50)::text)",
        "percentile_cont('{0.1, 0.995}'::float8[]) WITHIN GROUP (ORDER BY value DESC)",
        "percentile_disc(0.3) WITHIN GROUP (ORDER BY value::numeric)",
        "md5(array_agg(value ORDER BY time DESC)::text)",
        "cardinality(gathered(value)), length(json_agg(value)::text)"
      })
  void allGroupsAtOnceAreWhatFewAtATimeAre(String calls) throws SQLException {
    String query =
        "SELECT ROW(device, "
            + calls
            + ") FROM readings WHERE device BETWEEN %d AND %d GROUP BY device";
    var expected = new ArrayList<String>();
    for (int first = 1; first < DEVICES; first += DEVICES / PARTS) {
      String part = query.formatted(first, first + DEVICES / PARTS - 1);
      expected.addAll(rows("SET temp_file_limit = 0; " + part));
    }
    String all = query.formatted(1, DEVICES);

    assertThat(rows(all)).hasSize(DEVICES).containsExactlyInAnyOrderElementsOf(expected);
    assertThatThrownBy(() -> rows("SET temp_file_limit = 0; " + all))
        .hasMessageContaining("temp_file_limit");
  }

  @Test
  void theMedianOfAllRowsHasHalfOfThemOnEachSide() throws SQLException {
    List<String> sides =
        rows(
            """
            SELECT 2 * count(*) FILTER (WHERE value < median) < count(value)
              AND 2 * count(*) FILTER (WHERE value <= median) >= count(value)
            FROM readings,
              (SELECT percentile_disc(0.5) WITHIN GROUP (ORDER BY value) AS median FROM readings) m
            """);

    assertThat(sides).containsExactly("t");
  }
}
