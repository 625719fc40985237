package org.orrery.sql.catalog;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The results of VACUUM and ANALYZE for a table. Only the system catalogs show them; the planner
 * asks storage.
 *
 * @param rows how many there were; -1 when nobody has looked
 * @param pages the pages of 8 KiB that the rows took
 * @param vacuums how often VACUUM ran, the last time at {@code vacuumedMicros} (0 for never)
 * @param analyses how often ANALYZE ran, the last time at {@code analyzedMicros} (0 for never)
 * @param treeColumns statistics of its rows together with the rows of the tables that inherit from
 *     it
 */
public record TableAnalysis(
    long rows,
    int pages,
    long vacuums,
    long vacuumedMicros,
    long analyses,
    long analyzedMicros,
    List<Column> columns,
    List<Column> treeColumns) {

  /** The analysis of a table that was never vacuumed or analyzed. */
  public static final TableAnalysis NONE =
      new TableAnalysis(-1, 0, 0, 0, 0, 0, List.of(), List.of());

  public TableAnalysis {
    columns = List.copyOf(columns);
    treeColumns = List.copyOf(treeColumns);
  }

  /** This analysis after the table has lost all rows. The statistics of its columns stay. */
  public TableAnalysis emptied() {
    return withSize(NONE.rows, 0);
  }

  /** This analysis with another count of rows and pages. */
  public TableAnalysis withSize(long newRows, int newPages) {
    return new TableAnalysis(
        newRows, newPages, vacuums, vacuumedMicros, analyses, analyzedMicros, columns, treeColumns);
  }

  /** This analysis without the columns of some numbers, whose type has changed. */
  public TableAnalysis without(List<Integer> numbers) {
    Predicate<Column> stays = each -> !numbers.contains(each.number());
    return new TableAnalysis(
        rows,
        pages,
        vacuums,
        vacuumedMicros,
        analyses,
        analyzedMicros,
        columns.stream().filter(stays).toList(),
        treeColumns.stream().filter(stays).toList());
  }

  /**
   * The values of a column, as {@code pg_stats} shows them.
   *
   * @param number the column's
   * @param nulls the share of NULLs
   * @param width average bytes of a value
   * @param distinct how many different values; negative for a share of the rows
   * @param spread null for a type without an order
   */
  public record Column(
      int number, float nulls, int width, float distinct, @Nullable Spread spread) {}

  /**
   * How the values of a column are spread. Values are kept as their texts.
   *
   * @param common the values that occur most often, the most frequent first
   * @param shares the share of the rows that has each of them
   * @param bounds values that cut the other rows into groups of about one size
   * @param correlation of the values' order with the rows' order; NaN for fewer than two values
   */
  public record Spread(
      List<String> common, List<Float> shares, List<String> bounds, float correlation) {}
}
