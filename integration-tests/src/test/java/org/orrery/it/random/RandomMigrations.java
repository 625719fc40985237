package org.orrery.it.random;

/**
 * Statements that change the columns and keys of the table {@code t}, and write to it. Many of them
 * fail.
 */
public final class RandomMigrations {
  /** Large enough that a transaction which adds a column does not copy it. */
  public static final String TABLE =
      """
      CREATE TABLE t (id int NOT NULL, a int, k int, b text, CONSTRAINT main UNIQUE (id));
      INSERT INTO t SELECT g, g % 7, g % 11, (g % 5)::text FROM generate_series(1, 6000) g;
      CREATE INDEX ON t (a, id)
      """;

  /** Tells any two contents apart. */
  public static final String DIGEST = "SELECT count(*), sum(hashtext(t::text)) FROM t";

  private final Dice dice;

  public RandomMigrations(long seed) {
    this.dice = new Dice(seed);
  }

  /** The next statement. */
  public String next() {
    return dice.percent(35) ? alteration() : dice.percent(75) ? write() : query();
  }

  /** A change of a hypertable's chunks that leaves its rows as they are. */
  public String ofChunks() {
    return "DO $$DECLARE c regclass[] := array(SELECT show_chunks('t')); i int := %d; BEGIN %s; END$$"
        .formatted(
            1 + dice.below(3),
            dice.any("CALL split_chunk(c[i])", "CALL merge_chunks(c[i], c[i + 1])"));
  }

  private String alteration() {
    String column = column();
    String added =
        "ADD COLUMN %s %s%s"
            .formatted(
                column,
                dice.any("int", "text", "jsonb", "float8", "numeric"),
                dice.any("", " DEFAULT " + value(), " NOT NULL DEFAULT " + value()));
    String key = dice.any("main", "other");
    return dice.percent(10)
        ? "CREATE INDEX ON t (%s)".formatted(column)
        : "ALTER TABLE t "
            + dice.any(
                added,
                added,
                added,
                "DROP COLUMN " + column,
                "DROP COLUMN " + column,
                "RENAME %s TO %s".formatted(column, column()),
                "ALTER %s %s NOT NULL".formatted(dice.any(column, "k"), dice.any("SET", "DROP")),
                "ALTER k TYPE bigint USING k + 1",
                "DROP CONSTRAINT " + key,
                "ADD CONSTRAINT %s UNIQUE (%s)"
                    .formatted(key, dice.any("id", "k, id", column + ", id")));
  }

  private String write() {
    int id = id();
    String insert = "INSERT INTO t (id, k, %s) ".formatted(column());
    String one = insert + "VALUES (%d, 1, %s)".formatted(id, value());
    String many =
        insert
            + "SELECT g, 1, %s FROM generate_series(%d, %d) g"
                .formatted(value(), id, id + dice.any(3, 200));
    return dice.any(
        one,
        many,
        many + " ON CONFLICT DO NOTHING",
        "INSERT INTO t (id, k) VALUES (%d, 1)".formatted(id),
        dice.any(one, many)
            + " ON CONFLICT (id) DO UPDATE SET %s = %s".formatted(column(), value()),
        "UPDATE t SET %s = %s WHERE id = %d".formatted(column(), value(), id),
        "UPDATE t SET %s = %s WHERE id %% %d = 0".formatted(column(), value(), dice.any(2, 97)),
        "DELETE FROM t WHERE id BETWEEN %d AND %d".formatted(id, id + 3),
        "DELETE FROM t WHERE id IN (SELECT id FROM t GROUP BY id HAVING count(*) > 1)");
  }

  private String query() {
    return dice.any(
        DIGEST,
        DIGEST + " WHERE %s = %s".formatted(column(), value()),
        DIGEST + " WHERE %s IS NULL".formatted(column()),
        "SELECT count(%1$s), min(%1$s), max(%1$s) FROM t".formatted(column()),
        "SELECT %1$s FROM t ORDER BY %1$s DESC, id LIMIT 3".formatted(column()),
        "SELECT t::text FROM t WHERE id = %d ORDER BY 1 FOR UPDATE".formatted(id()));
  }

  private String column() {
    return dice.any("a", "b", "c", "d");
  }

  private String value() {
    return "'" + dice.below(9) + "'";
  }

  private int id() {
    return 500 * dice.below(30);
  }
}
