package org.orrery.sql.exec.gapfill;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.RowStore;

/** Gives a column's value for each bucket of a group, called with ascending buckets. */
@FunctionalInterface
interface ColumnFiller {

  /** In place of an input row's number: there is none. */
  int NO_ROW = -1;

  /**
   * Writes the value for a bucket to {@code target}.
   *
   * @param row the bucket's input row; for a gap the next input row, or {@link #NO_ROW}
   */
  void fill(long bucket, boolean isGap, int row, Vector target, int targetRow);

  /** Copies an input row's value. */
  static void copy(RowStore rows, int column, int row, Vector target, int targetRow) {
    target.copyFrom(rows.columnOf(row, column), RowStore.positionOf(row), targetRow);
  }

  /** The bucket itself. */
  static ColumnFiller buckets(RowStore rows, int column) {
    return (bucket, isGap, row, target, targetRow) -> {
      if (isGap) {
        ((LongVector) target).setLong(targetRow, bucket);
      } else {
        copy(rows, column, row, target, targetRow);
      }
    };
  }

  /** The group's key, which every row of the group has. */
  static ColumnFiller constant(RowStore rows, int column, int[] members) {
    return (_, _, _, target, targetRow) -> copy(rows, column, members[0], target, targetRow);
  }

  /** NULL where there is no row. */
  static ColumnFiller missing(RowStore rows, int column) {
    return (_, isGap, row, target, targetRow) -> {
      if (isGap) {
        target.setNull(targetRow);
      } else {
        copy(rows, column, row, target, targetRow);
      }
    };
  }

  /**
   * The last value seen.
   *
   * @param start the range's first bucket, for which {@code previous} is asked if nothing is known
   * @param treatsNullAsMissing whether a row's NULL is filled instead of carried
   */
  static ColumnFiller locf(
      RowStore rows,
      int column,
      SqlType type,
      long start,
      Supplier<@Nullable Object> previous,
      boolean treatsNullAsMissing) {
    Vector last = Vector.allocate(type.kind(), 1);
    last.setNull(0);
    return (bucket, isGap, row, target, targetRow) -> {
      boolean isMissing =
          isGap
              || (treatsNullAsMissing
                  && rows.columnOf(row, column).isNull(RowStore.positionOf(row)));
      if (!isMissing) {
        last.clear();
        copy(rows, column, row, last, 0);
      } else if (bucket == start && last.isNull(0)) {
        last.clear();
        last.set(0, previous.get());
      }
      target.copyFrom(last, 0, targetRow);
    };
  }
}
