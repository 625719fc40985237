package org.orrery.it.random;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Subqueries with joins and subqueries of their own, for enough outer rows to be run together. */
public final class RandomNests {

  private static final int DEPTH_MAX = 2;

  /** All have the same columns, with NULLs. A key has about two rows, except in {@code series}. */
  private static final List<String> TABLES =
      List.of("large", "large", "small", "parted", "series", "bare", "tiny");

  private final Dice dice;
  private int aliasCount;

  /** The text of a subquery from FROM on, and the aliases of its tables. */
  private record Body(String text, List<String> aliases) {}

  public RandomNests(long seed) {
    this.dice = new Dice(seed);
  }

  public static List<String> tables() {
    return List.of(
"""
CREATE TABLE large AS SELECT g AS id, nullif(g / 2, g / 22 * 11) AS k, nullif(g * 37 % 331, g * 37 % 331 / 13 * 13)::int8 AS r,
  nullif(g * 7 % 5, 4) AS d, 'T' || nullif(g / 3, 9) AS t, round(g / 2, g % 3) AS n FROM generate_series(1, 2500) g
""",
        "CREATE TABLE small AS SELECT * FROM large WHERE id < 700 AND id % 7 > 1",
        "CREATE TABLE bare AS SELECT * FROM large WHERE id % 11 > 0",
        "CREATE TABLE tiny AS SELECT * FROM large WHERE id < 12",
        "CREATE TABLE parted (LIKE large) PARTITION BY LIST (d)",
        "CREATE TABLE ones PARTITION OF parted FOR VALUES IN (1)",
        "CREATE TABLE others PARTITION OF parted DEFAULT",
        "INSERT INTO parted SELECT * FROM small",
        "CREATE TABLE series AS SELECT id, k % 9 AS k, r, d, t, n FROM large",
        "CREATE INDEX ON series (k, id)",
        "CREATE INDEX ON series (id)",
        "ALTER TABLE large ADD PRIMARY KEY (id)",
        "CREATE INDEX ON large (k)",
        "CREATE INDEX ON large (t)",
        "CREATE INDEX ON large (lower(t))",
        "CREATE INDEX ON large (n)",
        "CREATE INDEX ON parted (k)",
        "ANALYZE large, small, bare, tiny, parted, series");
  }

  public String query() {
    aliasCount = 0;
    List<String> around = List.of("o");
    int end = dice.any(25, 90, 90, 400);
    return switch (dice.below(4)) {
      case 0 ->
          "SELECT id, %s FROM large o WHERE id < %d ORDER BY 1".formatted(value(around, 0), end);
      case 1 ->
          "SELECT id, %s FROM large o WHERE id < %d ORDER BY 1"
              .formatted(condition(around, 0), end);
      case 2 ->
          "SELECT id FROM large o WHERE id < %d AND %s ORDER BY 1"
              .formatted(end, condition(around, 0));
      default ->
          "SELECT id, v FROM large o LEFT JOIN LATERAL (%s) l (v) ON true WHERE id < %d ORDER BY 1, 2"
              .formatted(list(around, 0), end);
    };
  }

  private String value(List<String> around, int depth) {
    String list = list(around, depth);
    return switch (dice.below(6)) {
      case 0, 1 -> "(SELECT v FROM (%s) l (v) ORDER BY 1 LIMIT 1)".formatted(list);
      case 2 -> "cardinality(ARRAY(%s))".formatted(list);
      case 3 ->
          "(WITH w (v) AS (%s) SELECT count(*) FROM w WHERE v >= (SELECT avg(v) FROM w))"
              .formatted(list);
      default ->
          "(SELECT %s(v)::int FROM (%s) l (v))".formatted(dice.any("sum", "count", "max"), list);
    };
  }

  private String list(List<String> around, int depth) {
    Body body = body(around, depth);
    List<String> all = both(around, body.aliases);
    String column =
        depth < DEPTH_MAX && dice.percent(20)
            ? "CASE WHEN %s > 0 THEN %s END".formatted(digit(all), value(all, depth + 1))
            : digit(body.aliases)
                + dice.any("", " + " + digit(all), " + scale(" + dice.any(all) + ".n)");
    String rows = "SELECT " + column + " " + body.text;
    String key = digit(body.aliases);
    return switch (dice.below(12)) {
      case 0 -> rows + " ORDER BY 1 DESC LIMIT 2";
      case 1 ->
          "%s ORDER BY 1 LIMIT %s OFFSET %s"
              .formatted(rows, digit(around), dice.any("0", digit(around)));
      case 2 ->
          "%s ORDER BY %s FETCH FIRST (coalesce(%s, 1)) ROWS WITH TIES"
              .formatted(rows, key, digit(around));
      case 3 ->
          "%s %s %s (%s)"
              .formatted(
                  rows,
                  dice.any("UNION", "EXCEPT", "INTERSECT"),
                  dice.any("", "ALL"),
                  list(around, DEPTH_MAX));
      case 4 ->
          "SELECT DISTINCT ON (%s) %s %s ORDER BY %s, 1".formatted(key, column, body.text, key);
      case 5 -> "SELECT count(*) %s GROUP BY %s".formatted(body.text, key);
      case 6 -> "SELECT rank() OVER (ORDER BY %s) %s".formatted(column, body.text);
      case 7, 8 ->
          "%s ORDER BY %s.id DESC, 1 LIMIT %d"
              .formatted(rows, body.aliases.getFirst(), dice.any(1, 3));
      default -> rows;
    };
  }

  private String condition(List<String> around, int depth) {
    String test =
        switch (dice.below(5)) {
          case 0 -> digit(around) + dice.any(" = ", " <= ") + value(around, depth);
          case 1, 2 ->
              "%s %s (%s)"
                  .formatted(
                      digit(around),
                      dice.any("IN", "NOT IN", ">= ALL", "< ANY"),
                      list(around, depth));
          default ->
              "%sEXISTS (SELECT %s)".formatted(dice.any("", "NOT "), body(around, depth).text);
        };
    return dice.percent(25) ? "(%s = 1 OR %s)".formatted(digit(around), test) : test;
  }

  private Body body(List<String> around, int depth) {
    String first = "t" + ++aliasCount;
    var aliases = new ArrayList<>(List.of(first));
    var text = new StringBuilder("FROM %s %s".formatted(dice.any(TABLES), first));
    while (aliases.size() < 3 && dice.percent(40)) {
      String next = "t" + ++aliasCount;
      text.append(dice.any(" JOIN ", " LEFT JOIN ")).append(joined(next, aliases, around, depth));
      aliases.add(next);
    }
    List<String> all = both(around, aliases);
    text.append(" WHERE ").append(tie(first, around));
    if (dice.percent(35)) {
      text.append(" AND ").append(compared(all, around));
    }
    if (depth < DEPTH_MAX && dice.percent(depth == 0 ? 55 : 20)) {
      text.append(" AND ").append(condition(all, depth + 1));
    }
    return new Body(text.toString(), aliases);
  }

  /** A table and its ON. */
  private String joined(String alias, List<String> before, List<String> around, int depth) {
    List<String> all = both(around, before);
    String table = dice.any(TABLES);
    String further =
        depth < DEPTH_MAX && dice.percent(15)
            ? condition(both(all, List.of(alias)), DEPTH_MAX)
            : dice.any("true", compared(List.of(alias), all));
    return switch (dice.below(8)) {
      case 0 ->
          "LATERAL (SELECT * FROM %s x WHERE %s AND %s ORDER BY id LIMIT 2) %s ON %s"
              .formatted(table, tie("x", before), compared(List.of("x"), all), alias, further);
      case 1 ->
          "(SELECT DISTINCT ON (k) * FROM %s ORDER BY k, id) %s ON %s AND %s"
              .formatted(table, alias, tie(alias, before), further);
      case 2, 3 ->
          "%s %s ON %s AND %s"
              .formatted(table, alias, tie(alias, around), compared(List.of(alias), before));
      default -> "%s %s ON %s AND %s".formatted(table, alias, tie(alias, before), further);
    };
  }

  private String tie(String alias, List<String> others) {
    return dice.any(
            "@id = #r",
            "@id = #k",
            "@k = #id",
            "@k = #k",
            "@k = #r",
            "@t = #t",
            "@n = #n",
            "@id = #d + 1",
            dice.any("@k = #d AND @id <= #r", "@k IN (#d, 7) AND @id > #r AND @id < #r + 20"),
            dice.any(
                "lower(@t) = lower(#t)",
                "(@id = #r OR @k = #k)",
                "@id IN (#r, #k)",
                "@id = ANY (ARRAY[#k, #id, #k] || #d)",
                "@id BETWEEN #r AND #r + 2",
                "@id = (SELECT max(id) FROM small WHERE k = #k)"))
        .replace("@", alias + ".")
        .replace("#", dice.any(others) + ".");
  }

  private String compared(List<String> left, List<String> right) {
    return digit(left) + dice.any(" = ", " >= ", " <> ", " IS NOT DISTINCT FROM ") + digit(right);
  }

  private String digit(List<String> aliases) {
    return dice.any(aliases) + dice.any(".d", ".d", ".id % 3");
  }

  private static List<String> both(List<String> outer, List<String> inner) {
    return Stream.concat(outer.stream(), inner.stream()).toList();
  }
}
