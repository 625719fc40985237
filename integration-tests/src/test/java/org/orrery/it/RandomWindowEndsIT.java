package org.orrery.it;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The first rows that meet a condition on a window's results are PostgreSQL's, whether they lie
 * near an end of the window, far from it or nowhere.
 */
@Timeout(3600)
class RandomWindowEndsIT extends DrawnStatements {
  private static final int QUERIES = USUAL_COUNT / 4;

  @Test
  void answersAreThoseOfPostgres() throws SQLException {
    for (String table : List.of("plain", "cut")) {
      runOnBoth(
          List.of(
              filled(table),
              "ALTER TABLE %s ALTER t SET NOT NULL".formatted(table),
              "CREATE INDEX ON %s (device, t)".formatted(table)));
    }
    runOnBoth(
        List.of(
            "CREATE INDEX ON plain (t)",
            "CREATE INDEX ON plain (u)",
            "CREATE TABLE devices AS SELECT g AS device FROM generate_series(2, 9) g",
            "ANALYZE plain, cut, devices",
            "SET jit = off"));
    run(ours(), "SELECT create_hypertable('cut', by_range('t', 9000), migrate_data => true)");
    run(ours(), "CHECKPOINT");
    runOnBoth(List.of("BEGIN", "UPDATE cut SET v = v + 1 WHERE id % 7 = 0 AND id > 124000"));

    for (int i = 0; i < QUERIES; i++) {
      assertSameRows(query());
    }
    runOnBoth(List.of("ROLLBACK"));
  }

  /** Enough rows for two tries. Times tie, some values of u are NULL, and one device is rare. */
  private static String filled(String table) {
    return """
    CREATE TABLE %s AS SELECT g AS id, g / 3 AS t, CASE WHEN g %% 9001 > 0 THEN g / 2 END AS u,
      CASE WHEN g %% 20000 = 19900 THEN 9 ELSE g %% 4 END AS device, nullif(g * 37 %% 701, 3) AS v
    FROM generate_series(1, 125000) g
    """
        .formatted(table);
  }

  private String query() {
    String key = oneOf("t", "t", "u");
    boolean isForEachDevice = random.nextInt(8) == 0;
    String rows =
        isForEachDevice
            ? " WHERE device = d.device"
            : oneOf(
                "", "", "", " WHERE device = 1", " WHERE v > 300", " JOIN devices USING (device)");
    String window = window(key, oneOf("plain", "cut") + rows);
    if (random.nextInt(4) == 0) {
      window = window(key, "(SELECT id, t, u, device, w AS v FROM %s) s".formatted(window));
    }
    String passing = "FROM %s WHERE %s".formatted(window, condition());
    String order = key + oneOf("", " DESC", " DESC NULLS LAST", " NULLS FIRST");
    String limit = oneOf("1", "1", "3", "20", "40", "2 OFFSET 5");
    String query =
        oneOf(
            "SELECT id, w %s ORDER BY %s, id%s LIMIT %s"
                .formatted(passing, order, oneOf("", " DESC"), limit),
            "SELECT id, w %s ORDER BY %s, w + 1 DESC, id LIMIT %s".formatted(passing, order, limit),
            "SELECT %s %s ORDER BY %s LIMIT %s".formatted(key, passing, order, limit),
            "SELECT %s(%s) %s".formatted(oneOf("min", "max"), key, passing),
            "SELECT count(*) FROM (SELECT %s LIMIT %s) few".formatted(passing, limit),
            "SELECT EXISTS (SELECT %s)".formatted(passing));
    return isForEachDevice
        ? "SELECT d.device, q::text FROM devices d, LATERAL (%s) q ORDER BY 1, 2".formatted(query)
        : query;
  }

  /** Rows with a column w. A call that tells ties apart gets an order without them. */
  private String window(String key, String rows) {
    String direction = oneOf("", " DESC");
    String order = oneOf("", "", "PARTITION BY device ") + "ORDER BY " + key + direction;
    String ofPeers =
        oneOf(
            "sum(v) OVER (%s)",
            "rank() OVER (%s)",
            "dense_rank() OVER (%s)",
            "sum(v) OVER (%s GROUPS 2 PRECEDING)",
            "max(v) OVER (%s RANGE BETWEEN 3 PRECEDING AND 1 FOLLOWING)");
    String ofRows =
        oneOf(
            "lag(v) OVER (%s)",
            "lead(v) OVER (%s)",
            "lead(v, 3, 0) OVER (%s)",
            "row_number() OVER (%s)",
            "sum(v) OVER (%s ROWS BETWEEN 2 PRECEDING AND 2 FOLLOWING)",
            "sum(v) OVER (%s ROWS UNBOUNDED PRECEDING)");
    String call =
        random.nextInt(3) == 0
            ? ofPeers.formatted(order)
            : ofRows.formatted(order + ", id" + direction);
    return "(SELECT id, t, u, device, %s AS w FROM %s) s".formatted(call, rows);
  }

  private String condition() {
    return oneOf(
        "w % 7 = 1",
        "w % 50 = 2",
        "w % 300 = 11",
        "w > 690",
        "w IS NULL",
        "w < 0",
        "w % 2 = 0 AND device = 3",
        "w <> id AND id % 1000 = 130");
  }
}
