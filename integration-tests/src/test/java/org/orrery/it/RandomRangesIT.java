package org.orrery.it;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Subqueries about all earlier, later, lesser or greater rows give PostgreSQL's answers. */
@Timeout(3600)
class RandomRangesIT extends DrawnStatements {
  private static final int QUERIES = USUAL_COUNT / 5;

  /** Times tie, one key has only NULLs in x, and another is in one table alone. */
  private static final String TABLE =
      """
      CREATE TABLE %1$s AS SELECT g AS id, g / %2$d AS t, nullif(k, 2) AS k,
        ('key ' || nullif(k, 1))::varchar(9) AS s, md5((k %% 2)::text)::uuid AS u,
        timestamptz '2026-01-01Z' + nullif(g * 7 %% 300, 5) * interval '5 hours' AS at,
        date '2026-01-01' + g * 11 %% 70 AS day,
        CASE WHEN k <> 3 THEN nullif(g * 37 %% 101, 3 + 200 * (k %% 2)) - 20::int8 END AS x,
        nullif(g * 53 %% 29, 7 + 200 * (k %% 3)) / 4.0::float8 AS f, round(g %% 41 / 8.0, 3) AS n
      FROM generate_series(1, %3$d) g, LATERAL (SELECT g %% 5 + %2$d %% 2 AS k) keys
      """;

  @Test
  void answersAreThoseOfPostgres() throws SQLException {
    runOnBoth(
        List.of(
            TABLE.formatted("a", 2, 400),
            TABLE.formatted("plain", 3, 1200),
            TABLE.formatted("cut", 3, 1200),
            "CREATE INDEX ON cut (k, t)",
            "ANALYZE a, plain, cut",
            "SET TimeZone = 'Europe/Berlin'",
            "SET jit = off"));
    run(ours(), "SELECT create_hypertable('cut', by_range('t', 150), migrate_data => true)");
    run(ours(), "CHECKPOINT");
    runOnBoth(List.of("BEGIN", "UPDATE cut SET x = x + 1 WHERE id % 7 = 0"));

    for (int i = 0; i < QUERIES; i++) {
      assertSameRows(query());
    }
    runOnBoth(List.of("ROLLBACK"));
  }

  private String query() {
    String range = rows() + " AND " + range() + oneOf("", "", "", " AND " + range());
    String column = oneOf("x", "f", "n", "t", "at");
    String quantified =
        "a.%1$s %2$s %3$s (SELECT b.%1$s %4$s)"
            .formatted(column, comparison(), oneOf("ANY", "ALL"), rows());
    return oneOf(
            "SELECT a.id, (SELECT %s %s) FROM a".formatted(call(), range),
            "SELECT a.id, l.* FROM a, LATERAL (SELECT %s AS p, %s AS q %s) l"
                .formatted(call(), call(), range),
            "SELECT a.id FROM a WHERE (SELECT count(*) %s) < 9".formatted(range),
            "SELECT a.id, EXISTS (SELECT %s) FROM a".formatted(range),
            "SELECT a.id FROM a WHERE %sEXISTS (SELECT %s AND %s)"
                .formatted(oneOf("", "NOT "), rows(), tieBreak(column)),
            "SELECT a.id, %s FROM a".formatted(quantified),
            "SELECT a.id FROM a WHERE " + quantified)
        + " ORDER BY 1";
  }

  private String rows() {
    return "FROM %s b WHERE %s%s"
        .formatted(
            oneOf("plain", "cut"),
            oneOf(
                "true",
                "b.k = a.k",
                "b.k = a.k",
                "a.s = b.s",
                "b.u = a.u AND b.k = a.k + 1",
                "b.k = a.x % 7",
                "b.s LIKE a.s",
                "b.k = a.k AND b.k = a.t % 5"),
            oneOf("", "", "", " AND b.f > 2", " AND b.t < 250", " AND b.x IS NULL"));
  }

  private String range() {
    return oneOf(
            "b.t %s a.t",
            "a.t %s b.t",
            "b.x %s a.x",
            "b.at %s a.at",
            "b.at %s a.at - interval '1 day'",
            "b.day %s a.day",
            "b.day %s a.at",
            "b.at::date %s a.day",
            "b.t %s a.n * 50",
            "b.t + 3 %s a.t",
            "b.f %s a.f")
        .formatted(comparison());
  }

  private String tieBreak(String column) {
    return oneOf(
            "(b.%1$s, b.id) %2$s (a.%1$s, a.id)",
            "(b.%1$s %2$s a.%1$s OR b.%1$s = a.%1$s AND b.id %3$s 3 * a.id)")
        .formatted(column, comparison(), comparison());
  }

  private String call() {
    return oneOf(
        "count(*)",
        "count(b.x)",
        "sum(b.x)",
        "sum(b.f)",
        "sum(b.n * b.k)",
        "avg(b.x)",
        "min(b.at)",
        "max(b.f)",
        "bool_and(b.x > -19)",
        "coalesce(sum(b.t) FILTER (WHERE b.f < 3), a.id)",
        "sum(b.x - a.x)",
        "count(DISTINCT b.x)",
        "max(b.s)");
  }

  private String comparison() {
    return oneOf("<", "<=", ">", ">=");
  }
}
