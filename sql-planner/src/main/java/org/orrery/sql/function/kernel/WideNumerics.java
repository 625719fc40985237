package org.orrery.sql.function.kernel;

import java.math.RoundingMode;
import java.util.stream.IntStream;
import org.orrery.data.NumericVector;
import org.orrery.data.PlainOrder;
import org.orrery.data.WideDecimal;
import org.orrery.data.number.NumericText;

/**
 * What kernels try for a row whose digits leave a long, before they go through {@link Numerics}.
 * Quotients are mostly compared, rounded, or multiplied by a small number.
 */
final class WideNumerics {
  /** Several times the relative error of an {@link #estimate}. */
  private static final double DOUBT = 0x1p-48;

  /** The tenths, hundredths and so on, each within a unit of its last place. */
  private static final double[] FRACTIONS =
      IntStream.range(0, 40).mapToDouble(digits -> Math.pow(10, -digits)).toArray();

  private WideNumerics() {}

  /** A row's value with the point moved so many digits to the right; NaN when that is not cheap. */
  private static double estimate(NumericVector values, int row, int moved) {
    WideDecimal wide = values.wide(row);
    long scale = (long) (wide == null ? values.scales()[row] : wide.scale()) - moved;
    if (scale < 0 || scale >= FRACTIONS.length || (wide == null && values.isBig(row))) {
      return Double.NaN;
    }
    return (wide == null ? (double) values.mantissas()[row] : wide.roughDigits())
        * FRACTIONS[(int) scale];
  }

  static int compare(NumericVector a, int rowA, NumericVector b, int rowB) {
    double x = estimate(a, rowA, 0);
    double y = estimate(b, rowB, 0);
    if (Math.abs(x - y) > DOUBT * Math.abs(x)) {
      return x < y ? -1 : 1;
    }
    return PlainOrder.compare(a, rowA, b, rowB);
  }

  /**
   * The mantissa for a smaller scale; {@link SmallNumerics#TOO_LARGE} also where the estimate
   * leaves a doubt.
   */
  static long rounded(NumericVector values, int row, int scale, RoundingMode mode) {
    double value = estimate(values, row, scale);
    double whole = whole(value * (1 - DOUBT), mode);
    return whole == whole(value * (1 + DOUBT), mode) ? (long) whole : SmallNumerics.TOO_LARGE;
  }

  private static double whole(double value, RoundingMode mode) {
    if (mode == RoundingMode.HALF_UP) {
      return Math.rint(value);
    }
    return mode == RoundingMode.CEILING || (mode == RoundingMode.DOWN && value < 0)
        ? Math.ceil(value)
        : Math.floor(value);
  }

  /** Sets a row to {@code a × b}; false unless that fits two longs, and one factor fits one. */
  static boolean multiply(NumericVector a, NumericVector b, int row, NumericVector target) {
    if (b.isBig(row)) {
      return !a.isBig(row) && multiply(b, a, row, target);
    }
    WideDecimal wide = a.wide(row);
    long factor = Math.abs(b.mantissas()[row]);
    int scale = (wide == null ? a.scales()[row] : wide.scale()) + b.scales()[row];
    boolean fits =
        wide == null ? !a.isBig(row) : wide.bits() < Long.SIZE + Long.numberOfLeadingZeros(factor);
    if (!fits || scale > NumericText.SCALE_MAX) {
      return false;
    }
    long low = wide == null ? Math.abs(a.mantissas()[row]) : wide.low();
    long high = (wide == null ? 0 : wide.high() * factor) + Math.unsignedMultiplyHigh(low, factor);
    boolean isNegative = wide == null ? a.mantissas()[row] < 0 : wide.isNegative();
    target.setWide(row, isNegative != (b.mantissas()[row] < 0), high, low * factor, scale);
    return true;
  }

  /** Sets a row to {@code a + b} or {@code a - b}; false unless that fits two longs. */
  static boolean add(
      NumericVector a, NumericVector b, boolean isDifference, int row, NumericVector target) {
    WideDecimal x = a.widened(row);
    WideDecimal y = b.widened(row);
    WideDecimal sum = x == null || y == null ? null : x.plus(isDifference ? y.negated() : y);
    if (sum != null) {
      target.setWide(row, sum);
    }
    return sum != null;
  }
}
