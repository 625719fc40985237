package org.orrery.sql.function.aggregate;

/**
 * A product of up to six doubles with all its digits, for an {@link ExactSum}. It is used again for
 * each term, so adding allocates nothing. One thread.
 */
public final class ExactProduct {
  private static final int FACTORS_MAX = 6;
  private static final int LIMB_BITS = 60;
  private static final long LIMB_MASK = (1L << LIMB_BITS) - 1;
  private static final int STORED_BITS = 52;

  /** The magnitude in units of {@code 2^exponent}, the lowest limb first. */
  private final long[] limbs = new long[FACTORS_MAX];

  private int count;
  private int exponent;
  private boolean isNegative;
  private boolean isFinite;

  /** Begins another product, as 1. */
  public ExactProduct one() {
    limbs[0] = 1;
    count = 1;
    exponent = 0;
    isNegative = false;
    isFinite = true;
    return this;
  }

  public ExactProduct times(double factor) {
    isFinite &= Double.isFinite(factor);
    isNegative ^= factor < 0;
    long bits = Double.doubleToRawLongBits(Math.abs(factor));
    int shift = Math.max(0, (int) (bits >>> STORED_BITS) - 1);
    long mantissa = bits - ((long) shift << STORED_BITS);
    // Without the zeros at their ends, powers of whole numbers and of floats have few limbs.
    int zeros = Long.numberOfTrailingZeros(mantissa) % Long.SIZE;
    mantissa >>>= zeros;
    exponent += shift + zeros - FixedPointSum.FRACTION_BITS;
    long carry = 0;
    for (int i = 0; i < count; i++) {
      long low = limbs[i] * mantissa;
      long high = Math.multiplyHigh(limbs[i], mantissa);
      long limb = (low & LIMB_MASK) + carry;
      limbs[i] = limb & LIMB_MASK;
      carry = ((high << (Long.SIZE - LIMB_BITS)) | (low >>> LIMB_BITS)) + (limb >>> LIMB_BITS);
    }
    if (carry != 0) {
      limbs[count++] = carry;
    }
    return this;
  }

  boolean isFinite() {
    return isFinite;
  }

  void addTo(FixedPointSum sum) {
    int shift = exponent + FixedPointSum.FRACTION_BITS;
    for (int i = 0; i < count; i++) {
      sum.add(isNegative ? -limbs[i] : limbs[i], shift + i * LIMB_BITS);
    }
  }
}
