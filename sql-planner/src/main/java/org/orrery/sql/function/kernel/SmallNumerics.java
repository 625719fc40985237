package org.orrery.sql.function.kernel;

import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.ScalarKernel;

/**
 * Arithmetic on numerics whose digits fit a long, by loops that allocate nothing. A row whose
 * operands or result do not fit goes through {@link Numerics}.
 */
public final class SmallNumerics {

  /** What {@link #shifted} gives when the result needs more than a long. */
  public static final long TOO_LARGE = Long.MIN_VALUE;

  private static final int DIGITS_MAX = 18;
  private static final long[] POWERS = powers();

  private SmallNumerics() {}

  private static long[] powers() {
    var powers = new long[DIGITS_MAX + 1];
    powers[0] = 1;
    for (int i = 1; i < powers.length; i++) {
      powers[i] = powers[i - 1] * 10;
    }
    return powers;
  }

  /** A mantissa with some more zeros, at least none, or {@link #TOO_LARGE}. */
  public static long shifted(long mantissa, int digits) {
    if (digits == 0) {
      return mantissa;
    }
    return digits > DIGITS_MAX ? TOO_LARGE : times(mantissa, POWERS[digits]);
  }

  private static long times(long a, long b) {
    long product = a * b;
    return Math.multiplyHigh(a, b) == product >> 63 ? product : TOO_LARGE;
  }

  /** {@code a + b}, or {@code a - b}. */
  static ScalarKernel sum(boolean isDifference) {
    return (_, arguments, selection, count, result) ->
        sum(
            (NumericVector) arguments[0],
            (NumericVector) arguments[1],
            isDifference,
            selection,
            count,
            (NumericVector) result);
  }

  private static void sum(
      NumericVector a,
      NumericVector b,
      boolean isDifference,
      int @Nullable [] selection,
      int count,
      NumericVector target) {
    boolean mayBeBig = a.big() != null || b.big() != null;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      int scale = Math.max(a.scales()[row], b.scales()[row]);
      long x = shifted(a.mantissas()[row], scale - a.scales()[row]);
      long y = shifted(b.mantissas()[row], scale - b.scales()[row]);
      long addend = isDifference ? -y : y;
      long sum = x + addend;
      if (x == TOO_LARGE
          || y == TOO_LARGE
          || ((x ^ sum) & (addend ^ sum)) < 0
          || (mayBeBig && (a.isBig(row) || b.isBig(row)))) {
        Numeric second = isDifference ? Numerics.negate(b.getNumeric(row)) : b.getNumeric(row);
        target.setNumeric(row, Numerics.add(a.getNumeric(row), second));
      } else {
        target.setSmall(row, sum, scale);
      }
    }
  }

  /** {@code a × b}. */
  static ScalarKernel product() {
    return (_, arguments, selection, count, result) -> {
      var a = (NumericVector) arguments[0];
      var b = (NumericVector) arguments[1];
      var target = (NumericVector) result;
      boolean mayBeBig = a.big() != null || b.big() != null;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        long product = times(a.mantissas()[row], b.mantissas()[row]);
        int scale = a.scales()[row] + b.scales()[row];
        if (product == TOO_LARGE
            || scale > Numerics.SCALE_MAX
            || (mayBeBig && (a.isBig(row) || b.isBig(row)))) {
          target.setNumeric(row, Numerics.multiply(a.getNumeric(row), b.getNumeric(row)));
        } else {
          target.setSmall(row, product, scale);
        }
      }
    };
  }

  /** An integer as numeric. */
  static ScalarKernel ofInteger() {
    return (_, arguments, selection, count, result) -> {
      long[] values = ((LongVector) arguments[0]).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        ((NumericVector) result).setSmall(row, values[row], 0);
      }
    };
  }

  /** The order of the values of two numeric vectors at a row. */
  static int compare(Vector left, Vector right, int row) {
    var a = (NumericVector) left;
    var b = (NumericVector) right;
    if (!a.isBig(row) && !b.isBig(row)) {
      int scale = Math.max(a.scales()[row], b.scales()[row]);
      long x = shifted(a.mantissas()[row], scale - a.scales()[row]);
      long y = shifted(b.mantissas()[row], scale - b.scales()[row]);
      if (x != TOO_LARGE && y != TOO_LARGE) {
        return Comparison.order(x, y);
      }
    }
    return a.getNumeric(row).compareTo(b.getNumeric(row));
  }
}
