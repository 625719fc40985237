package org.orrery.sql.catalog;

import java.util.Collections;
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
 * @param joints statistics for the objects of CREATE STATISTICS
 */
public record TableAnalysis(
    long rows,
    int pages,
    long vacuums,
    long vacuumedMicros,
    long analyses,
    long analyzedMicros,
    List<Column> columns,
    List<Column> treeColumns,
    List<Joint> joints) {

  /** The analysis of a table that was never vacuumed or analyzed. */
  public static final TableAnalysis NONE =
      new TableAnalysis(-1, 0, 0, 0, 0, 0, List.of(), List.of(), List.of());

  private static final int PAGE_BYTES = 8192;

  public TableAnalysis {
    columns = List.copyOf(columns);
    treeColumns = List.copyOf(treeColumns);
    joints = List.copyOf(joints);
  }

  /** The pages that so many bytes fill or begin. */
  public static int pagesOf(long bytes) {
    return Math.clamp(Math.ceilDiv(bytes, PAGE_BYTES), 0, Integer.MAX_VALUE);
  }

  /** This analysis after the table has lost all rows. The statistics of its columns stay. */
  public TableAnalysis emptied() {
    return withSize(NONE.rows, 0);
  }

  /** This analysis with another count of rows and pages. */
  public TableAnalysis withSize(long newRows, int newPages) {
    return new TableAnalysis(
        newRows,
        newPages,
        vacuums,
        vacuumedMicros,
        analyses,
        analyzedMicros,
        columns,
        treeColumns,
        joints);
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
        treeColumns.stream().filter(stays).toList(),
        joints.stream().filter(each -> Collections.disjoint(each.read(), numbers)).toList());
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
   * What an object of CREATE STATISTICS asks for, as {@code pg_stats_ext} shows it.
   *
   * @param oid the object's
   * @param read the numbers of the columns that it needs
   * @param isInherited whether it is about the rows of the table's children too
   * @param distinct null unless it is asked for, as is {@code dependencies}
   * @param expressions numbered from 0
   */
  public record Joint(
      int oid,
      List<Integer> read,
      boolean isInherited,
      @Nullable String distinct,
      @Nullable String dependencies,
      List<Combination> common,
      List<Column> expressions) {}

  /**
   * Values that often occur together.
   *
   * @param values their texts; empty for NULL
   * @param share the share of the rows that has them
   * @param independentShare that share if the columns told nothing about each other
   */
  public record Combination(
      List<String> values, List<Boolean> nulls, double share, double independentShare) {}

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
