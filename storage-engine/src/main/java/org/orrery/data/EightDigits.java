package org.orrery.data;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Writes decimal digits eight at a time. A write may spoil the eight bytes behind its end. */
public final class EightDigits {

  /** The least number of more than eight digits. */
  public static final long LIMIT = 100_000_000;

  private static final long ZEROS = 0x3030_3030_3030_3030L;

  private static final VarHandle EIGHT_BYTES =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private EightDigits() {}

  /**
   * The digits of a number below {@link #LIMIT}, the first in the lowest byte. Each step divides
   * all parts of the long at once, by multiplying: into two of four digits, four of two, eight of
   * one.
   */
  public static long of(long value) {
    long upper = (value * 109_951_163) >>> 40;
    long fours = upper | (value - 10_000 * upper) << 32;
    long hundreds = ((fours * 10_486) >>> 20) & 0x7F_0000_007FL;
    long twos = hundreds | (fours - 100 * hundreds) << 16;
    long tens = ((twos * 103) >>> 10) & 0x000F_000F_000F_000FL;
    return tens | (twos - 10 * tens) << 8;
  }

  /** Writes the last {@code count} of eight digits, one at least; returns their end. */
  public static int write(long digits, int count, byte[] target, int at) {
    EIGHT_BYTES.set(target, at, (digits + ZEROS) >>> (Byte.SIZE * (Long.BYTES - count)));
    return at + count;
  }

  /** Writes a number from 0 to below the square of {@link #LIMIT}; returns its end. */
  public static int writeWhole(long value, byte[] target, int at) {
    if (value < 100) {
      // Without a branch for the number of digits, which nobody could predict.
      int tens = ((int) value * 103) >>> 10;
      int second = at + (-tens >>> 31);
      target[at] = (byte) ('0' + tens);
      target[second] = (byte) ('0' + (int) value - 10 * tens);
      return second + 1;
    }
    if (value < LIMIT) {
      return writeWithoutZeros(of(value), target, at);
    }
    long upper = value / LIMIT;
    return write(
        of(value - upper * LIMIT), Long.BYTES, target, writeWithoutZeros(of(upper), target, at));
  }

  private static int writeWithoutZeros(long digits, byte[] target, int at) {
    return write(digits, Long.BYTES - Long.numberOfTrailingZeros(digits) / Byte.SIZE, target, at);
  }

  /** Writes sixteen decimals; returns the end of the last that is not 0. */
  public static int writeDecimals(long value, byte[] target, int at) {
    long upper = value / LIMIT;
    long first = of(upper);
    long second = of(value - upper * LIMIT);
    int end = write(second, Long.BYTES, target, write(first, Long.BYTES, target, at));
    int zeros = Long.numberOfLeadingZeros(second) >>> 3;
    return end - zeros - ((Long.numberOfLeadingZeros(first) >>> 3) & -(zeros >>> 3));
  }
}
