package org.orrery.it;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Queries that read only the columns of an index, of any kind, give PostgreSQL's answers. */
class RandomIndexedValuesIT extends DrawnStatements {
  private static final int KEYS = 3_000;

  /** An indexed column, its value for a key, and the second column of its index. */
  private record Indexed(String name, String value, String second) {
    String of(Object key) {
      return value.formatted(key);
    }
  }

  private static final List<Indexed> COLUMNS =
      List.of(
          new Indexed("n", "%s", "at"),
          new Indexed("f", "(%s / 8.0)::float8", "price"),
          new Indexed("price", "%s / 100.0", "name"),
          new Indexed("name", "'n' || (%s + 10000)", "f"),
          new Indexed("span", "%s * interval '1 hour'", "n"));

  @Test
  void answersAreThoseOfPostgres() throws SQLException {
    var columns = new StringBuilder("g AS id, timestamp '2024-01-01' + g * interval '1 s' AS at");
    for (int i = 0; i < COLUMNS.size(); i++) {
      String key = "nullif(abs(hashint4(g + %d) / 2) %% %d, 7)".formatted(i, KEYS);
      columns.append(", %s AS %s".formatted(COLUMNS.get(i).of(key), COLUMNS.get(i).name()));
    }
    runOnBoth(
        List.of("CREATE TABLE t AS SELECT %s FROM generate_series(1, 60000) g".formatted(columns)));
    for (Indexed column : COLUMNS) {
      runOnBoth(List.of("CREATE INDEX ON t (%s, %s)".formatted(column.name(), column.second())));
    }
    run(ours(), "CHECKPOINT");
    runOnBoth(
        List.of("DELETE FROM t WHERE id % 11 = 0", "DELETE FROM t WHERE id % 47 = 0", "ANALYZE"));

    assertSameAround(
        List.of("DELETE FROM t WHERE id % 13 = 0", "UPDATE t SET n = n + 1 WHERE id % 17 = 0"),
        USUAL_COUNT,
        this::query);
  }

  private String query() {
    Indexed column = COLUMNS.get(random.nextInt(COLUMNS.size()));
    String read =
        oneOf(column.name(), column.name() + ", " + column.second(), column.second(), "*");
    String also = oneOf("", "", " AND " + column.second() + " IS NOT NULL", " AND id > 20000");
    return "SELECT * FROM (SELECT %s FROM t WHERE (%s)%s) s ORDER BY s"
        .formatted(read, condition(column), also);
  }

  private String condition(Indexed column) {
    int key = random.nextInt(KEYS);
    String near = column.of(key + random.nextInt(1 << random.nextInt(9)));
    return oneOf(
            "%1$s = %2$s",
            "%1$s BETWEEN %2$s AND %3$s",
            "%1$s > %2$s AND %1$s < %3$s",
            "%1$s IN (%2$s, %3$s, %4$s)",
            "%1$s BETWEEN %2$s AND %3$s OR %1$s = %4$s",
            "%1$s IS NULL")
        .formatted(column.name(), column.of(key), near, column.of(random.nextInt(KEYS)));
  }
}
