package org.orrery.data;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Reads byte strings eight bytes at a time, to hash and to order them. */
public final class ByteWords {
  /** So many bytes of a string make one {@link #rank}. */
  public static final int RANKED_BYTES = Long.BYTES - 1;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private ByteWords() {}

  /** Eight bytes, the first of them as the lowest. */
  public static long word(byte[] bytes, int offset) {
    return (long) WORDS.get(bytes, offset);
  }

  /** Fewer bytes than a word has, with zeros above them. */
  public static long shortWord(byte[] bytes, int offset, int length) {
    if (offset <= bytes.length - Long.BYTES) {
      return word(bytes, offset) & ~(-1L << (Byte.SIZE * length));
    }
    long word = 0;
    for (int i = 0; i < length; i++) {
      word |= (bytes[offset + i] & 0xffL) << (Byte.SIZE * i);
    }
    return word;
  }

  /** A hash for tables in memory. */
  public static int hash(byte[] bytes, int offset, int length) {
    return (int) (longHash(bytes, offset, length) >>> 32);
  }

  /** A hash whose upper half is {@link #hash}. */
  public static long longHash(byte[] bytes, int offset, int length) {
    long hash = (long) length << (Long.SIZE - Byte.SIZE);
    int end = offset + length;
    for (int at = offset; at + Long.BYTES < end; at += Long.BYTES) {
      hash = (hash ^ word(bytes, at)) * 0x9E3779B97F4A7C15L;
      hash ^= hash >>> 32;
    }
    long tail =
        length < Long.BYTES ? shortWord(bytes, offset, length) : word(bytes, end - Long.BYTES);
    hash = (hash ^ tail) * 0x9E3779B97F4A7C15L;
    return (hash ^ (hash >>> 32)) * 0xD6E8FEB86659FD93L;
  }

  /**
   * A number that orders as the beginnings of strings do. Strings of one rank are equal, or longer
   * than {@link #RANKED_BYTES}.
   */
  public static long rank(byte[] bytes, int offset, int length) {
    long word = length < Long.BYTES ? shortWord(bytes, offset, length) : word(bytes, offset);
    return ((Long.reverseBytes(word) & ~0xFFL) | Math.min(length, Long.BYTES)) ^ Long.MIN_VALUE;
  }

  /**
   * Compares as unsigned bytes. Two words decide between most keys, and spare the library's call.
   */
  public static int compare(byte[] a, int fromA, int lengthA, byte[] b, int fromB, int lengthB) {
    int common = Math.min(lengthA, lengthB);
    if (common >= Long.BYTES) {
      long x = word(a, fromA);
      long y = word(b, fromB);
      if (x == y) {
        int second = Math.min(Long.BYTES, common - Long.BYTES);
        x = word(a, fromA + second);
        y = word(b, fromB + second);
      }
      if (x != y) {
        return Long.compareUnsigned(Long.reverseBytes(x), Long.reverseBytes(y));
      }
      if (common <= 2 * Long.BYTES) {
        return lengthA - lengthB;
      }
    }
    return Arrays.compareUnsigned(a, fromA, fromA + lengthA, b, fromB, fromB + lengthB);
  }
}
