package org.orrery.bench.drawn;

import static org.orrery.bench.drawn.Draws.where;

import java.util.ArrayList;
import java.util.List;

/**
 * Draws one query with joins, LATERALs and subqueries along the references of {@link ShopTable}.
 */
final class JoinQueries {
  private static final int DEPTH_MAX = 2;

  private final Draws draws;
  private final List<Named> joined = new ArrayList<>();

  /** The columns of derived tables and the subqueries of the select list. */
  private final List<String> computed = new ArrayList<>();

  private int aliasCount;

  private record Named(ShopTable table, String alias) {}

  /** The rows of a subquery, whose column {@code inner} is to equal the column {@code outer}. */
  private record Partners(
      Named first, String from, List<String> conditions, String inner, String outer) {
    String ofAll() {
      return " FROM " + from + where(conditions);
    }

    String ofOuterRow() {
      return ofAll() + (conditions.isEmpty() ? " WHERE " : " AND ") + inner + " = " + outer;
    }
  }

  private JoinQueries(Draws draws) {
    this.draws = draws;
  }

  static DrawnQuery draw(Draws draws) {
    var query = new JoinQueries(draws);
    return query.select(query.fromWhere());
  }

  private String fromWhere() {
    joined.add(named(draws.one(List.of(ShopTable.values()))));
    var from = new StringBuilder(" FROM " + source(joined.getFirst()));
    for (int count = draws.one(List.of(0, 1, 1, 2, 2, 3)); count > 0; count--) {
      Named to = draws.one(joined);
      from.append(draws.chance(70) ? joinOfTable(to) : joinOfQuery(to));
    }
    var conditions = new ArrayList<String>();
    if (draws.chance(60)) {
      Named narrowed = draws.one(joined);
      conditions.add(of(narrowed, narrowed.table.narrow));
    }
    for (int count = draws.below(3); count > 0; count--) {
      conditions.add(condition(draws.one(joined), 0));
    }
    return from + where(conditions);
  }

  private DrawnQuery select(String from) {
    Named first = draws.chance(50) ? joined.getFirst() : draws.one(joined);
    if (draws.chance(30)) {
      computed.add(value(draws.one(joined)));
    }
    var all = new ArrayList<>(computed);
    joined.forEach(each -> all.add(of(each, each.table.order)));
    String rows = of(first, first.table.key) + ", " + String.join(", ", all) + from;
    String group = of(first, draws.chance(50) ? first.table.group : first.table.order);
    var totals = new StringBuilder(aggregate(draws.one(joined)));
    computed.forEach(each -> totals.append(", count(").append(each).append(")"));
    String limit = draws.text(" LIMIT {1|10|50|20 OFFSET 40}");
    return switch (draws.below(12)) {
      case 0 -> new DrawnQuery("SELECT " + rows + limit, 0);
      case 1 -> DrawnQuery.of("SELECT EXISTS (SELECT" + from + ")");
      case 2, 3 -> DrawnQuery.of("SELECT " + totals + from);
      case 4, 5 ->
          DrawnQuery.of(
              "SELECT %s, %s%s GROUP BY 1 ORDER BY %s%s"
                  .formatted(group, totals, from, draws.text("{1|1 DESC|2 DESC, 1}"), limit));
      case 6 -> DrawnQuery.of("SELECT DISTINCT " + group + from + " ORDER BY 1" + limit);
      case 7 ->
          new DrawnQuery(
              "SELECT DISTINCT ON (%s) %s ORDER BY %s, %s%s"
                  .formatted(group, rows, group, order(first), limit),
              1);
      default -> new DrawnQuery("SELECT " + rows + " ORDER BY " + order(first) + limit, 1);
    };
  }

  /** Nothing where a table would come twice, and multiply the rows. */
  private String joinOfTable(Named to) {
    ShopTable.Link link = draws.one(to.table.links());
    if (link.to() != link.from() && joined.stream().anyMatch(each -> each.table == link.to())) {
      return "";
    }
    Named next = named(link.to());
    joined.add(next);
    return join(to, link, next) + (draws.chance(25) ? " AND " + of(next, next.table.broad) : "");
  }

  private String join(Named to, ShopTable.Link link, Named next) {
    return draws.text("{|| LEFT} JOIN ")
        + source(next)
        + " ON "
        + of(next, link.partner())
        + " = "
        + of(to, link.column());
  }

  private String joinOfQuery(Named to) {
    Partners rows = partners(to, 1);
    String alias = "q" + ++aliasCount;
    computed.add(alias + ".x");
    return draws.text("{| LEFT} JOIN ")
        + switch (draws.below(3)) {
          case 0 -> "LATERAL (%s) %s (x) ON true".formatted(total(rows), alias);
          case 1 -> "LATERAL (%s) %s (x) ON true".formatted(first(rows, "{1|1|3}"), alias);
          default ->
              "(SELECT %s, %s%s GROUP BY 1) %s (k, x) ON %s.k = %s"
                  .formatted(
                      rows.inner, aggregate(rows.first), rows.ofAll(), alias, alias, rows.outer);
        };
  }

  private Partners partners(Named outer, int depth) {
    ShopTable.Link link = draws.one(outer.table.links());
    Named first = named(link.to());
    String from = source(first);
    var conditions = new ArrayList<String>();
    if (draws.chance(25)) {
      ShopTable.Link further = draws.one(first.table.links());
      Named second = named(further.to());
      from += join(first, further, second);
      if (draws.chance(65)) {
        conditions.add(of(second, draws.chance(50) ? second.table.broad : second.table.narrow));
      }
    }
    if (draws.chance(55)) {
      conditions.add(condition(first, depth + 1));
    }
    return new Partners(
        first, from, conditions, of(first, link.partner()), of(outer, link.column()));
  }

  private String condition(Named row, int depth) {
    if (depth >= DEPTH_MAX || draws.chance(40)) {
      return of(row, row.table.broad);
    }
    if (draws.chance(35)) {
      String narrow = of(row, row.table.narrow);
      return draws.chance(70) ? narrow : "(" + narrow + " OR " + condition(row, depth + 1) + ")";
    }
    Partners rows = partners(row, depth);
    return switch (draws.below(6)) {
      case 0, 1 -> draws.text("{|NOT }EXISTS (SELECT") + rows.ofOuterRow() + ")";
      case 2, 3 ->
          rows.outer
              + " IN (SELECT "
              + rows.inner
              + rows.ofAll()
              + draws.text("{|| GROUP BY 1 HAVING count(*) > 1})");
      case 4 -> "(SELECT count(*)" + rows.ofOuterRow() + draws.text(") > {0|2}");
      default ->
          "%s > (SELECT avg(%s)%s)"
              .formatted(
                  of(row, row.table.number),
                  of(rows.first, rows.first.table.number),
                  rows.ofOuterRow());
    };
  }

  private String value(Named row) {
    Partners rows = partners(row, 1);
    return switch (draws.below(4)) {
      case 0 -> "(" + total(rows) + ")";
      case 1 -> "(" + first(rows, "1") + ")";
      case 2 -> "ARRAY(" + first(rows, "3") + ")";
      default -> "EXISTS (SELECT" + rows.ofOuterRow() + ")";
    };
  }

  private String total(Partners rows) {
    return "SELECT " + aggregate(rows.first) + rows.ofOuterRow();
  }

  private String first(Partners rows, String count) {
    return "SELECT %s%s ORDER BY %s LIMIT %s"
        .formatted(
            of(rows.first, rows.first.table.order),
            rows.ofOuterRow(),
            order(rows.first),
            draws.text(count));
  }

  private String aggregate(Named row) {
    ShopTable table = row.table;
    return of(
        row,
        draws.one(
            List.of(
                "count(*)",
                "sum(" + table.number + ")",
                "{min|max}(" + table.order + ")",
                "count(DISTINCT " + table.group + ")")));
  }

  /** An order without ties among the table's rows. */
  private String order(Named row) {
    String direction = draws.text("{| DESC}");
    return of(row, row.table.order + ", " + row.table.key).replace(",", direction + ",")
        + direction;
  }

  /** A table, or now and then some of its rows as a view would give them. */
  private String source(Named row) {
    String table = row.table.sqlName() + " " + row.alias;
    String all = "SELECT * FROM " + table;
    String some = all + " WHERE " + row.table.narrow;
    return switch (draws.below(25)) {
      case 0 -> of(row, "(" + all + " WHERE " + row.table.broad + ") " + row.alias);
      case 1 -> of(row, "(" + all + " ORDER BY " + order(row) + " LIMIT {5|100}) " + row.alias);
      case 2 -> of(row, "(" + some + " UNION ALL " + some + ") " + row.alias);
      default -> table;
    };
  }

  private Named named(ShopTable table) {
    return new Named(table, table.sqlName().substring(0, 1) + ++aliasCount);
  }

  private String of(Named row, String pattern) {
    return draws.text(pattern).replace("@", row.alias + ".");
  }
}
