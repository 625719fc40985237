package org.orrery.sql.exec.gapfill;

import java.util.Arrays;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.RowStore;

/** Gives a column's values for the buckets of one group, in their order. */
@FunctionalInterface
interface ColumnFiller {
  /** Writes the values for the present buckets to a fresh vector. */
  void fill(FilledBuckets buckets, Vector target);

  /** The bucket itself. */
  static ColumnFiller buckets(RowStore rows, int column) {
    return (buckets, target) -> {
      for (int i = 0; i < buckets.count(); i++) {
        ((LongVector) target).setLong(i, buckets.bucket(i));
        if (buckets.bucket(i) == Long.MAX_VALUE && isNull(rows, buckets.rows()[i], column)) {
          target.setNull(i);
        }
      }
    };
  }

  /** The group's key, which its first row has. */
  static ColumnFiller constant(RowStore rows, int column, int first) {
    return (buckets, target) -> {
      var sources = new int[buckets.count()];
      Arrays.fill(sources, first);
      rows.gather(column, sources, 0, sources.length, target);
    };
  }

  /** NULL where there is no row. */
  static ColumnFiller missing(RowStore rows, int column) {
    return (buckets, target) -> rows.gather(column, buckets.rows(), 0, buckets.count(), target);
  }

  /** Whether an input row's value is NULL. */
  static boolean isNull(RowStore rows, int row, int column) {
    return rows.columnOf(row, column).isNull(RowStore.positionOf(row));
  }
}
