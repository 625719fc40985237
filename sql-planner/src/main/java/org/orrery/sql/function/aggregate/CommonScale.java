package org.orrery.sql.function.aggregate;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.NumericVector;
import org.orrery.data.number.NumericText;
import org.orrery.sql.function.kernel.SmallNumerics;

/**
 * The mantissas of some numerics for the greatest of their scales. A column without a modifier has
 * 1.5 beside 1.25. One thread.
 */
final class CommonScale {
  private static final int ZEROS_MAX = 18;

  private long[] own = {};
  private long[] mantissas = own;
  private int scale;
  private boolean isMixed;

  /** Reads the selected rows; false unless their mantissas then add up within a long. */
  boolean read(NumericVector values, int @Nullable [] selection, int count) {
    scale = SmallNumerics.summableScale(values, selection, count);
    mantissas = values.mantissas();
    isMixed = scale < 0;
    return !isMixed
        || (count > 0
            && values.capacity() <= Batch.ROWS_MAX
            && values.big() == null
            && align(values, selection, count));
  }

  private boolean align(NumericVector values, int @Nullable [] selection, int count) {
    int[] scales = values.scales();
    int least = Integer.MAX_VALUE;
    int greatest = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      least = Math.min(least, scales[row]);
      greatest = Math.max(greatest, scales[row]);
    }
    if (least == greatest || greatest - least > ZEROS_MAX) {
      return false;
    }
    if (own.length < values.capacity()) {
      own = new long[values.capacity()];
    }
    long magnitudes = 0;
    long overflows = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      long power = NumericText.power(greatest - scales[row]);
      long product = mantissas[row] * power;
      overflows |= Math.multiplyHigh(mantissas[row], power) ^ (product >> 63);
      magnitudes |= Math.abs(product);
      own[row] = product;
    }
    mantissas = own;
    scale = greatest;
    return overflows == 0 && magnitudes >= 0 && magnitudes < Long.MAX_VALUE / count;
  }

  /** At the rows' own positions. */
  long[] mantissas() {
    return mantissas;
  }

  int scale() {
    return scale;
  }

  /** Whether the rows have different scales. */
  boolean isMixed() {
    return isMixed;
  }
}
