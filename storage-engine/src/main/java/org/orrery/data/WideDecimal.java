package org.orrery.data;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A decimal whose digits need two longs. PostgreSQL gives a quotient or an average 16 to 20 digits,
 * so many of them just miss one long. So do most values of a {@code numeric(38, 18)}.
 *
 * @param high the upper half of the magnitude, not negative
 * @param low its lower half, unsigned
 * @param scale how many digits follow the point, from 0
 */
public record WideDecimal(boolean isNegative, long high, long low, int scale) {
  /** Any number of so many digits fits. */
  public static final int DIGITS_MAX = 38;

  /** The digits that {@link #lastDigits} gives and {@link #withoutLastDigits} drops. */
  public static final int STEP_DIGITS = 9;

  private static final long STEP = 1_000_000_000;
  private static final long HALF_MASK = 0xffff_ffffL;
  private static final int LONG_DIGITS = 18;
  private static final long[] POWERS =
      LongStream.iterate(1, power -> power * 10).limit(LONG_DIGITS + 1L).toArray();

  /** The number {@code mantissa × 10^-scale}, for arithmetic with wider ones. */
  public static WideDecimal of(long mantissa, int scale) {
    return new WideDecimal(mantissa < 0, 0, Math.abs(mantissa), scale);
  }

  /** A number from the halves of its mantissa in two's complement, which is above -2^127. */
  public static WideDecimal ofSigned(long high, long low, int scale) {
    return high < 0
        ? new WideDecimal(true, low == 0 ? -high : ~high, -low, scale)
        : new WideDecimal(false, high, low, scale);
  }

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

  /** The bits of the magnitude, 64 at least. */
  public int bits() {
    return 2 * Long.SIZE - Long.numberOfLeadingZeros(high);
  }

  /** The digits with their sign, within three roundings. */
  public double roughDigits() {
    double magnitude = (double) high * 0x1p64 + (double) (low >>> 1) * 2;
    return isNegative ? -magnitude : magnitude;
  }

  /** The upper half of the mantissa in two's complement. */
  public long signedHigh() {
    return !isNegative ? high : low == 0 ? -high : ~high;
  }

  /** The lower half of the mantissa in two's complement; all of it if it {@link #fitsLong}. */
  public long signedLow() {
    return isNegative ? -low : low;
  }

  /** Whether the magnitude has at most 63 bits. */
  public boolean fitsLong() {
    return high == 0 && low >= 0;
  }

  /** Whether the bits alone show that there are at most so many digits. */
  public boolean isSurelyWithin(int digits) {
    // A digit has a little more than 3.32 bits.
    return 100L * bits() <= 332L * digits;
  }

  /** The same number with a scale that is no smaller; null if that may not fit. */
  public @Nullable WideDecimal withScale(int wider) {
    long upper = high;
    long lower = low;
    for (int left = wider - scale; left > 0; left -= LONG_DIGITS) {
      long factor = POWERS[Math.min(left, LONG_DIGITS)];
      if (Long.numberOfLeadingZeros(upper) + Long.numberOfLeadingZeros(factor) <= Long.SIZE) {
        return null;
      }
      upper = upper * factor + Math.unsignedMultiplyHigh(lower, factor);
      lower *= factor;
    }
    return wider == scale ? this : new WideDecimal(isNegative, upper, lower, wider);
  }

  /** The number with the other sign. */
  public WideDecimal negated() {
    return new WideDecimal(!isNegative, high, low, scale);
  }

  /** The sum, with the greater scale; null if it may not fit. */
  public @Nullable WideDecimal plus(WideDecimal other) {
    WideDecimal a = withScale(Math.max(scale, other.scale));
    WideDecimal b = other.withScale(Math.max(scale, other.scale));
    if (a == null || b == null || Long.numberOfLeadingZeros(a.high | b.high) < 2) {
      return null;
    }
    long lower = a.signedLow() + b.signedLow();
    long carry = Long.compareUnsigned(lower, a.signedLow()) < 0 ? 1 : 0;
    return ofSigned(a.signedHigh() + b.signedHigh() + carry, lower, a.scale);
  }

  /** The order of two numbers: -1, 0 or 1. */
  public static int compare(WideDecimal left, WideDecimal right) {
    WideDecimal a = left.withScale(Math.max(left.scale, right.scale));
    WideDecimal b = right.withScale(Math.max(left.scale, right.scale));
    if (a == null || b == null) {
      return left.toBigDecimal().compareTo(right.toBigDecimal());
    }
    int order = Long.compare(a.signedHigh(), b.signedHigh());
    return order != 0 ? order : Long.compareUnsigned(a.signedLow(), b.signedLow());
  }

  /** The magnitude's last {@link #STEP_DIGITS} digits. */
  public long lastDigits() {
    long middle = ((high % STEP) << Integer.SIZE) | (low >>> Integer.SIZE);
    return (((middle % STEP) << Integer.SIZE) | (low & HALF_MASK)) % STEP;
  }

  /** The digits before {@link #lastDigits}. The scale falls by as many, also below 0. */
  public WideDecimal withoutLastDigits() {
    long middle = ((high % STEP) << Integer.SIZE) | (low >>> Integer.SIZE);
    long lower = ((middle % STEP) << Integer.SIZE) | (low & HALF_MASK);
    return new WideDecimal(
        isNegative,
        high / STEP,
        ((middle / STEP) << Integer.SIZE) | (lower / STEP),
        scale - STEP_DIGITS);
  }

  /** An equal number that often {@link #fitsLong}, if a type has padded its fraction with zeros. */
  public WideDecimal shortened() {
    WideDecimal rest = this;
    while (!rest.fitsLong() && rest.scale >= STEP_DIGITS && rest.lastDigits() == 0) {
      rest = rest.withoutLastDigits();
    }
    return rest;
  }

  /** The same number. */
  public BigDecimal toBigDecimal() {
    byte[] magnitude = ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array();
    return new BigDecimal(new BigInteger(isNegative ? -1 : 1, magnitude), scale);
  }
}
