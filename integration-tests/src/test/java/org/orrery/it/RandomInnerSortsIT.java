package org.orrery.it;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A limit or a cursor over sorted subqueries gives PostgreSQL's rows, in their order. */
@Timeout(3600)
class RandomInnerSortsIT extends DrawnStatements {
  private static final int QUERIES = USUAL_COUNT / 4;

  /** More rows than a top-N takes. */
  private static final String TABLE =
      """
      CREATE TABLE %s AS SELECT g AS id, g / 3 AS t, nullif(g * 7919 %% 50021, 7) AS v,
        'text ' || g %% 977 AS s
      FROM generate_series(1, 110000) g
      """;

  @Test
  void answersAreThoseOfPostgres() throws SQLException {
    runOnBoth(
        List.of(
            TABLE.formatted("plain"),
            TABLE.formatted("cut"),
            "CREATE INDEX ON plain (t)",
            "CREATE INDEX ON plain (v)",
            "ANALYZE plain, cut",
            "SET jit = off",
            "SET max_parallel_workers_per_gather = 0"));
    run(ours(), "SELECT create_hypertable('cut', by_range('t', 9000), migrate_data => true)");
    run(ours(), "CHECKPOINT");
    runOnBoth(List.of("BEGIN", "DELETE FROM plain WHERE id % 5 = 0 AND id < 300"));

    for (int i = 0; i < QUERIES; i++) {
      String order = oneOf("t, id", "t DESC, id", "v, id DESC", "v DESC, id", "s, id");
      String rows = filtered(sorted(order));
      switch (random.nextInt(5)) {
        case 0 -> assertSameRows(rows + limit());
        case 1 -> assertSameRows(rows + " ORDER BY " + order + limit());
        case 2 ->
            assertSameRows(
                "(%s) UNION ALL (%s)".formatted(rows, filtered(sorted(order))) + limit());
        case 3 -> assertSameRows("SELECT EXISTS (%s OFFSET 20)".formatted(rows));
        default -> fetch(oneOf(rows, sorted(order)));
      }
    }
    runOnBoth(List.of("ROLLBACK"));
  }

  private void fetch(String query) throws SQLException {
    runOnBoth(List.of("DECLARE pages NO SCROLL CURSOR FOR " + query));
    assertSameRows("FETCH 7 FROM pages -- " + query);
    runOnBoth(List.of("MOVE 5000 IN pages"));
    assertSameRows("FETCH 7 FROM pages -- " + query);
    runOnBoth(List.of("CLOSE pages"));
  }

  private String sorted(String order) {
    return "SELECT * FROM %s ORDER BY %s%s"
        .formatted(
            oneOf("plain", "cut"),
            order,
            oneOf(
                " LIMIT 105000",
                " LIMIT 105000 OFFSET 3",
                " OFFSET 0",
                " OFFSET 109990",
                " LIMIT 3000",
                " LIMIT 4 OFFSET 2",
                " LIMIT 0"));
  }

  private String filtered(String query) {
    return "SELECT id, t, v, s, id + t AS sum FROM (%s) sorted%s"
        .formatted(
            query, oneOf("", "", " WHERE id % 3 = 1", " WHERE id % 4000 = 9", " WHERE t < 0"));
  }

  private String limit() {
    return oneOf(" LIMIT 1", " LIMIT 6", " LIMIT 3 OFFSET 10", " LIMIT 2 OFFSET 100500");
  }
}
