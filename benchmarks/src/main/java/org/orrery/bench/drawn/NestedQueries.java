package org.orrery.bench.drawn;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws subqueries that run for each of many outer rows, and that have joins and subqueries of
 * their own. These read any row around them.
 */
final class NestedQueries {

  private static final int DEPTH_MAX = 2;

  /** A table under an alias. */
  private record Source(ShopTable table, String alias) {
    String text(String pattern) {
      return pattern.replace("@", alias + ".");
    }

    String declaration() {
      return table.sqlName() + " " + alias;
    }
  }

  /** A new source, and the condition that ties it to another. */
  private record Tied(Source source, String condition) {}

  /** The text of a subquery from FROM on, and its tables. */
  private record Body(String text, List<Source> sources) {}

  private final Draws draws;
  private int sourceCount;

  private NestedQueries(Draws draws) {
    this.draws = draws;
  }

  static DrawnQuery draw(Draws draws) {
    return DrawnQuery.of(new NestedQueries(draws).query());
  }

  private String query() {
    Source outer = source(draws.one(List.of(ShopTable.values())));
    List<Source> around = List.of(outer);
    String rows =
        "(SELECT * FROM %s ORDER BY %s LIMIT %s) %s"
            .formatted(
                outer.declaration(), order(around), draws.text("{20|100|500|2000}"), outer.alias);
    return switch (draws.below(5)) {
      case 0, 1 -> "SELECT sum(%s) FROM %s".formatted(value(around, 0), rows);
      case 2, 3 -> "SELECT count(*) FROM %s WHERE %s".formatted(rows, condition(around, 0));
      default ->
          "SELECT count(*), sum(v) FROM %s %s LATERAL (%s) l (v) ON true"
              .formatted(rows, draws.text("{JOIN|LEFT JOIN}"), list(around, 0));
    };
  }

  private String value(List<Source> around, int depth) {
    if (draws.chance(25)) {
      return "(SELECT sum(v) FROM (%s) l (v))".formatted(list(around, depth));
    }
    Body body = body(around, depth);
    return draws.chance(35)
        ? "(SELECT %s %s ORDER BY %s LIMIT 1)"
            .formatted(digit(body.sources), body.text, order(body.sources))
        : "(SELECT %s(%s) %s)"
            .formatted(draws.text("{count|sum|max}"), digit(body.sources), body.text);
  }

  private String list(List<Source> around, int depth) {
    Body body = body(around, depth);
    String column =
        depth < DEPTH_MAX && draws.chance(20)
            ? value(both(around, body.sources), depth + 1)
            : digit(body.sources);
    String rows = "SELECT " + column + " " + body.text;
    return switch (draws.below(8)) {
      case 0, 1, 2 ->
          "%s ORDER BY %s LIMIT %s"
              .formatted(rows, order(body.sources), draws.chance(20) ? digit(around) : "3");
      case 3 ->
          "%s %s (%s)"
              .formatted(
                  rows, draws.text("{UNION|UNION ALL|EXCEPT|INTERSECT}"), list(around, DEPTH_MAX));
      case 4 -> rows + " GROUP BY 1";
      default -> rows;
    };
  }

  private String condition(List<Source> around, int depth) {
    String test =
        switch (draws.below(4)) {
          case 0 -> digit(around) + " < " + value(around, depth);
          case 1 ->
              "%s %s (%s)"
                  .formatted(
                      digit(around), draws.text("{IN|IN|NOT IN|>= ALL}"), list(around, depth));
          default ->
              "%sEXISTS (SELECT %s)".formatted(draws.text("{|NOT }"), body(around, depth).text);
        };
    return draws.chance(15) ? "(%s = 1 OR %s)".formatted(digit(around), test) : test;
  }

  private Body body(List<Source> around, int depth) {
    Tied first = tied(draws.chance(60) ? around.getLast() : draws.one(around));
    var sources = new ArrayList<>(List.of(first.source));
    var conditions = new ArrayList<>(List.of(first.condition));
    var from = new StringBuilder("FROM " + first.source.declaration());
    while (sources.size() < 3 && draws.chance(35)) {
      boolean isOfOuter = draws.chance(20);
      Tied next = tied(draws.one(isOfOuter ? around : sources));
      from.append(draws.text(" {JOIN|JOIN|LEFT JOIN} "))
          .append(next.source.declaration())
          .append(" ON ")
          .append(next.condition);
      if (isOfOuter || draws.chance(20)) {
        from.append(" AND ").append(compared(List.of(next.source), isOfOuter ? sources : around));
      }
      sources.add(next.source);
    }
    if (draws.chance(40)) {
      Source any = draws.one(sources);
      conditions.add(any.text(draws.text(any.table.broad)));
    }
    if (draws.chance(30)) {
      conditions.add(compared(sources, around));
    }
    if (depth < DEPTH_MAX && draws.chance(depth == 0 ? 55 : 20)) {
      conditions.add(condition(both(around, sources), depth + 1));
    }
    return new Body(from + Draws.where(conditions), sources);
  }

  private Tied tied(Source to) {
    ShopTable.Link link = draws.one(to.table.links());
    Source source = source(link.to());
    String condition = source.text(link.partner()) + " = " + to.text(link.column());
    boolean isShort = link.to() == ShopTable.READINGS && draws.chance(70);
    return new Tied(
        source,
        isShort
            ? condition + source.text(draws.text(" AND @time < '2024-01-01 0#9:00'"))
            : condition);
  }

  private Source source(ShopTable table) {
    return new Source(table, "t" + ++sourceCount);
  }

  private String compared(List<Source> left, List<Source> right) {
    return digit(left) + draws.text(" {=|=|>|<>} ") + digit(right);
  }

  /** A number from 0 to 4. */
  private String digit(List<Source> sources) {
    Source source = draws.one(sources);
    return source.text(draws.text(source.table.number)) + "::int % 5";
  }

  private static String order(List<Source> sources) {
    return sources.stream()
        .map(each -> each.text(each.table.key))
        .collect(Collectors.joining(", "));
  }

  private static List<Source> both(List<Source> outer, List<Source> inner) {
    return Stream.concat(outer.stream(), inner.stream()).toList();
  }
}
