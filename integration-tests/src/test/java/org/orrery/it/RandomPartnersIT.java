package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.it.harness.RowSet;

/**
 * Joins whose inputs are grouped, because no aggregate counts their rows, give PostgreSQL's groups.
 */
@Timeout(3600)
class RandomPartnersIT extends DrawnStatements {
  private static final int QUERIES = USUAL_COUNT / 10;

  /** Each key has its own ranges of values, so that some keys have no pair in order. */
  private static final String TABLE =
      """
      CREATE TABLE %1$s AS SELECT g AS t, nullif(k, 5) AS k, nullif(g / 7 %% 3, 2) AS c,
        CASE WHEN k <> %2$d THEN nullif(g * 37 %% 11, 3) * (k %% 3) + k * %2$d %% 17 END AS x,
        nullif(g * 53 %% 29, 7) * (k %% 2) + k * %2$d %% 23 AS y, round(g %% 2, g / 100 %% 3) AS n
      FROM generate_series(1, 2500) g, LATERAL (SELECT g %% 19 + %2$d %% 3 AS k) keys
      """;

  @Test
  void groupsAreThoseOfPostgres() throws SQLException {
    runOnBoth(
        List.of(
            TABLE.formatted("a", 3),
            TABLE.formatted("b", 7),
            "CREATE TABLE d AS SELECT * FROM b WHERE t % 200 = 0",
            "ANALYZE a, b, d",
            "SET jit = off"));
    run(ours(), "SELECT create_hypertable('a', by_range('t', 900), migrate_data => true)");
    run(ours(), "CHECKPOINT");
    int groupedCount = 0;
    for (int i = 0; i < QUERIES; i++) {
      String query = query();

      assertSameRows(query);
      groupedCount +=
          RowSet.of(ours(), "EXPLAIN (FORMAT JSON) " + query)
                  .rows()
                  .toString()
                  .matches("(?s).*Join.*Aggregate.*")
              ? 1
              : 0;
    }
    assertThat(groupedCount).isGreaterThan(QUERIES / 4);
  }

  private String query() {
    String from = "a" + join("b", "a") + oneOf("", "", join("d", side()));
    String where =
        oneOf("", "", "", " WHERE " + column(side()) + " IS NULL", " WHERE a.c = 1 OR b.c = 0");
    return "SELECT %s.k, %s%s FROM %s%s GROUP BY 1, 2 ORDER BY 1, 2"
        .formatted(
            side(),
            side() + oneOf(".k", ".c", ".n::text", ".x > 9"),
            Stream.generate(() -> ", " + call())
                .limit(random.nextInt(4))
                .collect(Collectors.joining()),
            from,
            where);
  }

  private String join(String table, String other) {
    String comparison =
        " AND "
            + column(table)
            + oneOf(" < ", " <= ", " > ", " >= ", " <> ", " + 5 < ")
            + column(other);
    return " %s JOIN %s ON %s.k = %s.k%s"
        .formatted(
            oneOf("INNER", "INNER", "LEFT", "RIGHT", "FULL"),
            table,
            table,
            other,
            oneOf("", comparison, comparison));
  }

  private String call() {
    return oneOf(
            "min(%s)",
            "max(%s)",
            "min(%s)",
            "max(%s)",
            "count(DISTINCT %s)",
            "max(-%s)",
            "bool_or(%s IS NULL)",
            "max(%s) FILTER (WHERE b.c = 1)")
        .formatted(column(side()));
  }

  private String side() {
    return oneOf("a", "b");
  }

  private String column(String table) {
    return table + oneOf(".x", ".x", ".y", ".y", ".t");
  }
}
