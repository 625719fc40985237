package org.orrery.sql.exec.eval;

import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.storage.kernel.NullKernels;

/** Loops over selections: ascending row positions, null meaning all rows. */
public final class Selections {

  /** For fewer rows it does not pay to convert all decimals of a vector to doubles. */
  private static final int CONVERTED_ROWS_MIN = 128;

  private Selections() {}

  /** Selects the rows where a boolean vector is true; returns their number. */
  static int whereTrue(Vector values, int @Nullable [] selection, int count, int[] target) {
    long[] booleans = ((LongVector) values).values();
    int selected = 0;
    long[] nulls = values.nulls();
    if (nulls == null) {
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[selected] = row;
        selected += (int) booleans[row];
      }
      return selected;
    }
    for (int i = 0; i < count; i++) {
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
      double[] from = doubles.values();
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

  private static void copyNulls(
      Vector source, int @Nullable [] selection, int count, Vector target) {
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
