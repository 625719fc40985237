package org.orrery.data.number;

import java.util.stream.LongStream;

/**
 * The decimal of fewest digits that reads back as a given double, and of several the one closest to
 * it, for fractions of ordinary size, which results of divisions are. Allocates nothing.
 *
 * <p>As in Schubfach, the value is scaled so that doubles are 1 to 10 units apart. Then at most one
 * multiple of ten reads back as the value; else the nearest whole number is the answer. For these
 * sizes the scaled value is exactly a product of two longs.
 *
 * @see <a href="https://drive.google.com/file/d/1IEeATSVnEE6TkrHlCYNY2GjaraBjOT4f">Giulietti, The
 *     Schubfach way to render doubles</a>
 */
final class ShortestDecimal {

  /** The least value taken. */
  static final double MIN = 1e-4;

  /** Bits of a result that are the number of decimals. */
  static final int DECIMALS_BITS = 6;

  private static final int FRACTION_BITS = 52;
  private static final int EXPONENT_BIAS = 1075;
  private static final long HIDDEN_BIT = 1L << FRACTION_BITS;

  /** 2^64 / 10, rounded up: the upper half of a product with it is a tenth, below 2^62. */
  private static final long TENTH = 0x1999_9999_9999_999AL;

  /** Values from {@link #MIN} on have at most so many decimals. */
  private static final int DECIMALS_MAX = 20;

  private static final long[] POWERS_OF_FIVE =
      LongStream.iterate(1, power -> 5 * power).limit(DECIMALS_MAX + 1).toArray();

  private ShortestDecimal() {}

  /**
   * Finds the decimal of a fraction.
   *
   * @param magnitude at least {@link #MIN} and below 2^50, no whole number
   * @return its digits as an integer, no zero at the end, above {@link #DECIMALS_BITS} bits that
   *     say how many of them are decimals
   */
  static long of(double magnitude) {
    long bits = Double.doubleToRawLongBits(magnitude);
    long mantissa = (bits & (HIDDEN_BIT - 1)) | HIDDEN_BIT;
    int exponent = (int) (bits >>> FRACTION_BITS) - EXPONENT_BIAS;
    // 1262611 / 2^22 is the logarithm of 2.
    int decimals = -((exponent * 1262611) >> 22);
    // In parts of 2^-shift units, the value is mantissa × gap, and doubles are one gap apart.
    // The gap below a power of two is smaller, but such a value is a multiple of ten itself.
    int shift = -exponent - decimals;
    long gap = POWERS_OF_FIVE[decimals];
    long low = mantissa * gap;
    long below = Math.multiplyHigh(mantissa, gap) << (Long.SIZE - shift) | low >>> shift;
    long tens = Math.multiplyHigh(below, TENTH);
    // A gap is odd, so no candidate lies in the middle between two doubles. The choices are as
    // good as random, so they are made with signs and not with branches.
    long aboveTens = low - ((10 * tens) << shift);
    long isShortBelow = (2 * aboveTens - gap) >>> 63;
    long isShortAbove = ((20L << shift) - 2 * aboveTens - gap) >>> 63;
    long isShort = isShortBelow | isShortAbove;
    // A value in the middle between two units goes to the even one.
    long nearest = 10 * tens + ((aboveTens + (1L << (shift - 1)) - 1 + (below & 1)) >>> shift);
    long digits = nearest ^ ((nearest ^ (tens + isShortAbove)) & -isShort);
    return stripped(digits, decimals - (int) isShort);
  }

  /** Without zeros at the end. The divisors are constants, which the JVM multiplies by. */
  private static long stripped(long digits, int decimals) {
    long rest = digits;
    int left = decimals;
    if (rest % 10 == 0) {
      for (; rest % 10_000 == 0; left -= 4) {
        rest /= 10_000;
      }
      for (; rest % 10 == 0; left--) {
        rest /= 10;
      }
    }
    return rest << DECIMALS_BITS | left;
  }
}
