package org.orrery.sql.function.kernel;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.stream.DoubleStream;

/**
 * The double nearest to a decimal. Quotients and averages have 17 to 34 digits, for which {@link
 * BigDecimal#doubleValue} divides long integers; here two doubles hold the digits.
 */
final class NearestDouble {

  private static final int DOUBLE_BITS = 53;

  /** The powers of ten that are doubles. */
  private static final double[] POWERS = DoubleStream.iterate(1, p -> 10 * p).limit(23).toArray();

  /** Far more than the error of the correction, in units of the quotient's last place. */
  private static final double MARGIN = 0x1p-20;

  private NearestDouble() {}

  static double of(BigDecimal value) {
    BigInteger digits = value.unscaledValue();
    int shift = digits.bitLength() - DOUBLE_BITS;
    if (shift <= 0
        || shift >= Long.SIZE - 1
        || value.scale() < 0
        || value.scale() >= POWERS.length) {
      return value.doubleValue();
    }
    double high = (double) digits.shiftRight(shift).longValue() * (double) (1L << shift);
    double low = (double) (digits.longValue() & ((1L << shift) - 1));
    double power = POWERS[value.scale()];
    double quotient = high / power;
    // The remainder of a division is a double, so fma gives it exactly.
    double correction = (Math.fma(-quotient, power, high) + low) / power;
    double margin = MARGIN * Math.ulp(quotient);
    double nearest = quotient + (correction - margin);
    // Otherwise the value lies too near to the middle between two doubles.
    return nearest == quotient + (correction + margin) ? nearest : value.doubleValue();
  }
}
