package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.it.harness.RowSet;

/** Series give PostgreSQL's answers beside one computed row, which may be missing. */
class RandomJoinedRowIT extends DrawnStatements {
  @Test
  void answersAreThoseOfPostgres() throws SQLException {
    runOnBoth(
        List.of(
            "CREATE TABLE r (t int NOT NULL, dev int NOT NULL, v int)",
            "CREATE INDEX ON r (dev, t)",
            "CREATE TABLE devs (id int PRIMARY KEY, lo int, since int)",
            "INSERT INTO devs SELECT g, nullif(g * 7, 21), g * 150 FROM generate_series(1, 12) g"));
    run(ours(), "SELECT create_hypertable('r', 't', chunk_time_interval => 700)");
    runOnBoth(
        List.of(
            """
            INSERT INTO r SELECT t, dev, nullif((t * 13 + dev * 29) % 101, 7)
            FROM generate_series(1, 2000) t, generate_series(1, 12) dev
            """,
            "ANALYZE"));
    run(ours(), "CHECKPOINT");

    assertSameAround(
        List.of("DELETE FROM r WHERE t % 7 = dev", "DELETE FROM devs WHERE id IN (4, 5)"),
        USUAL_COUNT / 2,
        this::query);
    String plan =
        "EXPLAIN SELECT * FROM r, (SELECT max(t) AS last FROM r) l WHERE t > last - 5 LIMIT 3";
    assertThat(RowSet.of(ours(), plan).rows().toString()).doesNotContain("Join", "Nested Loop");
  }

  private String query() {
    String from =
        oneOf(
            "r, x",
            "x, r",
            "r LEFT JOIN x ON true",
            "r LEFT JOIN x ON v > m",
            "r JOIN x ON v <> m",
            "x CROSS JOIN r JOIN devs ON id = dev",
            "x CROSS JOIN r JOIN devs ON id = dev AND lo <> m",
            "r CROSS JOIN x LEFT JOIN devs ON id = dev AND lo > m",
            "r, x, (SELECT min(m) AS least FROM x) y",
            "devs LEFT JOIN (r CROSS JOIN x) ON id = dev AND v > 50",
            "(SELECT * FROM r WHERE dev < 9 UNION ALL SELECT * FROM r WHERE dev > 10) r, x");
    String rows = "%s WHERE %s AND %s".formatted(from, condition(), condition());
    String query =
        oneOf(
            "SELECT t, dev, v - m FROM %s ORDER BY t DESC, dev LIMIT 7",
            "SELECT count(*), sum(v - m), max(last) FROM %s",
            "SELECT dev, max(t), min(m) FROM %s GROUP BY 1 ORDER BY 1",
            "SELECT dev, max(v) FROM %s GROUP BY 1 ORDER BY 1 LIMIT 2",
            "SELECT m, count(*) FROM %s GROUP BY ROLLUP (1) ORDER BY 1, 2",
            "SELECT DISTINCT ON (dev) dev, t, v, m FROM %s ORDER BY dev, t DESC",
            """
            SELECT * FROM (SELECT dev, t, row_number() OVER (PARTITION BY dev ORDER BY t DESC) AS n
            FROM %s) s WHERE n <= 2 ORDER BY 1, 2
            """,
            "SELECT g, (SELECT max(t) FROM %s AND dev = g) FROM generate_series(0, 3) g ORDER BY"
                + " 1");
    return "WITH x (m, last, unread) AS %s (%s) %s"
        .formatted(oneOf("", "", "NOT MATERIALIZED"), row(), query.formatted(rows));
  }

  private String row() {
    int id = random.nextInt(15);
    return oneOf(
            "SELECT max(lo), min(since), 1 FROM devs WHERE id > %d",
            "SELECT min(v) + 40, max(t) - 300, count(*) FROM r WHERE dev = %d",
            "SELECT max(lo), max(since), 1 FROM devs HAVING count(*) > %d",
            "SELECT lo, since + 5, 1 FROM devs WHERE id = %d",
            "SELECT coalesce(lo, 50), 900, id FROM devs WHERE id = %d",
            "SELECT v, t, dev FROM r WHERE dev > %d ORDER BY t DESC, dev LIMIT 1",
            "SELECT lo, a, 1 FROM devs, (SELECT max(t) / 2 AS a FROM r) s WHERE id = %d")
        .formatted(id);
  }

  private String condition() {
    return oneOf(
        "true",
        "v > m",
        "t < last",
        "t > last - 40",
        "t BETWEEN last - 500 AND last",
        "m IS NULL",
        "m > 30",
        "(v > m OR dev = 2)",
        "v >= coalesce(m, 90)",
        "EXISTS (SELECT FROM devs WHERE id = %d)".formatted(random.nextInt(15)),
        "NOT EXISTS (SELECT FROM devs WHERE id = %d)".formatted(random.nextInt(15)),
        "v > (SELECT avg(lo) FROM devs)");
  }

  @Test
  void whatNobodyReadsIsNotComputed() throws SQLException {
    runOnBoth(
        List.of(
            "CREATE TABLE wide AS SELECT g AS id, g % 5 AS n FROM generate_series(1, 20000) g",
            "CREATE TABLE bounds (id int PRIMARY KEY, low int, zero int)",
            "INSERT INTO bounds VALUES (1, 19990, 0)",
            "ANALYZE"));

    assertSameRows(
        """
        SELECT count(*) FROM wide, (SELECT max(low) AS low, sum(1 / zero) AS bad FROM bounds) b
        WHERE id > low
        """);
    assertSameRows(
        """
        SELECT bad FROM wide, (SELECT low, 1 / zero AS bad FROM bounds WHERE id = 1) b
        WHERE id > low + 100
        """);
    assertSameRows(
        """
        SELECT count(*) FROM wide, (SELECT low FROM bounds WHERE id = 2) b
        WHERE n / coalesce(low, 0) > 1
        """);
    assertSameRows(
        """
        SELECT count(*) FROM wide, (SELECT low FROM bounds WHERE id = 2) b
        WHERE wide.id > 10 / coalesce(low, 0)
        """);
    assertSameRows(
        """
        SELECT count(*) FROM wide
        WHERE EXISTS (SELECT FROM bounds WHERE zero <> 0) AND id > (SELECT 10 / zero FROM bounds)
        """);
    assertSameRows(
        """
        SELECT count(*) FROM wide
        WHERE (SELECT zero FROM bounds) > 0 AND id > ln((SELECT zero FROM bounds))::int
        """);
    assertSameRows(
        "SELECT count(*) FROM wide WHERE EXISTS (SELECT FROM bounds WHERE id = 2) AND id / n > 1");
  }
}
