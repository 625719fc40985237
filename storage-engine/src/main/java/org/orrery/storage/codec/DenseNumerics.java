package org.orrery.storage.codec;

import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.NumericVector;
import org.orrery.data.WideDecimal;

/**
 * Numerics of different scales, or of up to 127 bits, as streams of integers. Where one power of
 * ten makes longs of all values, these are stored: 100.1 is then next to 100.09, and the zeros of a
 * {@code numeric(38, 18)} take no room. Not thread-safe.
 */
final class DenseNumerics {
  /** First bytes of a body; no {@link IntegerCodec} has these numbers. */
  static final int ALIGNED = 16;

  static final int WIDE = 17;

  /** The most zeros that a value gains or loses: a long holds 5^27. */
  private static final int ZEROS_MAX = 27;

  private static final long NO_DIGITS = -1;
  private static final long[] FIVES = powers(5);

  /** Multiplying by one of these divides a multiple by the power of five, modulo 2^64. */
  private static final long[] FIFTHS = powers(0xCCCC_CCCC_CCCC_CCCDL);

  /** The upper half of each magnitude, with all bits inverted for a negative number. */
  private final long[] highs = new long[BlockLimits.BLOCK_ROWS_MAX];

  private final long[] lows = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final long[] scales = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final long[] aligned = new long[BlockLimits.BLOCK_ROWS_MAX];

  private static long[] powers(long base) {
    return LongStream.iterate(1, power -> power * base).limit(ZEROS_MAX + 1L).toArray();
  }

  /** Appends the body of a block; null if a value does not fit, and nothing was appended. */
  @Nullable IntegerCodec encode(
      NumericVector vector,
      int from,
      int rows,
      long @Nullable [] nulls,
      RepeatedIntegers integers,
      EncodeBuffer target) {
    for (int i = 0; i < rows; i++) {
      if (!NullMask.isNull(nulls, i) && !take(vector, from + i, i)) {
        return null;
      }
    }
    NullMask.fill(nulls, highs, rows);
    NullMask.fill(nulls, lows, rows);
    NullMask.fill(nulls, scales, rows);
    int exponent = leastExponent(rows);
    boolean isAligned = align(rows, exponent);
    if (!isAligned && vector.big() == null) {
      return null;
    }
    target.putByte(isAligned ? ALIGNED : WIDE);
    integers.encode(scales, rows, target);
    if (isAligned) {
      target.putZigZag(exponent);
    } else {
      integers.encode(highs, rows, target);
    }
    return integers.encode(isAligned ? aligned : lows, rows, target);
  }

  private boolean take(NumericVector vector, int row, int at) {
    if (!vector.isBig(row)) {
      highs[at] = vector.mantissas()[row] >> (Long.SIZE - 1);
      lows[at] = Math.abs(vector.mantissas()[row]);
      scales[at] = vector.scales()[row];
      return true;
    }
    WideDecimal wide = WideDecimal.of(vector.getNumeric(row));
    if (wide != null) {
      highs[at] = wide.isNegative() ? ~wide.high() : wide.high();
      lows[at] = wide.low();
      scales[at] = wide.scale();
    }
    return wide != null;
  }

  /** The fewest decimals that all values need, if longs hold them at all. */
  private int leastExponent(int rows) {
    int exponent = (int) Extent.of(scales, 0, rows).max() - ZEROS_MAX;
    for (int i = 0; i < rows; i++) {
      while (exponent < scales[i] && digits(i, exponent) == NO_DIGITS) {
        exponent++;
      }
    }
    return exponent;
  }

  private boolean align(int rows, int exponent) {
    for (int i = 0; i < rows; i++) {
      long digits = digits(i, exponent);
      if (digits == NO_DIGITS) {
        return false;
      }
      aligned[i] = highs[i] < 0 ? -digits : digits;
    }
    return true;
  }

  /**
   * A row's magnitude times {@code 10^exponent}; {@link #NO_DIGITS} unless a long holds that
   * exactly.
   */
  private long digits(int row, int exponent) {
    long high = highs[row] < 0 ? ~highs[row] : highs[row];
    long low = lows[row];
    int zeros = (int) scales[row] - exponent;
    if (zeros > 0) {
      long digits = ((high << -zeros) | (low >>> zeros)) * FIFTHS[zeros];
      return digits >= 0 && lowOf(digits, zeros) == low && highOf(digits, zeros) == high
          ? digits
          : NO_DIGITS;
    }
    boolean fits = high == 0 && low >= 0 && -zeros <= ZEROS_MAX && highOf(low, -zeros) == 0;
    return fits ? Math.max(NO_DIGITS, lowOf(low, -zeros)) : NO_DIGITS;
  }

  /** The lower half of {@code digits × 10^zeros}. */
  private static long lowOf(long digits, int zeros) {
    return (digits * FIVES[zeros]) << zeros;
  }

  /** The upper half of {@code digits × 10^zeros}; negative if that has more than 127 bits. */
  private static long highOf(long digits, int zeros) {
    long upper = Math.multiplyHigh(digits, FIVES[zeros]);
    return Long.numberOfLeadingZeros(upper) <= zeros
        ? -1
        : (upper << zeros) | (((digits * FIVES[zeros]) >>> 1) >>> ~zeros);
  }

  /** Reads what {@link #encode} wrote behind its first byte. */
  static void decode(
      int form,
      DecodeCursor cursor,
      IntegerDecoder integers,
      int rows,
      long[] highs,
      NumericVector target) {
    int[] scales = target.scales();
    long[] mantissas = target.mantissas();
    integers.open(cursor, rows);
    integers.decode(scales, 0);
    long exponent = form == ALIGNED ? cursor.getZigZag() : 0;
    if (form == WIDE) {
      integers.open(cursor, rows);
      integers.decode(highs, 0);
    }
    integers.open(cursor, rows);
    integers.decode(mantissas, 0);
    for (int i = 0; i < rows; i++) {
      Corruption.check(scales[i] >= 0, "numeric scale");
      if (form == WIDE) {
        target.setWide(
            i, highs[i] < 0, highs[i] < 0 ? ~highs[i] : highs[i], mantissas[i], scales[i]);
      } else {
        restore(target, i, scales[i] - exponent);
      }
    }
  }

  /** Gives a row's aligned digits so many more zeros, or takes them away. */
  private static void restore(NumericVector target, int row, long moreZeros) {
    Corruption.check(moreZeros >= -ZEROS_MAX && moreZeros <= ZEROS_MAX, "numeric exponent");
    int zeros = (int) moreZeros;
    long digits = target.mantissas()[row];
    if (zeros <= 0) {
      target.mantissas()[row] = (digits >> -zeros) * FIFTHS[-zeros];
      return;
    }
    long high = highOf(Math.abs(digits), zeros);
    Corruption.check(high >= 0, "numeric digits");
    target.setWide(row, digits < 0, high, lowOf(Math.abs(digits), zeros), target.scales()[row]);
  }
}
