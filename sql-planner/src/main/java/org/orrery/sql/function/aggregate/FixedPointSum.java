package org.orrery.sql.function.aggregate;

import java.math.BigInteger;
import java.nio.ByteBuffer;

/**
 * The exact sum of any finite doubles, as a whole multiple of the least double. Only the range of
 * digits that values have touched takes memory: at most 70 longs.
 *
 * @see <a href="https://arxiv.org/abs/1505.05571">Neal, Fast exact summation using small and large
 *     superaccumulators</a>
 */
final class FixedPointSum {
  /** The least double is 2 to the minus this. */
  static final int FRACTION_BITS = 1074;

  private static final int STORED_BITS = 52;
  private static final int DIGIT_BITS = 32;
  private static final long DIGIT_MASK = (1L << DIGIT_BITS) - 1;

  /** A digit has a sign, and carries only from this size on. So two digits add up within a long. */
  private static final long CARRY_MIN = 1L << 61;

  /** More than a double has, so that the bits below only decide between two neighbours. */
  private static final int LEADING_BITS = 60;

  /** {@code digits[i]} counts in units of {@code 2^(32 × (first + i))} least doubles. */
  private long[] digits = new long[0];

  private int first;

  void add(double value) {
    long bits = Double.doubleToRawLongBits(Math.abs(value));
    // Subnormal numbers have the unit of the least normal ones, and no leading one.
    int shift = Math.max(0, (int) (bits >>> STORED_BITS) - 1);
    long mantissa = bits - ((long) shift << STORED_BITS);
    long signed = value < 0 ? -mantissa : mantissa;
    int place = shift / DIGIT_BITS;
    int offset = shift % DIGIT_BITS;
    addDigit(place, (signed << offset) & DIGIT_MASK);
    addDigit(place + 1, signed >> (DIGIT_BITS - offset));
  }

  void add(FixedPointSum other) {
    for (int i = 0; i < other.digits.length; i++) {
      addDigit(other.first + i, other.digits[i]);
    }
  }

  /** Adds a number of least doubles. */
  void add(BigInteger units) {
    BigInteger magnitude = units.abs();
    for (int place = 0; place * DIGIT_BITS < magnitude.bitLength(); place++) {
      long digit = magnitude.shiftRight(place * DIGIT_BITS).longValue() & DIGIT_MASK;
      addDigit(place, units.signum() * digit);
    }
  }

  private void addDigit(int place, long amount) {
    if (amount == 0) {
      return;
    }
    if (place < first || place >= first + digits.length) {
      reach(place);
    }
    long digit = digits[place - first] + amount;
    if (Math.abs(digit) < CARRY_MIN) {
      digits[place - first] = digit;
    } else {
      digits[place - first] = digit & DIGIT_MASK;
      addDigit(place + 1, digit >> DIGIT_BITS);
    }
  }

  private void reach(int place) {
    if (digits.length == 0) {
      first = place;
    }
    int start = Math.min(first, place);
    var wider = new long[Math.max(first + digits.length, place + 1) - start];
    System.arraycopy(digits, 0, wider, first - start, digits.length);
    digits = wider;
    first = start;
  }

  /** The sum as a number of least doubles. */
  BigInteger units() {
    return unitsOfFirstDigit().shiftLeft(first * DIGIT_BITS);
  }

  private BigInteger unitsOfFirstDigit() {
    BigInteger sum = BigInteger.ZERO;
    for (int i = digits.length - 1; i >= 0; i--) {
      sum = sum.shiftLeft(DIGIT_BITS).add(BigInteger.valueOf(digits[i]));
    }
    return sum;
  }

  /** The nearest double. */
  double rounded() {
    BigInteger sum = unitsOfFirstDigit();
    BigInteger magnitude = sum.abs();
    int dropped = Math.max(0, magnitude.bitLength() - LEADING_BITS);
    boolean hasRest = dropped > 0 && magnitude.getLowestSetBit() < dropped;
    long leading = magnitude.shiftRight(dropped).longValueExact() | (hasRest ? 1 : 0);
    return Math.scalb(
        (double) (sum.signum() * leading), dropped + first * DIGIT_BITS - FRACTION_BITS);
  }

  byte[] state() {
    ByteBuffer state = ByteBuffer.allocate((1 + digits.length) * Long.BYTES);
    state.putInt(first).putInt(digits.length).asLongBuffer().put(digits);
    return state.array();
  }

  /** Adds the sum that has written a {@link #state}. */
  void addState(ByteBuffer state) {
    int start = state.getInt();
    int count = state.getInt();
    for (int i = 0; i < count; i++) {
      addDigit(start + i, state.getLong());
    }
  }

  /** The sum, wrong by at most {@link #doubt}. */
  double estimate() {
    double sum = 0;
    for (int i = 0; i < digits.length; i++) {
      sum += term(i);
    }
    return sum;
  }

  /** Bounds the error of {@link #estimate}, which rounds twice for each digit. */
  double doubt() {
    double magnitude = 0;
    for (int i = 0; i < digits.length; i++) {
      magnitude += Math.abs(term(i));
    }
    return 0x1p-45 * magnitude;
  }

  private double term(int index) {
    return Math.scalb((double) digits[index], (first + index) * DIGIT_BITS - FRACTION_BITS);
  }

  long retainedBytes() {
    return 40 + 8L * digits.length;
  }
}
