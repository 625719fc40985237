package org.orrery.it.random;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Two tables with columns of any types, and queries that compare, order, group and join them, drawn
 * from a seed. The rows of {@code many} are enough for indexes and statistics; {@code few} has
 * columns of related types. A query gives only numbers of rows, so it has one right answer even
 * where equal values have several forms.
 */
public final class RandomConditions {

  /** What all tables need. */
  public static final List<String> DEFINITIONS = ComparedType.DEFINITIONS;

  private static final int COLUMNS = 4;
  private static final int ROWS_A_LOAD = 1500;

  private final Dice dice;
  private final List<Column> ofMany = new ArrayList<>();
  private final List<Column> ofFew = new ArrayList<>();
  private int rowCount;

  /** A column, and what computes it from a row's number {@code g}. */
  private record Column(String table, String name, ComparedType type, String value) {}

  /** Consecutive seeds take the types in turn, so that a few of them have all. */
  public RandomConditions(long seed) {
    this.dice = new Dice(seed * 0x9E3779B97F4A7C15L);
    for (int i = 0; i < COLUMNS; i++) {
      ComparedType type =
          ComparedType.ALL.get(Math.floorMod(seed + 8L * i, ComparedType.ALL.size()));
      ofMany.add(column("many", "m" + i, type));
      ofFew.add(column("few", "f" + i, dice.any(type.relatives())));
    }
  }

  /** Values come in turn, in runs, or rarely among many equal ones. */
  private Column column(String table, String name, ComparedType type) {
    String values = type.values().stream().map(each -> "'" + each + "'").collect(joining(", "));
    String place = dice.any("g", "g / 7", "g / 200", "CASE g % 40 WHEN 0 THEN g / 40 ELSE 1 END");
    String text = "(ARRAY[%s])[(%s) %% %d]".formatted(values, place, type.values().size() + 1);
    return new Column(table, name, type, type.typed(text));
  }

  /** Makes both tables anew, {@code many} without rows. */
  public List<String> tables() {
    return List.of(
        "DROP TABLE IF EXISTS many, few",
        "SET TimeZone = " + dice.any("'UTC'", "'Europe/Berlin'", "'Pacific/Apia'"),
        "CREATE TABLE many AS " + rows(ofMany, "1, 0"),
        "CREATE TABLE few AS " + rows(ofFew, "1, 4000, 173"));
  }

  private static String rows(List<Column> columns, String numbers) {
    return "SELECT g AS id, %s FROM generate_series(%s) g"
        .formatted(
            columns.stream().map(each -> each.value + " AS " + each.name).collect(joining(", ")),
            numbers);
  }

  /** Indexes and chunks, which change no answer. The reference does without them. */
  public List<String> layout() {
    var statements = new ArrayList<String>();
    if (dice.percent(30)) {
      statements.add("SELECT create_hypertable('many', by_range('id', 1000))");
    }
    for (Column column : ofMany) {
      statements.add(
          "CREATE INDEX ON many (%s%s)%s"
              .formatted(
                  column.name,
                  dice.any("", "", " DESC", ", id", ", " + dice.any(ofMany).name),
                  dice.percent(15) ? " WHERE " + dice.any(ofMany).name + " IS NOT NULL" : ""));
    }
    return statements;
  }

  /** Adds rows, and deletes some. */
  public List<String> load() {
    rowCount += ROWS_A_LOAD;
    return List.of(
        "INSERT INTO many " + rows(ofMany, (rowCount - ROWS_A_LOAD + 1) + ", " + rowCount),
        "DELETE FROM many WHERE id % 9 = 0 AND " + test(ofMany));
  }

  /** Any query. */
  public String query() {
    int place = dice.below(COLUMNS);
    String column = ofMany.get(place).name;
    String where = " WHERE " + (dice.percent(50) ? condition(ofMany, 0) : "true");
    String order = column + dice.any("", " DESC", " NULLS FIRST", " DESC NULLS LAST");
    String page = " ORDER BY " + order + dice.any(", id", ", id DESC") + " LIMIT ";
    String pair = pair(column, ofFew.get(place).name);
    return dice.any(
        "SELECT count(*), sum(id) FROM many WHERE " + condition(ofMany, 0),
        "SELECT count(*), sum(id) FROM many WHERE " + test(ofMany),
        "SELECT id FROM many" + where + page + dice.any(1, 3, 40),
        "SELECT sum(id) FROM many WHERE %s = (SELECT %s(%s) FROM many%s)"
            .formatted(column, dice.any("min", "max"), column, where),
        "SELECT min(id), count(*) FROM many" + where + " GROUP BY " + column + " ORDER BY 1",
        "SELECT sum(id * r) FROM (SELECT id, rank() OVER (ORDER BY %s) r FROM many%s) ranked"
            .formatted(order, where),
        "SELECT count(*), sum(many.id) FROM many %s JOIN few ON %s AND %s"
            .formatted(dice.any("", "LEFT", "RIGHT"), pair, condition(ofFew, 2)),
        "SELECT sum(id) FROM few WHERE %sEXISTS (SELECT FROM many%s AND %s)"
            .formatted(dice.any("", "NOT "), where, pair),
        "SELECT sum(id) FROM many WHERE %s%s%s (SELECT %s FROM few WHERE %s)"
            .formatted(
                column, comparison(), dice.any("ANY", "ALL"), ofFew.get(place).name, test(ofFew)),
        "SELECT (SELECT id FROM many%s AND %s%s1) FROM few ORDER BY id"
            .formatted(where, pair, page));
  }

  private String pair(String own, String other) {
    return dice.any(
        own + " = " + other,
        own + comparison() + other,
        own + " BETWEEN " + other + " AND " + other,
        own + " IS NOT DISTINCT FROM " + other);
  }

  private String condition(List<Column> columns, int depth) {
    if (dice.below(4) < depth + 1) {
      return "(" + test(columns) + ")";
    }
    String first = condition(columns, depth + 1);
    return dice.any("(%s AND %s)", "(%s OR %s)", "(NOT (%s OR %s))", "((%s) IS NOT TRUE AND %s)")
        .formatted(first, condition(columns, depth + 1));
  }

  private String test(List<Column> columns) {
    Column column = dice.any(columns);
    String name = column.name;
    ComparedType type = dice.percent(50) ? column.type : dice.any(column.type.relatives());
    Supplier<String> value =
        () -> type.typed(dice.percent(3) ? "NULL" : "'" + dice.any(type.values()) + "'");
    String list = Stream.generate(value).limit(dice.any(1, 2, 12)).collect(joining(", "));
    return dice.any(
        name + comparison() + value.get(),
        value.get() + comparison() + name,
        name + comparison() + "(SELECT " + value.get() + ")",
        name + dice.any("", " NOT") + " BETWEEN " + value.get() + " AND " + value.get(),
        name + dice.any("", " NOT") + " IN (" + list + ")",
        name + dice.any(" IS", " IS NOT") + " DISTINCT FROM " + value.get(),
        "(%s, %s.id)%s(%s, %d)"
            .formatted(name, column.table, comparison(), value.get(), dice.below(3000)));
  }

  private String comparison() {
    return dice.any(" = ", " <> ", " < ", " <= ", " > ", " >= ");
  }
}
