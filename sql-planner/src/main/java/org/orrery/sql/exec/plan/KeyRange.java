package org.orrery.sql.exec.plan;

import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PlainOrder;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * Which values a column can have in the rows of a partition. Values are ordered as {@link
 * ScanOrder} says.
 *
 * @param column position in the table whose rows are looked at; below zero for an expression
 * @param isDefault whether the partition has none of these values, and not only them
 * @param values ranges of values, a row's value being in one of them
 * @param share which of these values a partition by hash has
 * @param mayBeNull whether the column may also be NULL
 */
public record KeyRange(
    int column,
    boolean isDefault,
    List<ColumnRange> values,
    @Nullable HashShare share,
    boolean mayBeNull) {

  public KeyRange {
    values = List.copyOf(values);
  }

  /** Whether no row compares so with any of some values; ANY compares for equality. */
  public boolean excludesAll(Comparison comparison, List<Object> listed) {
    Comparison each = comparison == Comparison.ANY ? Comparison.EQUAL : comparison;
    for (Object value : listed) {
      if (!excludes(each, value)) {
        return false;
      }
    }
    return true;
  }

  /** Whether no row of the partition has a value that compares to {@code value} like this. */
  public boolean excludes(Comparison comparison, Object value) {
    if (share != null) {
      return comparison == Comparison.EQUAL && !share.has(value);
    }
    if (isDefault) {
      return comparison == Comparison.EQUAL && values.stream().anyMatch(each -> has(each, value));
    }
    for (ColumnRange each : values) {
      if (meets(each, comparison, value)) {
        return false;
      }
    }
    return true;
  }

  private static boolean meets(ColumnRange range, Comparison comparison, Object value) {
    Object low = range.low();
    Object high = range.high();
    return switch (comparison) {
      case LESS -> low == null || PlainOrder.compare(low, value) < 0;
      case LESS_OR_EQUAL -> low == null || PlainOrder.compare(low, value) <= 0;
      case EQUAL, ANY -> has(range, value);
      case GREATER_OR_EQUAL -> high == null || PlainOrder.compare(high, value) >= 0;
      case GREATER -> high == null || PlainOrder.compare(high, value) > 0;
    };
  }

  /** Whether a value is in a range. */
  public static boolean has(ColumnRange range, Object value) {
    if (range.anyOf() != null) {
      return Collections.binarySearch(range.anyOf(), value, PlainOrder::compare) >= 0;
    }
    return (range.low() == null || PlainOrder.compare(range.low(), value) <= 0)
        && (range.high() == null || PlainOrder.compare(range.high(), value) >= 0);
  }
}
