package org.orrery.data.form;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.orrery.data.ByteSink;

/** Character tests on bytes of UTF-8 text, and big-endian reads. Allocates nothing. */
public final class Ascii {

  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private static final byte[] HEX_DIGITS = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);
  private static final int[] HEX_VALUES =
      IntStream.range(0, 128).map(c -> Character.digit(c, 16)).toArray();

  private Ascii() {}

  public static boolean isSpace(int c) {
    return c == ' ' || (c >= '\t' && c <= '\r');
  }

  public static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  public static boolean isLetter(int c) {
    int lower = c | 0x20;
    return lower >= 'a' && lower <= 'z';
  }

  public static int toLower(int c) {
    return c >= 'A' && c <= 'Z' ? c + 32 : c;
  }

  /** The value of a hexadecimal digit, or -1. Branches would fail to predict digits and letters. */
  public static int hexDigit(int c) {
    return c >= 0 && c < HEX_VALUES.length ? HEX_VALUES[c] : -1;
  }

  /** Appends bytes as pairs of hexadecimal digits. */
  public static void writeHex(byte[] bytes, int from, int end, ByteSink sink) {
    sink.ensure(2 * (end - from));
    byte[] target = sink.array();
    int at = sink.length();
    for (int i = from; i < end; i++) {
      target[at++] = HEX_DIGITS[(bytes[i] >> 4) & 15];
      target[at++] = HEX_DIGITS[bytes[i] & 15];
    }
    sink.advance(2 * (end - from));
  }

  /** The first position from {@code at} that holds no blank. */
  public static int skipSpaces(byte[] text, int at, int end) {
    int next = at;
    while (next < end && isSpace(text[next])) {
      next++;
    }
    return next;
  }

  /** The end of the text without trailing blanks. */
  public static int trimEnd(byte[] text, int start, int end) {
    int last = end;
    while (last > start && isSpace(text[last - 1])) {
      last--;
    }
    return last;
  }

  /** Whether the bytes are {@code lower} (ASCII, lower case) in any case. */
  public static boolean equalsIgnoreCase(byte[] text, int offset, int length, String lower) {
    if (length != lower.length()) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      if (toLower(text[offset + i]) != lower.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** Whether {@code whole} (ASCII, lower case) begins with the bytes in any case. */
  public static boolean isPrefixOf(byte[] text, int offset, int length, String whole) {
    if (length > whole.length()) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      if (toLower(text[offset + i]) != whole.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  public static int readInt(byte[] bytes, int at) {
    return (int) INTS.get(bytes, at);
  }

  public static int readShort(byte[] bytes, int at) {
    return (short) ((bytes[at] & 0xff) << 8 | (bytes[at + 1] & 0xff));
  }

  public static long readLong(byte[] bytes, int at) {
    return (long) LONGS.get(bytes, at);
  }
}
