package org.orrery.sql.plan.bounds;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * How strings that match a pattern begin.
 *
 * @param low their first characters
 * @param high what is greater than all of them; null when nothing is
 */
record LikePrefix(byte[] low, byte @Nullable [] high) {

  /** The beginning that a pattern asks for; null when it is any. */
  static @Nullable LikePrefix of(String pattern) {
    var prefix = new StringBuilder();
    for (int at = 0; at < pattern.length(); at++) {
      char symbol = pattern.charAt(at);
      if (symbol == '%' || symbol == '_') {
        break;
      }
      if (symbol == '\\') {
        at++;
        if (at == pattern.length()) {
          return null;
        }
      }
      prefix.append(pattern.charAt(at));
    }
    if (prefix.isEmpty()) {
      return null;
    }
    String low = prefix.toString();
    String high = after(low);
    return new LikePrefix(utf8(low), high == null ? null : utf8(high));
  }

  /**
   * The only string that matches a regular expression such as {@code ^(name)$}, which is how psql
   * asks for a name; null when there may be others.
   */
  static byte @Nullable [] onlyMatch(String regex) {
    boolean isGroup = regex.startsWith("^(") && regex.endsWith(")$");
    int from = isGroup ? 2 : 1;
    int to = regex.length() - from;
    if (!regex.startsWith("^") || !regex.endsWith("$") || from > to) {
      return null;
    }
    var only = new StringBuilder();
    for (int at = from; at < to; at++) {
      char symbol = regex.charAt(at);
      boolean isEscaped = symbol == '\\' && at + 1 < to;
      if (isEscaped) {
        at++;
        symbol = regex.charAt(at);
      }
      // A letter behind a backslash is a class, a digit a reference.
      if (isEscaped == (Character.isLetterOrDigit(symbol) || symbol == '_')) {
        return null;
      }
      only.append(symbol);
    }
    return utf8(only.toString());
  }

  /** The least string above all that begin with {@code prefix}, by code points. */
  private static @Nullable String after(String prefix) {
    int end = prefix.length();
    while (end > 0) {
      int last = prefix.codePointBefore(end);
      end -= Character.charCount(last);
      if (last < Character.MAX_CODE_POINT) {
        int next = last + 1 == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : last + 1;
        return prefix.substring(0, end) + Character.toString(next);
      }
    }
    return null;
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
