package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Queries for the first or last rows of each series read few rows, and answer as if they read all.
 */
class FirstRowsIT extends HypertableSession {

  /** Over {@code %s}. Rows of a device that tie in time have the same values. */
  static final List<String> OF_ENDS =
      List.of(
          "SELECT device, min(time), max(time) FROM %s GROUP BY 1",
          "SELECT device, first(v, time), last(v, time) FROM %s WHERE v IS NOT NULL GROUP BY 1",
          "SELECT DISTINCT ON (device) device, v FROM %s WHERE v IS NOT NULL ORDER BY 1, time DESC",
          "SELECT device, last(v, time) FILTER (WHERE v IS NOT NULL), max(time) FROM %s GROUP BY 1",
          "SELECT device, (array_agg(v ORDER BY time DESC))[1], min(time) FROM %s GROUP BY 1");

  private static final List<String> OF_MORE_ROWS =
      List.of(
          "SELECT device, min(time), max(time) FROM %s WHERE time BETWEEN 5000 AND 19000 GROUP BY"
              + " 1",
          "SELECT device, last(v, time) FROM %s WHERE v IS NOT NULL AND time < 19000 GROUP BY 1",
          "SELECT device, last(v, time) FROM %s WHERE v IS NULL OR v < 500 GROUP BY 1",
          "SELECT device, (array_agg(v ORDER BY time DESC))[2] FROM %s GROUP BY 1",
          "SELECT a[1], cardinality(a) FROM (SELECT array_agg(v ORDER BY time) a FROM %s GROUP BY"
              + " device) s");

  @BeforeAll
  void load() throws SQLException {
    execute(
        "CREATE TABLE readings (time int NOT NULL, device int, v float8)",
        "SELECT create_hypertable('readings', 'time', chunk_time_interval => 10000)",
        "INSERT INTO readings SELECT i, nullif(i % 10, 0), CASE WHEN i % 7 > 2 THEN i END"
            + " FROM generate_series(0, 19999) i",
        "CREATE TABLE sales (shop int, at int)",
        "CREATE INDEX ON sales (shop, at)",
        "INSERT INTO sales SELECT i % 1000, i FROM generate_series(1, 100000) i",
        "ANALYZE");
  }

  private long rowsRead(String table, String sql) throws SQLException {
    String plan = rows("EXPLAIN (ANALYZE, COSTS off, TIMING off) " + sql).toString();
    return Pattern.compile("on " + table + "[^(]*\\(actual rows=(\\d+) loops=(\\d+)")
        .matcher(plan)
        .results()
        .mapToLong(scan -> Long.parseLong(scan.group(1)) * Long.parseLong(scan.group(2)))
        .sum();
  }

  @ParameterizedTest
  @FieldSource("OF_ENDS")
  void endsOfSeriesTakeFewRows(String query) throws SQLException {
    assertThat(rowsRead("readings", query.formatted("readings"))).isBetween(10L, 100L);
  }

  @Test
  void rowsThatTieAndAreBeatenLaterDoNotCountAsFirstRows() throws SQLException {
    execute(
        "CREATE TABLE ticks (time int NOT NULL, region int)",
        "SELECT create_hypertable('ticks', 'time', chunk_time_interval => 10000)",
        "INSERT INTO ticks SELECT i / 8, i % 2 FROM generate_series(0, 19999) i",
        "CHECKPOINT");
    String ends = "SELECT region, min(time), max(time) FROM ticks GROUP BY 1";

    assertThat(rowsRead("ticks", ends)).isEqualTo(16);
  }

  @Test
  void answersAreThoseOfAllRows() throws SQLException {
    assertSameAnswers();
    execute("CHECKPOINT");
    assertSameAnswers();
    execute("BEGIN", "DELETE FROM readings WHERE device = 3 AND time NOT BETWEEN 50 AND 19950");
    assertSameAnswers();
    execute("COMMIT");
    assertSameAnswers();
  }

  private void assertSameAnswers() throws SQLException {
    for (List<String> queries : List.of(OF_ENDS, OF_MORE_ROWS)) {
      for (String query : queries) {
        assertThat(rows(query.formatted("readings")))
            .as(query)
            .containsExactlyInAnyOrderElementsOf(
                rows(query.formatted("(SELECT * FROM readings LIMIT 99999) r")));
      }
    }
  }

  @Test
  void aLateralBelowALimitRunsForFewRows() throws SQLException {
    assertThat(rowsRead("sales", newestSales(1000) + " LIMIT 10")).isBetween(10L, 1000L);
  }

  @Test
  void theFirstRowsOfManyKeysTakeOneScan() throws SQLException {
    String scans = "SELECT seq_scan FROM pg_stat_user_tables WHERE relname = 'sales'";
    var oneMore = rows(scans.replace("seq_scan", "seq_scan + 1"));

    assertThat(rows(newestSales(2000))).hasSize(2997);

    assertThat(rows(scans)).isEqualTo(oneMore);
  }

  private static String newestSales(int shops) {
    return "SELECT * FROM generate_series(1, "
        + shops
        + ") n, LATERAL (SELECT at FROM sales WHERE shop = n ORDER BY at DESC LIMIT 3) s";
  }
}
