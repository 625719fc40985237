package org.orrery.sql.function.text;

import java.util.ArrayList;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A LIKE pattern of plain text and {@code %} alone. The first part must begin the text and the last
 * part must end it; the parts between are searched for in turn. Immutable.
 */
final class LikeParts {

  /** Longer patterns are left to a matcher that can be cancelled. */
  private static final int PATTERN_BYTES_MAX = 64;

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
    return ByteSearch.isAt(text, at, part, 0, part.length);
  }

  /** The place behind the first occurrence of a part in {@code [from, end)}, or -1. */
  private static int behind(byte[] part, byte[] text, int from, int end) {
    int at = ByteSearch.find(text, from, end, part, 0, part.length);
    return at < 0 ? -1 : at + part.length;
  }
}
