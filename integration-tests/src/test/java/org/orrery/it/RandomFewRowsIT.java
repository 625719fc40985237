package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.it.harness.RowSet;

/**
 * A large table gives PostgreSQL's answers when it is joined to a few rows without an equality, or
 * when its columns are turned into rows.
 */
class RandomFewRowsIT extends DrawnStatements {

  @Test
  void answersAreThoseOfPostgres() throws SQLException {
    runOnBoth(
        List.of(
            """
            CREATE TABLE big AS SELECT g AS id, nullif(g * 7 % 101, 3) AS v, g / 9000 AS w,
              't' || nullif(g % 13, 5) AS tag FROM generate_series(1, 110000) g
            """,
            """
            CREATE TABLE few AS SELECT 'k' || g AS k, nullif(g * 17, 34) AS x
            FROM generate_series(1, 5) g
            """,
            """
            CREATE TABLE changes AS SELECT g / 5 AS part, g * 1801 AS x, 'k' || g % 4 AS k
            FROM generate_series(1, 60) g
            """,
            "CREATE INDEX ON changes (part, x)",
            "ANALYZE"));
    run(ours(), "CHECKPOINT");

    assertSameAround(
        List.of("DELETE FROM big WHERE id % 7 = 0", "INSERT INTO few VALUES ('k0', 0)"),
        USUAL_COUNT / 8,
        () -> random.nextBoolean() ? joined() : unpivoted());
    assertThat(
            RowSet.of(ours(), "EXPLAIN SELECT * FROM big, few WHERE v % 9 = x + w")
                .rows()
                .toString())
        .contains("Hash Join");
  }

  private String joined() {
    String rows =
        oneOf(
            "few",
            "(SELECT * FROM few WHERE x > 999)",
            "(SELECT 'mean' AS k, avg(v) AS x FROM big)",
            "(VALUES ('t1%', 10), ('%2', 95), (NULL, NULL))");
    String few = rows + " f (k, x)";
    String condition =
        oneOf("v >= x AND v < x + 9", "v < x", "abs(v - x) > 70", "tag LIKE k", "id < x OR v > x");
    String kind = oneOf("JOIN", "LEFT JOIN", "RIGHT JOIN");
    String exists =
        "%sEXISTS (SELECT FROM %s WHERE %s)".formatted(oneOf("", "NOT "), few, condition);
    return oneOf(
        grouped("big %s %s ON %s".formatted(kind, few, condition)),
        grouped("%s %s big ON %s".formatted(few, kind, condition)),
        grouped("big, " + few),
        "SELECT id, k FROM big %s %s ON %s ORDER BY 1 DESC, 2 LIMIT 9"
            .formatted(kind, few, condition),
        grouped(
            "big %s LATERAL (SELECT * FROM changes c WHERE c.part = w AND c.x %s id%s ORDER BY x %s) c ON true"
                .formatted(
                    oneOf("JOIN", "LEFT JOIN"),
                    oneOf("<=", ">"),
                    oneOf("", "", " AND c.x % 101 > v"),
                    oneOf("DESC LIMIT 1", "LIMIT 2"))),
        "SELECT w, count(*), sum(id) FROM big WHERE %s GROUP BY 1 ORDER BY 1".formatted(exists),
        "SELECT id FROM big WHERE %s AND id %% 10 = 1 ORDER BY 1".formatted(exists));
  }

  private String unpivoted() {
    String rows =
        oneOf(
            "(VALUES ('v', v), ('w', w), (tag, NULL))",
            "(SELECT upper(k), x + w FROM (VALUES ('v', v), ('id', id)) s (k, x) WHERE x > 50)",
            "(SELECT * FROM (VALUES ('v', 100 / v), ('w', w)) s WHERE v <> 0)",
            "(SELECT 'v', v UNION ALL SELECT tag, w)",
            "unnest(ARRAY['v', 'w'], ARRAY[v, w])",
            "unnest(ARRAY['v', 'w', 'none'], ARRAY[v, w])",
            "(SELECT * FROM unnest(ARRAY[tag, 'w']) WITH ORDINALITY)");
    return oneOf(
        grouped(
            "big %s LATERAL %s u (k, x) ON %s"
                .formatted(oneOf("JOIN", "LEFT JOIN"), rows, oneOf("true", "true", "x < v"))),
        grouped(
            "(SELECT *, unnest(ARRAY['v', 'w']) AS k, unnest(ARRAY[v, %s]) AS x FROM big) s"
                .formatted(oneOf("w", "w, id"))));
  }

  private String grouped(String from) {
    return "SELECT k, count(*), sum(x), sum(id) FROM %s WHERE %s GROUP BY 1 ORDER BY 1"
        .formatted(from, oneOf("true", "true", "v > 20", "x > 20"));
  }
}
