package org.orrery.sql.exec.eval;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.storage.kernel.NullKernels;
import org.orrery.storage.kernel.RangeKernels;

/** Loops over selections: ascending row positions, null meaning all rows. */
public final class Selections {

  /** For fewer rows it does not pay to convert all decimals of a vector to doubles. */
  private static final int CONVERTED_ROWS_MIN = 128;

  /** Shorter runs of true or false are selected sooner row by row. */
  private static final int RUN_ROWS_MIN = 64;

  private static final int MARKED_ROWS_MIN = 128;

  private Selections() {}

  /** Selects the rows where a boolean vector is true; returns their number. */
  public static int whereTrue(Vector values, int @Nullable [] selection, int count, int[] target) {
    int selected = 0;
    int done = 0;
    int extent = extent(selection, count);
    for (int runs = 0;
        count - done >= RUN_ROWS_MIN && runs <= 1 + done / RUN_ROWS_MIN && extent <= Batch.ROWS_MAX;
        runs++) {
      int row = selection == null ? done : selection[done];
      int end = RangeKernels.indexFrom(selection, done, count, Runs.end(values, row, extent));
      if (!values.isNull(row) && ((LongVector) values).getLong(row) != 0) {
        RangeKernels.select(selection, done, end, target, selected);
        selected += end - done;
      }
      done = end;
    }
    return whereTrue(values, selection, done, count, target, selected);
  }

  /**
   * The same for the indexes {@code [from, to)} of a selection.
   *
   * @param before how many rows {@code target} already has; they count too
   */
  public static int whereTrue(
      Vector values, int @Nullable [] selection, int from, int to, int[] target, int before) {
    long[] booleans = ((LongVector) values).values();
    int selected = before;
    long[] nulls = values.nulls();
    if (nulls == null) {
      for (int i = from; i < to; i++) {
        int row = selection == null ? i : selection[i];
        target[selected] = row;
        selected += (int) booleans[row];
      }
      return selected;
    }
    for (int i = from; i < to; i++) {
      int row = selection == null ? i : selection[i];
      target[selected] = row;
      selected += (int) booleans[row] & (NullKernels.bit(nulls, row) ^ 1);
    }
    return selected;
  }

  /** Selects the rows that are NULL, or that are not, by {@code wanted}. */
  public static int whereNull(
      Vector values, boolean wanted, int @Nullable [] selection, int count, int[] target) {
    long[] nulls = values.nulls();
    if (nulls == null) {
      return wanted ? 0 : minus(selection, count, target, 0, target);
    }
    return NullKernels.select(nulls, wanted, selection, count, target);
  }

  /**
   * Selects what is in {@code selection} and not in {@code excluded}, a part of it.
   *
   * @param target has room for {@code count} rows, and may be the selection itself
   */
  public static int minus(
      int @Nullable [] selection, int count, int[] excluded, int excludedCount, int[] target) {
    if (count >= MARKED_ROWS_MIN && excludedCount > 0) {
      return unmarked(selection, count, excluded, excludedCount, target);
    }
    int next = 0;
    int i = 0;
    for (; i < count && next < excludedCount; i++) {
      int row = selection == null ? i : selection[i];
      target[i - next] = row;
      // 1 where they are equal. A branch would often be mispredicted.
      next += ((excluded[next] ^ row) - 1) >>> (Integer.SIZE - 1);
    }
    for (; i < count; i++) {
      target[i - next] = selection == null ? i : selection[i];
    }
    return count - next;
  }

  /** {@link #minus} by loops in which no row waits for a load of the row before. */
  private static int unmarked(
      int @Nullable [] selection, int count, int[] excluded, int excludedCount, int[] target) {
    var marks = new byte[extent(selection, count)];
    for (int i = 0; i < excludedCount; i++) {
      marks[excluded[i]] = 1;
    }
    int kept = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      target[kept] = row;
      kept += 1 - marks[row];
    }
    return kept;
  }

  /** Copies the selected rows of {@code source} to the same positions of {@code target}. */
  public static void copy(Vector source, int @Nullable [] selection, int count, Vector target) {
    if (source instanceof LongVector longs) {
      long[] from = longs.values();
      long[] to = ((LongVector) target).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        to[row] = from[row];
      }
      copyNulls(source, selection, count, target);
    } else if (source instanceof DoubleVector doubles && count >= CONVERTED_ROWS_MIN) {
      double[] from = doubles.valuesToRead();
      double[] to = ((DoubleVector) target).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        to[row] = from[row];
      }
      copyNulls(source, selection, count, target);
    } else if (source instanceof NumericVector numerics && numerics.big() == null) {
      var to = (NumericVector) target;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        to.setSmall(row, numerics.mantissas()[row], numerics.scales()[row]);
      }
      copyNulls(source, selection, count, target);
    } else if (source instanceof BytesVector strings && !strings.hasPacked()) {
      copyStrings(strings, selection, count, (BytesVector) target);
      copyNulls(source, selection, count, target);
    } else {
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target.copyFrom(source, row, row);
      }
    }
  }

  /** A string that several rows in turn share, as a constant, is copied once. */
  private static void copyStrings(
      BytesVector source, int @Nullable [] selection, int count, BytesVector target) {
    int copied = -1;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (source.isNull(row)) {
        continue;
      }
      if (copied >= 0 && source.isAt(row, copied)) {
        target.repeat(copied, row);
      } else {
        target.setBytes(row, source.data(), source.offsets()[row], source.lengths()[row]);
        copied = row;
      }
    }
  }

  /** Makes the selected rows of {@code target} NULL exactly where those of {@code source} are. */
  static void copyNulls(Vector source, int @Nullable [] selection, int count, Vector target) {
    long[] nulls = source.nulls();
    if (target.mayHaveNulls()) {
      for (int i = 0; i < count; i++) {
        target.setNotNull(selection == null ? i : selection[i]);
      }
    }
    if (nulls != null && selection == null) {
      target.addNulls(nulls, count);
    } else if (nulls != null && selection != null) {
      for (int i = 0; i < count; i++) {
        if (NullKernels.bit(nulls, selection[i]) != 0) {
          target.setNull(selection[i]);
        }
      }
    }
  }

  /** One past the greatest selected position: how long a vector must be. */
  public static int extent(int @Nullable [] selection, int count) {
    return selection == null || count == 0 ? count : selection[count - 1] + 1;
  }
}
