package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The first or last rows of a few series cost little, however many series and chunks there are. */
class FewSeriesIT extends HypertableSession {

  /** Over {@code %s}. Device 7 reports in the middle of the time only, and 999 never. */
  static final List<String> QUERIES =
      List.of(
          "SELECT device, last(v, time) FROM %s WHERE device IN (5, 6) GROUP BY 1",
          "SELECT device, first(v, time) FROM %s WHERE device IN (5, 7) GROUP BY 1",
          "SELECT device, max(time) FROM %s WHERE device IN (5, 7, 999) GROUP BY 1",
          "SELECT device, max(time) FROM %s WHERE device IN (5, 6) AND time < 400 GROUP BY 1",
          "SELECT device, min(time) FROM %s WHERE device IN (5, 7) AND time > 249 GROUP BY 1",
          "SELECT device, min(time), max(time) FROM %s WHERE device IN (5, 6) GROUP BY 1",
          "SELECT state, max(time) FROM %s WHERE device = 5 GROUP BY 1",
          "SELECT state, device, max(time) FROM %s WHERE device IN (5, 6)"
              + " AND state IN ('s0', 's2') GROUP BY 1, 2",
          "SELECT DISTINCT ON (device) * FROM %s WHERE device IN (5, 6) AND state = 's1'"
              + " ORDER BY device, time DESC",
          "SELECT DISTINCT ON (device) device, v FROM %s WHERE device IN (5, 6) AND v IS NOT NULL"
              + " ORDER BY device, time DESC",
          "SELECT DISTINCT ON (device) * FROM %s JOIN (VALUES (5), (7)) d (device) USING (device)"
              + " ORDER BY device, time DESC",
          "SELECT device, max(time) FROM %s WHERE v BETWEEN 70000 AND 70900 GROUP BY 1");

  @BeforeAll
  void load() throws SQLException {
    execute(
        "CREATE TABLE readings (time int NOT NULL, device int, state text, v int)",
        "SELECT create_hypertable('readings', 'time', chunk_time_interval => 100)",
        "CREATE INDEX ON readings (device, time DESC)",
        "INSERT INTO readings SELECT t, d, 's' || t / 200, CASE WHEN t < 480 THEN t * 500 + d END"
            + " FROM generate_series(0, 599) t, generate_series(1, 400) d"
            + " WHERE d <> 7 OR t BETWEEN 150 AND 249",
        "CHECKPOINT",
        "ANALYZE");
  }

  @ParameterizedTest
  @FieldSource("QUERIES")
  void answersAreThoseOfAllRows(String query) throws SQLException {
    assertSameAnswers(query);
    execute(
        "BEGIN",
        "DELETE FROM readings WHERE device = 6 AND time > 290 OR device = 5 AND time < 110",
        "INSERT INTO readings VALUES (650, 5, 's0', 1), (-5, 7, 's2', 2)");
    assertSameAnswers(query);
    execute("ROLLBACK");
  }

  /** Segments find their first rows one by one, while the query is repeated. */
  private void assertSameAnswers(String query) throws SQLException {
    var expected = rows(query.formatted("(SELECT * FROM readings LIMIT 999999) r"));
    for (int run = 0; run < 12; run++) {
      assertThat(rows(query.formatted("readings"))).containsExactlyInAnyOrderElementsOf(expected);
    }
  }

  @Test
  void olderChunksAreLeftOutOnceEachListedSeriesHasARow() throws SQLException {
    // Nobody keeps first rows of a transaction's own, so each chunk that is opened gives some.
    execute(
        "BEGIN",
        "INSERT INTO readings SELECT t, d FROM generate_series(0, 599, 50) t,"
            + " generate_series(501, 503) d WHERE d < 503 OR t < 300");
    List<Long> unread = new ArrayList<>();
    for (int device : List.of(502, 503, 504)) {
      unread.add(
          unreadChunks(
              "SELECT device, max(time) FROM readings WHERE device IN (501, %d) GROUP BY 1"
                  .formatted(device)));
    }
    execute("ROLLBACK");

    assertThat(unread).containsExactly(5L, 2L, 0L);
  }

  private long unreadChunks(String query) throws SQLException {
    return rows("EXPLAIN (ANALYZE, COSTS off, TIMING off) " + query).stream()
        .filter(line -> requireNonNull(line.getFirst()).endsWith("_chunk (never executed)"))
        .count();
  }
}
