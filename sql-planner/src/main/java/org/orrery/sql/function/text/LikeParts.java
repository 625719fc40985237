package org.orrery.sql.function.text;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A LIKE pattern of plain text and {@code %} alone. The first part must begin the text and the last
 * part must end it; the parts between are searched for in turn, eight places at a time. Immutable.
 */
final class LikeParts {

  /** Longer patterns are left to a matcher that can be cancelled. */
  private static final int PATTERN_BYTES_MAX = 64;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long LOW_BITS = 0x0101_0101_0101_0101L;
  private static final long HIGH_BITS = 0x8080_8080_8080_8080L;

  private final byte[][] parts;

  private LikeParts(byte[][] parts) {
    this.parts = parts;
  }

  /** The parts of a pattern; null if it has no {@code %}, or has {@code _} or a backslash. */
  static @Nullable LikeParts of(byte[] data, int start, int length) {
    if (length > PATTERN_BYTES_MAX) {
      return null;
    }
    var parts = new ArrayList<byte[]>();
    int from = start;
    for (int at = start; at < start + length; at++) {
      if (data[at] == '_' || data[at] == '\\') {
        return null;
      }
      if (data[at] == '%') {
        if (at > from || parts.isEmpty()) {
          parts.add(Arrays.copyOfRange(data, from, at));
        }
        from = at + 1;
      }
    }
    parts.add(Arrays.copyOfRange(data, from, start + length));
    return parts.size() < 2 ? null : new LikeParts(parts.toArray(byte[][]::new));
  }

  boolean matches(byte[] text, int start, int length) {
    byte[] last = parts[parts.length - 1];
    int at = start + parts[0].length;
    int end = start + length - last.length;
    if (at > end || !isAt(parts[0], text, start) || !isAt(last, text, end)) {
      return false;
    }
    for (int i = 1; i < parts.length - 1 && at >= 0; i++) {
      at = behind(parts[i], text, at, end);
    }
    return at >= 0;
  }

  private static boolean isAt(byte[] part, byte[] text, int at) {
    for (int i = 0; i < part.length; i++) {
      if (text[at + i] != part[i]) {
        return false;
      }
    }
    return true;
  }

  /** The place behind the first occurrence of a part in {@code [from, end)}, or -1. */
  private static int behind(byte[] part, byte[] text, int from, int end) {
    int lastStart = end - part.length;
    long first = (part[0] & 0xff) * LOW_BITS;
    long last = (part[part.length - 1] & 0xff) * LOW_BITS;
    int at = from;
    // Words may reach behind the value, into the next one of the same array.
    for (; at <= lastStart && at <= text.length - part.length - Long.BYTES; at += Long.BYTES) {
      long differences =
          ((long) WORDS.get(text, at) ^ first)
              | ((long) WORDS.get(text, at + part.length - 1) ^ last);
      // Marks each byte that is zero, and maybe some others.
      long marks = (differences - LOW_BITS) & ~differences & HIGH_BITS;
      for (; marks != 0; marks &= marks - 1) {
        int candidate = at + Long.numberOfTrailingZeros(marks) / Byte.SIZE;
        if (candidate <= lastStart && isAt(part, text, candidate)) {
          return candidate + part.length;
        }
      }
    }
    for (; at <= lastStart; at++) {
      if (isAt(part, text, at)) {
        return at + part.length;
      }
    }
    return -1;
  }
}
