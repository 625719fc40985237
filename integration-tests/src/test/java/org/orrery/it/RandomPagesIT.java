package org.orrery.it;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pages behind an OFFSET are PostgreSQL's, however often the first key repeats its values. */
class RandomPagesIT extends DrawnStatements {
  private static final int ROWS = 12_000;

  @Test
  void answersAreThoseOfPostgres() throws SQLException {
    runOnBoth(
        List.of(
            """
            CREATE TABLE t AS SELECT g AS id, g * 7919 %% 4001 AS n, g %% 5 AS state,
              CASE WHEN g %% 9 > 0 THEN 'w' || g * 31 %% 300 END AS word,
              round((g * 13 %% 2000) / 4.0, 2 + g %% 2) AS price,
              CASE g %% 50 WHEN 0 THEN 'NaN' WHEN 1 THEN '-0' ELSE (g %% 800 - 400)::float8 END AS f,
              md5(g::text) AS body FROM generate_series(1, %d) g
            """
                .formatted(ROWS),
            "CREATE UNIQUE INDEX ON t (id)",
            "CREATE INDEX ON t (n)",
            "CREATE INDEX ON t (state, price)",
            "CREATE TABLE names AS SELECT g AS k, 'name ' || g AS name FROM generate_series(1,"
                + " 3000) g",
            "ANALYZE"));
    run(ours(), "CHECKPOINT");

    assertSameAround(
        List.of("DELETE FROM t WHERE id % 13 = 0", "UPDATE t SET n = n / 2 WHERE id % 17 = 0"),
        USUAL_COUNT / 2,
        this::query);
  }

  private String query() {
    String rows =
        oneOf(
            "t",
            "t",
            "t JOIN names ON k = n",
            "t LEFT JOIN names ON k = n AND state > 1",
            "t RIGHT JOIN names ON k = id AND state > 0",
            "(SELECT * FROM t WHERE id < 5000 UNION ALL SELECT * FROM t WHERE id > 6000) t");
    String condition =
        oneOf(
            "true",
            "true",
            "state = 2",
            "body > '4' AND n % 3 > 0",
            "n > (SELECT min(k) * 900 FROM names)",
            "id IN (SELECT 2 * k FROM names)");
    String key =
        oneOf("id", "n", "n", "state", "word", "price", "f", "body")
            + oneOf("", " DESC", " NULLS FIRST", " DESC NULLS LAST");
    return "SELECT * FROM %s WHERE %s ORDER BY %s, id%s LIMIT %d OFFSET %d"
        .formatted(
            rows,
            condition,
            key,
            rows.contains("RIGHT") ? ", k" : "",
            1 + random.nextInt(30),
            256 + random.nextInt(ROWS >> random.nextInt(4)));
  }
}
