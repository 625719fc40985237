package org.orrery.sql.exec.group;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.storage.kernel.NullKernels;
import org.orrery.storage.kernel.RangeKernels;

/**
 * Cuts runs of rows out of columns for accumulators, which take rows from 0 on or a selection.
 * Copying numbers costs less than reading them through a selection, which keeps loops scalar.
 */
final class RunSlices {

  private Vector[] slices = new Vector[0];
  private long[][] bitmaps = {};
  private int[] selection = new int[0];

  /** Whether the columns are numbers; prepares to {@link #cut} them. */
  boolean fit(Vector[] columns) {
    for (Vector column : columns) {
      if (!(column instanceof LongVector || column instanceof DoubleVector)) {
        return false;
      }
    }
    if (slices.length != columns.length) {
      slices = new Vector[columns.length];
      bitmaps = new long[columns.length][Batch.ROWS_MAX / Long.SIZE];
      for (int i = 0; i < slices.length; i++) {
        slices[i] = Vector.allocate(columns[i].kind(), Batch.ROWS_MAX);
      }
    }
    return true;
  }

  /** The rows from {@code first} on, moved to 0. */
  Vector[] cut(Vector[] columns, int first, int count) {
    if (first == 0) {
      return columns;
    }
    for (int i = 0; i < columns.length; i++) {
      switch (columns[i]) {
        case LongVector longs ->
            System.arraycopy(longs.values(), first, ((LongVector) slices[i]).values(), 0, count);
        case DoubleVector doubles -> ((DoubleVector) slices[i]).copyRange(doubles, first, count);
        default -> throw new IllegalStateException("only numbers are cut");
      }
      long[] nulls = columns[i].nulls();
      slices[i].setNulls(
          nulls != null && NullKernels.cut(nulls, first, count, bitmaps[i]) ? bitmaps[i] : null);
    }
    return slices;
  }

  /** The selected rows from the {@code start}th on, as a selection. */
  int[] select(int @Nullable [] rows, int start, int count) {
    if (selection.length < count) {
      selection = new int[Batch.ROWS_MAX];
    }
    RangeKernels.select(rows, start, start + count, selection, 0);
    return selection;
  }
}
