package org.orrery.storage.codec;

/**
 * Doubles that are no short decimals as two streams of integers: sign, exponent and the upper bits
 * of the mantissa, which change little from row to row, and the lower bits, which are noise, or
 * zero when the values were of single precision. Not thread-safe.
 *
 * @see <a href="https://dl.acm.org/doi/10.1145/3626717">Afroozeh et al., ALP</a>, §3.4, whose
 *     dictionary of upper bits is a stream of integers here
 */
final class DoubleSplit {

  /** Where to cut at most: sign and exponent alone. */
  private static final int BITS_MAX = 52;

  private final long[] part = new long[BlockLimits.BLOCK_ROWS_MAX];

  /** Appends {@code bits[0..count)}, the doubles' raw bits, in parts that ints hold. */
  void encode(long[] bits, int count, IntegerEncoder integers, EncodeBuffer target) {
    long all = 0;
    for (int i = 0; i < count; i++) {
      all |= bits[i];
    }
    int zeros = Math.min(BITS_MAX, Long.numberOfTrailingZeros(all));
    int lower = zeros >= GridDoubles.SINGLE_ZEROS ? zeros : Integer.SIZE;
    target.putByte(lower);
    integers.encode(upper(bits, count, lower), count, target);
    integers.encode(lower(bits, count, lower), count, target);
  }

  /**
   * The same for values of both signs or of many sizes, whose few exponents may get a dictionary.
   */
  void encodeDensely(long[] bits, int count, RepeatedIntegers integers, EncodeBuffer target) {
    target.putByte(BITS_MAX);
    integers.encode(upper(bits, count, BITS_MAX), count, target);
    integers.encode(lower(bits, count, BITS_MAX), count, target);
  }

  private long[] upper(long[] bits, int count, int lower) {
    for (int i = 0; i < count; i++) {
      part[i] = bits[i] >>> lower;
    }
    return part;
  }

  private long[] lower(long[] bits, int count, int lower) {
    for (int i = 0; i < count; i++) {
      part[i] = bits[i] & ((1L << lower) - 1);
    }
    return part;
  }

  /** Reads what {@link #encode} wrote. */
  static void decode(
      DecodeCursor cursor,
      IntegerDecoder integers,
      int count,
      long[] scratch,
      long[] upper,
      double[] target) {
    int lower = cursor.getByte();
    Corruption.check(lower > 0 && lower <= BITS_MAX, "place of a split");
    integers.open(cursor, count);
    integers.decode(upper, 0);
    integers.open(cursor, count);
    integers.decode(scratch, 0);
    for (int i = 0; i < count; i++) {
      target[i] = Double.longBitsToDouble(upper[i] << lower | scratch[i]);
    }
  }
}
