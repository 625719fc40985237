package org.orrery.sql.function.text;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Finds bytes among bytes, eight places at a time. In UTF-8 that finds whole characters only. */
final class ByteSearch {

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long LOW_BITS = 0x0101_0101_0101_0101L;
  private static final long HIGH_BITS = 0x8080_8080_8080_8080L;

  /** Up to this length a loop is faster than a call of the library. */
  private static final int SHORT_BYTES_MAX = 16;

  /** Bytes that false candidates may cost for each byte passed or wanted, in the worst case. */
  private static final int WASTE_FACTOR = 32;

  private ByteSearch() {}

  /** Whether the {@code length} bytes from {@code part[start]} on stand at {@code text[at]}. */
  static boolean isAt(byte[] text, int at, byte[] part, int start, int length) {
    if (length > SHORT_BYTES_MAX) {
      return Arrays.equals(text, at, at + length, part, start, start + length);
    }
    for (int i = 0; i < length; i++) {
      if (text[at + i] != part[start + i]) {
        return false;
      }
    }
    return true;
  }

  /**
   * How often those bytes stand within {@code [from, end)} without overlap; 0 if there are none.
   */
  static int count(byte[] text, int from, int end, byte[] part, int start, int length) {
    int count = 0;
    int at = length == 0 ? -1 : find(text, from, end, part, start, length);
    for (; at >= 0; at = find(text, at + length, end, part, start, length)) {
      count++;
    }
    return count;
  }

  /** Where those bytes first stand within {@code [from, end)} of a text, or -1. */
  static int find(byte[] text, int from, int end, byte[] part, int start, int length) {
    if (length == 0) {
      return from;
    }
    int lastStart = end - length;
    long first = (part[start] & 0xff) * LOW_BITS;
    long last = (part[start + length - 1] & 0xff) * LOW_BITS;
    int at = from;
    long wasted = 0;
    // Words may reach behind the value, into the next one of the same array.
    for (; at <= lastStart && at <= text.length - length - Long.BYTES; at += Long.BYTES) {
      long differences =
          ((long) WORDS.get(text, at) ^ first) | ((long) WORDS.get(text, at + length - 1) ^ last);
      // Marks each byte that is zero, and maybe some others.
      long marks = (differences - LOW_BITS) & ~differences & HIGH_BITS;
      for (; marks != 0; marks &= marks - 1) {
        int candidate = at + Long.numberOfTrailingZeros(marks) / Byte.SIZE;
        if (candidate <= lastStart && isAt(text, candidate, part, start, length)) {
          return candidate;
        }
        wasted += length;
        if (length > SHORT_BYTES_MAX && wasted / WASTE_FACTOR > (long) at - from + length) {
          return new TwoWaySearch(part, start, length).find(text, at, end);
        }
      }
    }
    for (; at <= lastStart; at++) {
      if (isAt(text, at, part, start, length)) {
        return at;
      }
    }
    return -1;
  }
}
