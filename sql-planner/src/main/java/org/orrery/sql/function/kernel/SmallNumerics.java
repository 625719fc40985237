package org.orrery.sql.function.kernel;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.data.WideDecimal;
import org.orrery.data.number.NearestDouble;
import org.orrery.data.number.NumericText;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.storage.kernel.Divisor;
import org.orrery.storage.kernel.RangeKernels;

/**
 * Arithmetic on numerics whose digits fit a long, by loops that allocate nothing. A row whose
 * operands or result do not fit goes through {@link Numerics}.
 */
public final class SmallNumerics {

  /** What {@link #shifted} gives when the result needs more than a long. */
  public static final long TOO_LARGE = Long.MIN_VALUE;

  /** Only a number of a greater scale can be too small for a double. */
  private static final int UNDERFLOW_SCALE = 300;

  /** Division rounds a quotient by less than the quotient divided by this: it keeps 16 digits. */
  private static final long QUOTIENT_PRECISION = 10_000_000_000_000_000L;

  private static final double LOG_OF_TWO = Math.log10(2);
  private static final int DIGITS_MAX = 18;
  private static final int INT_DIGITS = 10;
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
  public static ScalarKernel sum(boolean isDifference) {
    return (_, arguments, selection, count, result) -> {
      var a = (NumericVector) arguments[0];
      var b = (NumericVector) arguments[1];
      if (!sumOfAlike(a, b, isDifference ? -1 : 1, selection, count, (NumericVector) result)) {
        sum(a, b, isDifference, selection, count, (NumericVector) result);
      }
    };
  }

  /**
   * Adds by a loop without branches, as if each operand had one scale and nothing overflowed.
   *
   * @return whether that was so; else the results are wrong
   */
  private static boolean sumOfAlike(
      NumericVector a,
      NumericVector b,
      int sign,
      int @Nullable [] selection,
      int count,
      NumericVector target) {
    int scale =
        target.big() == null ? addAlike(a, b, sign, selection, count, target.mantissas()) : -1;
    int[] scales = target.scales();
    for (int i = 0; scale >= 0 && i < count; i++) {
      scales[selection == null ? i : selection[i]] = scale;
    }
    return scale >= 0;
  }

  /**
   * Compares by the signs of differences; false when the results may be wrong. See {@link
   * Comparison}.
   */
  static boolean compareAlike(
      NumericVector a,
      NumericVector b,
      int truths,
      int @Nullable [] selection,
      int count,
      long[] target) {
    if (addAlike(a, b, -1, selection, count, target) < 0) {
      return false;
    }
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      target[row] = truths >> (Long.signum(target[row]) + 1) & 1;
    }
    return true;
  }

  /** The loop of {@link #sumOfAlike}. Returns the scale of the sums, or -1 if they are wrong. */
  private static int addAlike(
      NumericVector a,
      NumericVector b,
      int sign,
      int @Nullable [] selection,
      int count,
      long[] sums) {
    if (count == 0 || a.big() != null || b.big() != null) {
      return -1;
    }
    int first = selection == null ? 0 : selection[0];
    int[] scalesA = a.scales();
    int[] scalesB = b.scales();
    int scaleA = scalesA[first];
    int scaleB = scalesB[first];
    int scale = Math.max(scaleA, scaleB);
    if (Math.abs(scaleA - scaleB) > DIGITS_MAX) {
      return -1;
    }
    long factorA = POWERS[scale - scaleA];
    long factorB = sign * POWERS[scale - scaleB];
    long[] x = a.mantissas();
    long[] y = b.mantissas();

    long magnitudes = 0;
    int otherScales = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      magnitudes |= magnitude(x[row]) | magnitude(y[row]);
      otherScales |= (scalesA[row] ^ scaleA) | (scalesB[row] ^ scaleB);
      sums[row] = x[row] * factorA + y[row] * factorB;
    }
    return (otherScales == 0
            && bits(magnitudes) + bits(POWERS[Math.abs(scaleA - scaleB)]) < Long.SIZE - 2)
        ? scale
        : -1;
  }

  /** The absolute value, less one for a negative value. */
  private static long magnitude(long value) {
    return value ^ (value >> (Long.SIZE - 1));
  }

  private static int bits(long magnitude) {
    return Long.SIZE - Long.numberOfLeadingZeros(magnitude);
  }

  /** Multiplies by a loop without branches; false when the results may be wrong. */
  private static boolean productOfSmall(
      NumericVector a,
      NumericVector b,
      int @Nullable [] selection,
      int count,
      NumericVector target) {
    if (a.big() != null || b.big() != null || target.big() != null) {
      return false;
    }
    long[] x = a.mantissas();
    long[] y = b.mantissas();
    long[] products = target.mantissas();
    int[] scalesA = a.scales();
    int[] scalesB = b.scales();
    int[] scales = target.scales();
    long magnitudesA = 0;
    long magnitudesB = 0;
    int allScales = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      magnitudesA |= magnitude(x[row]);
      magnitudesB |= magnitude(y[row]);
      products[row] = x[row] * y[row];
      scales[row] = scalesA[row] + scalesB[row];
      allScales |= scales[row];
    }
    return allScales <= NumericText.SCALE_MAX
        && bits(magnitudesA) + bits(magnitudesB) < Long.SIZE - 1;
  }

  /**
   * The one scale of some rows, if their mantissas are so small that a batch of them adds up within
   * a long; else -1.
   */
  public static int summableScale(NumericVector values, int @Nullable [] selection, int count) {
    if (count == 0 || count > Batch.ROWS_MAX || values.big() != null) {
      return -1;
    }
    long[] mantissas = values.mantissas();
    int[] scales = values.scales();
    int scale = scales[selection == null ? 0 : selection[0]];
    long magnitudes = 0;
    int otherScales = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      magnitudes |= magnitude(mantissas[row]);
      otherScales |= scales[row] ^ scale;
    }
    return (otherScales == 0 && bits(magnitudes) + bits(count) < Long.SIZE) ? scale : -1;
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
        if (!WideNumerics.add(a, b, isDifference, row, target)) {
          Numeric second = isDifference ? Numerics.negate(b.getNumeric(row)) : b.getNumeric(row);
          target.setNumeric(row, Numerics.add(a.getNumeric(row), second));
        }
      } else {
        target.setSmall(row, sum, scale);
      }
    }
  }

  /** {@code a × b}. */
  public static ScalarKernel product() {
    return (_, arguments, selection, count, result) -> {
      var a = (NumericVector) arguments[0];
      var b = (NumericVector) arguments[1];
      var target = (NumericVector) result;
      if (productOfSmall(a, b, selection, count, target)) {
        return;
      }
      boolean mayBeBig = a.big() != null || b.big() != null;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        long product = times(a.mantissas()[row], b.mantissas()[row]);
        int scale = a.scales()[row] + b.scales()[row];
        if (product != TOO_LARGE
            && scale <= NumericText.SCALE_MAX
            && !(mayBeBig && (a.isBig(row) || b.isBig(row)))) {
          target.setSmall(row, product, scale);
        } else if (!WideNumerics.multiply(a, b, row, target)) {
          target.setNumeric(row, Numerics.multiply(a.getNumeric(row), b.getNumeric(row)));
        }
      }
    };
  }

  /** {@code floor(a / b)}, without the digits of the quotient, which seldom fit a long. */
  public static ScalarKernel flooredQuotient() {
    return Kernels.withShortcut(
        1,
        flooredQuotients(),
        (_, a, selection, count, result) ->
            floorByOne(
                (NumericVector) a[0],
                (NumericVector) a[1],
                selection,
                count,
                (NumericVector) result));
  }

  /** Divides numbers of one scale, and of so few digits that no quotient is rounded up. */
  private static boolean floorByOne(
      NumericVector a,
      NumericVector b,
      int @Nullable [] selection,
      int count,
      NumericVector target) {
    int first = selection == null ? 0 : selection[0];
    int scale = a.scales()[first];
    long y =
        scale < b.scales()[first] ? 0 : shifted(b.mantissas()[first], scale - b.scales()[first]);
    if (y <= 0 || a.big() != null || target.big() != null) {
      return false;
    }
    var divisor = new Divisor(y);
    long[] x = a.mantissas();
    long[] quotients = target.mantissas();
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      quotients[row] = divisor.floorDiv(x[row]);
    }
    setAll(quotients, 0, selection, count, target);
    return hasScale(a, selection, count, scale)
        && RangeKernels.areInside(
            x, selection, count, 1 - QUOTIENT_PRECISION, QUOTIENT_PRECISION - 1);
  }

  /** Whether all selected rows, at least one, have a scale. */
  static boolean hasScale(NumericVector values, int @Nullable [] selection, int count, int scale) {
    int[] scales = values.scales();
    if (selection == null) {
      return scales[0] == scale && Runs.end(scales, 0, count) == count;
    }
    int others = 0;
    for (int i = 0; i < count; i++) {
      others |= scales[selection[i]] ^ scale;
    }
    return others == 0;
  }

  private static ScalarKernel flooredQuotients() {
    return (_, arguments, selection, count, result) -> {
      var a = (NumericVector) arguments[0];
      var b = (NumericVector) arguments[1];
      var target = (NumericVector) result;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        int scale = Math.max(a.scales()[row], b.scales()[row]);
        long whole =
            a.isBig(row) || b.isBig(row)
                ? TOO_LARGE
                : flooredQuotient(
                    shifted(a.mantissas()[row], scale - a.scales()[row]),
                    shifted(b.mantissas()[row], scale - b.scales()[row]));
        if (whole == TOO_LARGE) {
          Numeric quotient = Numerics.divide(a.getNumeric(row), b.getNumeric(row));
          target.setNumeric(row, Numerics.scaled(quotient, 0, RoundingMode.FLOOR));
        } else {
          target.setSmall(row, whole, 0);
        }
      }
    };
  }

  /** {@link #TOO_LARGE} also where division might round the quotient up to a whole number. */
  private static long flooredQuotient(long x, long y) {
    if (x == TOO_LARGE || y <= 0) {
      return TOO_LARGE;
    }
    long whole = Math.floorDiv(x, y);
    long toNext = y - (x - whole * y);
    return toNext > Math.abs(x) / QUOTIENT_PRECISION ? whole : TOO_LARGE;
  }

  /** An integer as numeric. */
  public static ScalarKernel ofInteger() {
    return (_, arguments, selection, count, result) ->
        setAll(((LongVector) arguments[0]).values(), 0, selection, count, (NumericVector) result);
  }

  /** Sets the selected rows to the mantissas at the same positions. */
  public static void setAll(
      long[] mantissas, int scale, int @Nullable [] selection, int count, NumericVector target) {
    if (selection == null && target.big() == null) {
      System.arraycopy(mantissas, 0, target.mantissas(), 0, count);
      Runs.fill(target.scales(), 0, count, scale);
      return;
    }
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      target.setSmall(row, mantissas[row], scale);
    }
  }

  /**
   * A double as numeric, rounded to some significant digits as {@link Numerics#fromFloating} does.
   */
  public static ScalarKernel ofFloating(int digits) {
    return (_, arguments, selection, count, result) -> {
      var doubles = (DoubleVector) arguments[0];
      var target = (NumericVector) result;
      int[] decimals = digits >= INT_DIGITS ? doubles.mantissas() : null;
      if (decimals != null) {
        for (int i = 0; i < count; i++) {
          int row = selection == null ? i : selection[i];
          setTrimmed(target, row, decimals[row], doubles.exponent());
        }
        return;
      }
      double[] values = doubles.valuesToRead();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        double magnitude = Math.abs(values[row]);
        // The value has as many digits before the point as its power of two, or one more.
        int scale = digits - 1 - (int) Math.floor(Math.getExponent(magnitude) * LOG_OF_TWO);
        if (magnitude == 0) {
          target.setSmall(row, 0, 0);
        } else if (scale < 1 || scale > DIGITS_MAX) {
          target.setNumeric(row, Numerics.fromFloating(values[row], digits));
        } else {
          scale -= magnitude * POWERS[scale] >= POWERS[digits] ? 1 : 0;
          setTrimmed(target, row, roundedProduct(values[row], (double) POWERS[scale]), scale);
        }
      }
    };
  }

  /** The whole number nearest to an exact product below 2^52; of two the even one. */
  public static long roundedProduct(double a, double b) {
    double product = a * b;
    double whole = Math.rint(product);
    if (Math.abs(product - whole) != 0.5) {
      return (long) whole;
    }
    double lost = Math.fma(a, b, -product);
    return (long) (lost == 0 ? whole : product + Math.copySign(0.5, lost));
  }

  /** Sets a number without the zeros at the end of its fraction. */
  private static void setTrimmed(NumericVector target, int row, long allDigits, int fullScale) {
    long mantissa = allDigits;
    int scale = fullScale;
    for (; scale >= 4 && mantissa % 10_000 == 0; scale -= 4) {
      mantissa /= 10_000;
    }
    for (; scale > 0 && mantissa % 10 == 0; scale--) {
      mantissa /= 10;
    }
    target.setSmall(row, mantissa, scale);
  }

  /** The order of the values at two rows of numeric vectors. */
  public static int compare(Vector left, int rowA, Vector right, int rowB) {
    var a = (NumericVector) left;
    var b = (NumericVector) right;
    if (!a.isBig(rowA) && !b.isBig(rowB)) {
      int scale = Math.max(a.scales()[rowA], b.scales()[rowB]);
      long x = shifted(a.mantissas()[rowA], scale - a.scales()[rowA]);
      long y = shifted(b.mantissas()[rowB], scale - b.scales()[rowB]);
      if (x != TOO_LARGE && y != TOO_LARGE) {
        return Comparison.order(x, y);
      }
    }
    return WideNumerics.compare(a, rowA, b, rowB);
  }

  /** A numeric as the nearest double. */
  public static ScalarKernel toDouble() {
    return (_, arguments, selection, count, result) -> {
      var values = (NumericVector) arguments[0];
      double[] target = ((DoubleVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] =
            values.isBig(row)
                ? Numerics.toDouble(values.getNumeric(row))
                : toDouble(values.mantissas()[row], values.scales()[row]);
      }
    };
  }

  /** The double nearest to {@code mantissa × 10^-scale}. */
  public static double toDouble(long mantissa, int scale) {
    return scale <= UNDERFLOW_SCALE
        ? NearestDouble.of(mantissa, scale)
        : Numerics.toDouble(Numeric.of(BigDecimal.valueOf(mantissa, scale)));
  }

  /** {@code -a}, or {@code abs(a)}. */
  public static ScalarKernel negation(boolean isAbsolute) {
    return (_, arguments, selection, count, result) -> {
      var values = (NumericVector) arguments[0];
      var target = (NumericVector) result;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        long mantissa = values.mantissas()[row];
        WideDecimal wide = values.wide(row);
        if (wide != null) {
          target.setWide(
              row, !isAbsolute && !wide.isNegative(), wide.high(), wide.low(), wide.scale());
        } else if (values.isBig(row) || mantissa == Long.MIN_VALUE) {
          Numeric value = values.getNumeric(row);
          target.setNumeric(
              row,
              isAbsolute && value.compareTo(Numeric.ZERO) >= 0 ? value : Numerics.negate(value));
        } else {
          target.setSmall(row, isAbsolute ? Math.abs(mantissa) : -mantissa, values.scales()[row]);
        }
      }
    };
  }
}
