package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.it.harness.RowSet;

/** Queries and writes that begin with one row and follow unique keys give PostgreSQL's answers. */
@Timeout(3600)
class RandomKeyJoinsIT extends DrawnStatements {
  @Test
  void answersAreThoseOfPostgres() throws SQLException {
    for (String table : List.of("small", "large")) {
      runOnBoth(
          List.of(
              filled(table, table.equals("small") ? 20 : 20_000),
              "ALTER TABLE %s ADD PRIMARY KEY (id), ADD UNIQUE (name), ADD UNIQUE (code)"
                      .formatted(table)
                  + ", ADD UNIQUE (part, place)",
              "ANALYZE " + table));
    }
    run(ours(), "CHECKPOINT");
    runOnBoth(List.of("BEGIN", "UPDATE large SET n = n + 1 WHERE id % 3 = 0 AND id < 20"));

    for (int i = 0; i < USUAL_COUNT; i++) {
      runOnBoth(List.of("SAVEPOINT drawn"));
      String statement = random.nextInt(4) == 0 ? write() : query();

      assertThat(RowSet.of(ours(), statement).rows())
          .as("-Dorrery.seed=%d: %s", SEED, statement)
          .containsExactlyInAnyOrderElementsOf(RowSet.of(theirs(), statement).rows());
      runOnBoth(List.of("ROLLBACK TO drawn"));
    }
    runOnBoth(List.of("ROLLBACK"));
  }

  /** Some references are NULL or name no row. */
  private static String filled(String table, int rowCount) {
    return """
    CREATE TABLE %1$s AS SELECT g AS id, 'n' || g AS name, md5(g::text)::uuid AS code,
      g / 5 AS part, g %% 5 AS place, nullif(g * 7 %% 23, 3)::int8 AS ref,
      ('n' || nullif(g * 5 %% 23, 2))::varchar(9) AS ref_name, md5((g * 3 %% 23)::text)::uuid AS ref_code,
      nullif(g %% 4, 2) AS n
    FROM generate_series(1, %2$d) g WHERE g <> 13
    """
        .formatted(table, rowCount);
  }

  private String query() {
    String pair = "%s %s %s b ON %s".formatted(oneRow(), kind(), partners(), condition("a", "b"));
    String chain = "%s %s %s c ON %s".formatted(pair, kind(), partners(), condition("b", "c"));
    String partner = "FROM %s b WHERE %s".formatted(partners(), condition("a", "b"));
    return oneOf(
        "SELECT * FROM " + pair,
        "SELECT a.id, b.name, c.* FROM " + chain,
        "SELECT b.id, count(*), max(c.n) FROM %s GROUP BY 1".formatted(chain),
        "SELECT DISTINCT ON (b.n) b.n, a.id FROM %s ORDER BY b.n LIMIT 2".formatted(pair),
        "SELECT a.id, b.id FROM %s b RIGHT JOIN %s ON %s"
            .formatted(partners(), oneRow(), condition("a", "b")),
        "SELECT a.id, c.id FROM %s JOIN small c ON c.n = b.n".formatted(pair),
        "SELECT a.id FROM %s WHERE %sEXISTS (SELECT %s)"
            .formatted(oneRow(), oneOf("", "NOT "), partner),
        "SELECT b.id FROM %s b WHERE EXISTS (SELECT FROM %s WHERE %s)"
            .formatted(partners(), oneRow(), condition("a", "b")),
        "SELECT a.id, (SELECT b.name %s) FROM %s".formatted(partner, oneRow()));
  }

  private String write() {
    String rows = "%s WHERE %s".formatted(oneRow(), condition("a", "b"));
    return oneOf(
        "UPDATE %s b SET n = a.id FROM %s RETURNING b.*, a.name".formatted(table(), rows),
        "DELETE FROM %s b USING %s RETURNING b.id, a.id".formatted(table(), rows),
        "UPDATE small b SET n = b.n + 1 FROM small a WHERE a.n = b.id RETURNING b.id, b.n");
  }

  private String oneRow() {
    int id = random.nextInt(22);
    return "(SELECT * FROM %s %s) a"
        .formatted(
            table(),
            oneOf(
                "WHERE id = " + id,
                "WHERE name = 'n%d' AND n > 0".formatted(id),
                "WHERE part = %d AND place = %d".formatted(id / 5, id % 5),
                "WHERE id > %d ORDER BY id LIMIT 1".formatted(id),
                "WHERE id = %d FOR UPDATE".formatted(id)));
  }

  private String partners() {
    return oneOf("%s", "%s", "(SELECT * FROM %s WHERE n <> 1)").formatted(table());
  }

  private String condition(String from, String to) {
    String keys =
        oneOf(
            "%2$s.id = %1$s.ref",
            "%2$s.id = %1$s.id + 1",
            "%2$s.name = %1$s.ref_name",
            "%2$s.code = %1$s.ref_code",
            "%2$s.part = %1$s.n AND %2$s.place = %1$s.place",
            "%2$s.part = %1$s.n AND %2$s.place = 3",
            "%2$s.id = %1$s.ref AND %2$s.n = %1$s.n");
    return (keys + oneOf("", "", " AND %2$s.n <= %1$s.n", " AND %1$s.n > 0")).formatted(from, to);
  }

  private String kind() {
    return oneOf("JOIN", "LEFT JOIN");
  }

  private String table() {
    return oneOf("small", "large");
  }
}
