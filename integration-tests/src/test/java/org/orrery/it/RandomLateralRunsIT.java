package org.orrery.it;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** LATERALs and subqueries that read a device beside its readings give PostgreSQL's answers. */
class RandomLateralRunsIT extends DrawnStatements {
  @Test
  void answersAreThoseOfPostgres() throws SQLException {
    runOnBoth(
        List.of(
            // Runs of 1 to 1,400 rows; devices from 31 on are unknown.
            """
            CREATE TABLE r AS SELECT dev, t, nullif((t * 13 + dev) % 101, 7) AS v
            FROM generate_series(1, 32) dev, generate_series(1, 1 + dev * dev * 37 % 1400) t
            """,
            """
            CREATE TABLE d AS SELECT g AS id, nullif(g % 5, 4) AS n, (g % 3)::numeric / 2 AS half,
              CASE WHEN g % 7 > 0 THEN (ARRAY['a', NULL, 'c' || g % 4])[1:g % 4] END AS tags,
              CASE WHEN g = 30 THEN '5' ELSE jsonb_build_object('x', g % 3, 'y', 'w' || g) END AS doc
            FROM generate_series(1, 30) g
            """,
            """
            CREATE TABLE notes AS SELECT g AS id, g % 29 AS dev, repeat('n', g % 3 * 300) || g AS text
            FROM generate_series(1, 60) g
            """,
            "CREATE INDEX ON notes (dev)",
            "ANALYZE"));
    run(ours(), "CHECKPOINT");

    assertSameAround(
        List.of("DELETE FROM r WHERE t % 7 = dev", "UPDATE r SET v = 0 WHERE t > 900"),
        USUAL_COUNT / 4,
        this::query);
  }

  private String query() {
    String readings =
        "r %s d ON d.id = r.dev AND d.id <> 30".formatted(oneOf("JOIN", "JOIN", "LEFT JOIN"));
    String rows =
        oneOf(
            "%s %s".formatted(readings, lateral("u (k, x)")),
            "%s %s %s".formatted(readings, lateral("w (j, y)"), lateral("u (k, x)")),
            "(SELECT v, t, unnest(tags) AS k, generate_series(1, n) AS x FROM %s) s"
                .formatted(readings),
            "(SELECT v, t, %s AS k, %s AS x FROM %s) s".formatted(text(), number(), readings));
    return "SELECT k, count(*), sum(x), sum(v), max(t) FROM %s WHERE %s GROUP BY 1 ORDER BY 1"
        .formatted(rows, oneOf("true", "true", "v > 20", "t % 2 = 0", "x < v", "k IS NULL"));
  }

  private String lateral(String alias) {
    String rows =
        oneOf(
            "unnest(tags) WITH ORDINALITY",
            "(SELECT key, length(value) FROM jsonb_each_text(doc))",
            "(SELECT text, id FROM notes WHERE dev = d.id)",
            "(SELECT text, id FROM notes WHERE dev = d.id ORDER BY id DESC LIMIT 1)",
            "(SELECT max(text), count(*) FROM notes WHERE dev > d.id + n)",
            "(SELECT half::text, g FROM generate_series(1, n) g)",
            "(SELECT 'late', g FROM generate_series(1, t / 500) g)");
    return "%s LATERAL %s %s ON %s"
        .formatted(
            oneOf("JOIN", "LEFT JOIN"), rows, alias, oneOf("true", "true", "n > 1", "v > 9"));
  }

  private String text() {
    return oneOf(
        "(SELECT text FROM notes WHERE dev = d.id ORDER BY id LIMIT 1)",
        "ARRAY(SELECT id FROM notes WHERE dev = n ORDER BY 1)::text",
        "EXISTS (SELECT FROM notes WHERE dev = d.id + 9)::text");
  }

  private String number() {
    return oneOf(
        "(SELECT sum(id) * half FROM notes WHERE dev = d.id)",
        "CASE WHEN v > 50 THEN (SELECT min(id) FROM notes WHERE dev = d.id) END",
        "(SELECT count(*) FROM unnest(tags))");
  }
}
