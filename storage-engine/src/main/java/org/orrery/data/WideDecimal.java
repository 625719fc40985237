package org.orrery.data;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A decimal whose digits need two longs. PostgreSQL gives a quotient or an average 16 to 20 digits,
 * so many of them just miss one long.
 *
 * @param high the upper half of the magnitude, not negative
 * @param low its lower half, unsigned
 * @param scale how many digits follow the point, from 0
 */
public record WideDecimal(boolean isNegative, long high, long low, int scale) {
  /** The digits of a number; null unless it is finite and two longs hold them. */
  public static @Nullable WideDecimal of(Numeric number) {
    if (number.wide() != null || !number.isFinite()) {
      return number.wide();
    }
    BigDecimal value = number.value();
    BigInteger digits = value.unscaledValue().abs();
    return digits.bitLength() >= 2 * Long.SIZE
        ? null
        : new WideDecimal(
            value.signum() < 0,
            digits.shiftRight(Long.SIZE).longValue(),
            digits.longValue(),
            value.scale());
  }

  /** The bits of the magnitude. */
  public int bits() {
    return 2 * Long.SIZE - Long.numberOfLeadingZeros(high);
  }

  /** The digits with their sign, within three roundings. */
  public double roughDigits() {
    double magnitude = (double) high * 0x1p64 + (double) (low >>> 1) * 2;
    return isNegative ? -magnitude : magnitude;
  }

  /** The same number. */
  public BigDecimal toBigDecimal() {
    byte[] magnitude = ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array();
    return new BigDecimal(new BigInteger(isNegative ? -1 : 1, magnitude), scale);
  }
}
