package org.orrery.sql.function.kernel;

import static org.orrery.data.ByteSink.digitsOf;

import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.NumericVector;
import org.orrery.data.number.NumericText;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.storage.kernel.Divisor;

/**
 * Division of numerics whose digits fit a long, by long division into two longs: a quotient has up
 * to 20 digits or so. Other rows go through {@link Numerics#divide}.
 */
public final class SmallQuotients {

  private static final int LONG_DIGITS = 18;

  /** So many digits fit two longs. */
  private static final int WIDE_DIGITS = 37;

  /** From so many rows on, the first one's divisor is prepared for the others. */
  private static final int SHARED_ROWS_MIN = 4;

  private static final Divisor[] POWERS =
      IntStream.rangeClosed(0, LONG_DIGITS)
          .mapToObj(digits -> new Divisor(NumericText.power(digits)))
          .toArray(Divisor[]::new);

  private SmallQuotients() {}

  /** {@code a / b}. */
  public static ScalarKernel quotient() {
    return (_, arguments, selection, count, result) -> {
      var a = (NumericVector) arguments[0];
      var b = (NumericVector) arguments[1];
      var target = (NumericVector) result;
      long first =
          count < SHARED_ROWS_MIN ? 0 : b.mantissas()[selection == null ? 0 : selection[0]];
      Divisor ofFirst = first > 0 ? new Divisor(first) : null;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        if (a.isBig(row)
            || b.isBig(row)
            || !divide(
                a.mantissas()[row],
                a.scales()[row],
                b.mantissas()[row],
                b.scales()[row],
                b.mantissas()[row] == first ? ofFirst : null,
                target,
                row)) {
          target.setNumeric(row, Numerics.divide(a.getNumeric(row), b.getNumeric(row)));
        }
      }
    };
  }

  /**
   * Sets a row to the quotient of two mantissas with their scales. False if the divisor is zero, or
   * if a number has too many digits.
   */
  public static boolean divide(
      long dividend, int scaleX, long divisor, int scaleY, NumericVector target, int row) {
    return divide(dividend, scaleX, divisor, scaleY, null, target, row);
  }

  private static boolean divide(
      long dividend,
      int scaleX,
      long divisor,
      int scaleY,
      @Nullable Divisor quick,
      NumericVector target,
      int row) {
    long x = Math.abs(dividend);
    long y = Math.abs(divisor);
    if ((x | y) < 0 || Math.max(scaleX, scaleY) > WIDE_DIGITS) {
      return false;
    }
    int weightX = weight(x, scaleX);
    int weightY = weight(y, scaleY);
    boolean isBelow = firstDigit(x, scaleX, weightX) <= firstDigit(y, scaleY, weightY);
    int scale = Numerics.divisionScale(weightX - weightY, isBelow, Math.max(scaleX, scaleY));
    int appended = scale - scaleX + scaleY;
    int stepMax = LONG_DIGITS - digitsOf(y);
    if (y == 0 || stepMax < 1 || digitsOf(x) + appended - digitsOf(y) >= WIDE_DIGITS) {
      return false;
    }
    int room = Math.clamp(LONG_DIGITS - digitsOf(x), 0, appended);
    x *= NumericText.power(room);
    appended -= room;
    long high = 0;
    long low = quick == null ? x / y : quick.quotient(x);
    long rest = x - low * y;
    while (appended > 0) {
      int step = Math.min(appended, stepMax);
      long power = NumericText.power(step);
      long next = quick == null ? rest * power / y : quick.quotient(rest * power);
      rest = rest * power - next * y;
      high = high * power + Math.unsignedMultiplyHigh(low, power);
      low = low * power + next;
      high += Long.compareUnsigned(low, next) < 0 ? 1 : 0;
      appended -= step;
    }
    if (2 * rest >= y) {
      low++;
      high += low == 0 ? 1 : 0;
    }
    target.setWide(row, (dividend ^ divisor) < 0, high, low, scale);
    return true;
  }

  /** As {@link Numerics#weight}. */
  private static int weight(long magnitude, int scale) {
    return magnitude == 0
        ? 0
        : Math.floorDiv(digitsOf(magnitude) - scale - 1, Numerics.BASE_DIGITS);
  }

  /** The first digit in base 10,000. */
  private static long firstDigit(long magnitude, int scale, int weight) {
    int dropped = magnitude == 0 ? 0 : scale + weight * Numerics.BASE_DIGITS;
    if (dropped <= 0) {
      return magnitude * NumericText.power(-dropped);
    }
    return POWERS[dropped].quotient(magnitude);
  }
}
