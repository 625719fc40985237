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
   * @return its digits as an integer below 10^17, filled with zeros to {@link #decimalsOf}
   */
  static long of(double magnitude) {
    long bits = Double.doubleToRawLongBits(magnitude);
    long mantissa = (bits & (HIDDEN_BIT - 1)) | HIDDEN_BIT;
    int exponent = (int) (bits >>> FRACTION_BITS) - EXPONENT_BIAS;
    int decimals = decimalsOf(magnitude);
    // In parts of 2^-shift units, the value is mantissa × gap, and doubles are one gap apart.
    // The gap below a power of two is smaller, but such a value is a multiple of ten itself.
    int shift = -exponent - decimals;
    long gap = POWERS_OF_FIVE[decimals];
    long low = mantissa * gap;
    long below = Math.multiplyHigh(mantissa, gap) << (Long.SIZE - shift) | low >>> shift;
    return chosen(below, low, gap, shift);
  }

  /**
   * The candidate near a value, of which {@code below} are whole units and {@code low} the parts.
   */
  private static long chosen(long below, long low, long gap, int shift) {
    long tens = Math.multiplyHigh(below, TENTH);
    // A gap is odd, so no candidate lies in the middle between two doubles. The choices are as
    // good as random, so they are made with signs and not with branches.
    long aboveTens = low - ((10 * tens) << shift);
    long isShortBelow = (2 * aboveTens - gap) >>> 63;
    long isShortAbove = ((20L << shift) - 2 * aboveTens - gap) >>> 63;
    long isShort = isShortBelow | isShortAbove;
    // A value in the middle between two units goes to the even one.
    long nearest = 10 * tens + ((aboveTens + (1L << (shift - 1)) - 1 + (below & 1)) >>> shift);
    return nearest ^ ((nearest ^ 10 * (tens + isShortAbove)) & -isShort);
  }

  /** How many decimals the digits of a fraction have: 1 to 16, and below one half up to 20. */
  static int decimalsOf(double magnitude) {
    int exponent = (int) (Double.doubleToRawLongBits(magnitude) >>> FRACTION_BITS) - EXPONENT_BIAS;
    // 1262611 / 2^22 is the logarithm of 2.
    return -((exponent * 1262611) >> 22);
  }
}
