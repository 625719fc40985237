package org.orrery.data.number;

import java.math.BigDecimal;
import java.math.BigInteger;
import org.orrery.data.WideDecimal;

/**
 * The double nearest to a decimal. Quotients, averages and the texts of measured values have 16 to
 * 34 digits, for which {@link BigDecimal#doubleValue} divides long integers; here two doubles hold
 * the digits.
 */
public final class NearestDouble {

  private static final int DOUBLE_BITS = 53;

  /** The last power of ten that is a double. */
  private static final int SCALE_MAX = 22;

  /** Far more than the error of the correction, in units of the quotient's last place. */
  private static final double MARGIN = 0x1p-20;

  private NearestDouble() {}

  /** The double nearest to {@code mantissa × 10^-scale}, for a scale from 0. */
  public static double of(long mantissa, int scale) {
    // Where both operands are exact doubles, the division rounds once.
    return scale <= SCALE_MAX && mantissa < 1L << DOUBLE_BITS && mantissa > -1L << DOUBLE_BITS
        ? (double) mantissa / FloatText.power(scale)
        : ofInexact(mantissa, scale);
  }

  private static double ofInexact(long mantissa, int scale) {
    long low = mantissa & ((1L << (Long.SIZE - DOUBLE_BITS)) - 1);
    double nearest =
        scale > SCALE_MAX ? Double.NaN : ofSum((double) (mantissa - low), (double) low, scale);
    return Double.isNaN(nearest) ? BigDecimal.valueOf(mantissa, scale).doubleValue() : nearest;
  }

  /** The nearest double; an infinity or zero for a number outside their range. */
  public static double of(BigDecimal value) {
    BigInteger digits = value.unscaledValue();
    int shift = digits.bitLength() - DOUBLE_BITS;
    if (shift <= 0 || shift >= Long.SIZE - 1 || value.scale() < 0 || value.scale() > SCALE_MAX) {
      return value.doubleValue();
    }
    double high = (double) digits.shiftRight(shift).longValue() * (double) (1L << shift);
    double low = (double) (digits.longValue() & ((1L << shift) - 1));
    double nearest = ofSum(high, low, value.scale());
    return Double.isNaN(nearest) ? value.doubleValue() : nearest;
  }

  /** The nearest double; zero for a number that is too small. */
  public static double of(WideDecimal value) {
    int shift = value.bits() - DOUBLE_BITS;
    double nearest = Double.NaN;
    if (shift < Long.SIZE - 1 && value.scale() <= SCALE_MAX) {
      long leading = value.high() << (Long.SIZE - shift) | value.low() >>> shift;
      nearest =
          ofSum(
              (double) leading * (double) (1L << shift),
              (double) (value.low() & ((1L << shift) - 1)),
              value.scale());
    }
    if (Double.isNaN(nearest)) {
      WideDecimal shortened = value.shortened();
      return shortened.fitsLong()
          ? of(shortened.signedLow(), shortened.scale())
          : value.toBigDecimal().doubleValue();
    }
    return value.isNegative() ? -nearest : nearest;
  }

  /** NaN when the value lies too near to the middle between two doubles. */
  private static double ofSum(double high, double low, int scale) {
    double power = FloatText.power(scale);
    double quotient = high / power;
    // The remainder of a division is a double, so fma gives it exactly.
    double correction = (Math.fma(-quotient, power, high) + low) / power;
    double margin = MARGIN * Math.ulp(quotient);
    double nearest = quotient + (correction - margin);
    return nearest == quotient + (correction + margin) ? nearest : Double.NaN;
  }
}
