package org.orrery.data;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Finds and writes runs of rows with one value, at a fraction of a nanosecond for each row. */
public final class Runs {
  /**
   * So many values are written one by one, and then doubled by copying. In a running server {@link
   * Arrays#fill} has taken ten times as long.
   */
  private static final int HEAD_ROWS = 16;

  private Runs() {}

  /**
   * The row behind the run that begins at a row, {@code limit} at most. The rows of a run are all
   * NULL, or have the very same value: 1.0 and 1.00 differ, and so may strings that lie apart.
   */
  public static int end(Vector column, int row, int limit) {
    long[] nulls = column.nulls();
    int end = nulls == null ? limit : endOfBits(nulls, row, limit);
    if (column.isNull(row)) {
      return end;
    }
    return switch (column) {
      case LongVector longs -> end(longs.values(), row, end);
      case BytesVector strings -> endOfStrings(strings, row, end);
      case DoubleVector doubles -> endOfDoubles(doubles, row, end);
      case NumericVector numbers ->
          numbers.big() != null
              ? row + 1
              : end(numbers.scales(), row, end(numbers.mantissas(), row, end));
      case IntervalVector spans ->
          spans.isConstant()
              ? end
              : end(spans.months(), row, end(spans.days(), row, end(spans.micros(), row, end)));
    };
  }

  /** The same for plain longs. */
  public static int end(long[] values, int row, int limit) {
    return behind(Arrays.mismatch(values, row, limit - 1, values, row + 1, limit), row, limit);
  }

  /** The same for plain ints. */
  public static int end(int[] values, int row, int limit) {
    return behind(Arrays.mismatch(values, row, limit - 1, values, row + 1, limit), row, limit);
  }

  /** Whether some selected rows, at least one, and all rows between them are one run. */
  public static boolean isOne(Vector column, int @Nullable [] selection, int count) {
    int limit = selection == null ? count : selection[count - 1] + 1;
    return end(column, selection == null ? 0 : selection[0], limit) == limit;
  }

  private static int behind(int mismatch, int row, int limit) {
    return mismatch < 0 ? limit : row + mismatch + 1;
  }

  private static int endOfStrings(BytesVector strings, int row, int limit) {
    int[] codes = strings.codes();
    if (codes != null) {
      return end(codes, row, limit);
    }
    return strings.hasPacked()
        ? row + 1
        : end(strings.lengths(), row, end(strings.offsets(), row, limit));
  }

  private static int endOfDoubles(DoubleVector doubles, int row, int limit) {
    int[] decimals = doubles.mantissas();
    if (decimals != null) {
      return end(decimals, row, limit);
    }
    double[] values = doubles.values();
    return behind(Arrays.mismatch(values, row, limit - 1, values, row + 1, limit), row, limit);
  }

  private static int endOfBits(long[] bits, int first, int limit) {
    long flip = -(bits[first >> 6] >>> first & 1);
    for (int row = first; row < limit; row = (row | (Long.SIZE - 1)) + 1) {
      long others = (bits[row >> 6] ^ flip) >>> row;
      if (others != 0) {
        return Math.min(limit, row + Long.numberOfTrailingZeros(others));
      }
    }
    return limit;
  }

  /**
   * Gives the rows up to {@code end}, none of which is NULL yet, the value or the NULL of a row.
   */
  public static void repeat(Vector column, int row, int end) {
    if (column.isNull(row)) {
      for (int at = row; at < end; at = (at | (Long.SIZE - 1)) + 1) {
        column.addNulls(at >> 6, (-1L >>> Math.max(0, Long.SIZE - (end - at))) << at);
      }
      return;
    }
    switch (column) {
      case LongVector longs -> fill(longs.values(), row, end, longs.getLong(row));
      case BytesVector strings -> strings.repeatUpTo(row, end);
      case DoubleVector doubles -> spread(doubles.values(), row, end);
      case NumericVector numbers -> {
        fill(numbers.mantissas(), row, end, numbers.mantissas()[row]);
        fill(numbers.scales(), row, end, numbers.scales()[row]);
        spread(numbers.big(), row, end);
      }
      case IntervalVector spans -> {
        fill(spans.micros(), row, end, spans.micros()[row]);
        fill(spans.days(), row, end, spans.days()[row]);
        fill(spans.months(), row, end, spans.months()[row]);
      }
    }
  }

  /** Sets {@code [from, to)} to a value. */
  public static void fill(long[] target, int from, int to, long value) {
    int head = Math.min(to - from, HEAD_ROWS);
    for (int i = 0; i < head; i++) {
      target[from + i] = value;
    }
    for (int done = head; done < to - from; done *= 2) {
      System.arraycopy(target, from, target, from + done, Math.min(done, to - from - done));
    }
  }

  /** Sets {@code [from, to)} to a value. */
  public static void fill(int[] target, int from, int to, int value) {
    int head = Math.min(to - from, HEAD_ROWS);
    for (int i = 0; i < head; i++) {
      target[from + i] = value;
    }
    for (int done = head; done < to - from; done *= 2) {
      System.arraycopy(target, from, target, from + done, Math.min(done, to - from - done));
    }
  }

  /** Repeats an element of any array, if there is one, up to {@code to}. */
  static void spread(@Nullable Object array, int from, int to) {
    for (int done = 1; array != null && done < to - from; done *= 2) {
      System.arraycopy(array, from, array, from + done, Math.min(done, to - from - done));
    }
  }
}
