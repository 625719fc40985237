package org.orrery.sql.function.text;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.LongVector;
import org.orrery.data.form.QuotedNames;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.StatelessContext;
import org.orrery.sql.function.kernel.Errors;

/** {@code format}: replaces each {@code %[position$][-][width]type}, with the types s, I and L. */
public final class FormatString {

  private static final String PERCENT_HINT = "For a single \"%\" use \"%%\".";
  private static final int NONE = -1;

  private final String pattern;

  /** The values in their text forms; null for NULL. */
  private final List<@Nullable String> values;

  private final StringBuilder result = new StringBuilder();
  private int at;
  private int nextValue;

  private FormatString(String pattern, List<@Nullable String> values) {
    this.pattern = pattern;
    this.values = values;
  }

  public static String format(String pattern, List<@Nullable String> values) {
    var format = new FormatString(pattern, values);
    while (format.at < pattern.length()) {
      char c = pattern.charAt(format.at++);
      if (c != '%' || format.take('%')) {
        format.result.append(c);
      } else {
        format.specifier();
      }
    }
    return format.result.toString();
  }

  private int peek() {
    if (at == pattern.length()) {
      throw Errors.invalidParameter("unterminated format() type specifier").withHint(PERCENT_HINT);
    }
    return pattern.codePointAt(at);
  }

  private boolean take(char expected) {
    boolean isThere = peek() == expected;
    at += isThere ? 1 : 0;
    return isThere;
  }

  private int number() {
    long value = NONE;
    for (; peek() >= '0' && peek() <= '9'; at++) {
      value = Math.max(0, value) * 10 + (peek() - '0');
      if (value > Integer.MAX_VALUE) {
        throw outOfRange();
      }
    }
    return (int) value;
  }

  private static OrreryException outOfRange() {
    return OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "number is out of range");
  }

  /** Takes {@code n$} if it is there. */
  private int position() {
    int start = at;
    int number = number();
    if (number == NONE || !take('$')) {
      at = start;
      return NONE;
    }
    if (number == 0) {
      throw Errors.invalidParameter(
          "format specifies argument 0, but arguments are numbered from 1");
    }
    return number;
  }

  private void specifier() {
    int position = position();
    boolean isLeft = false;
    while (take('-')) {
      isLeft = true;
    }
    boolean isWidthValue = take('*');
    int widthPosition = isWidthValue ? position() : NONE;
    int width = widthPosition == NONE ? number() : NONE;
    if (isWidthValue && width != NONE) {
      throw Errors.invalidParameter("width argument position must be ended by \"$\"");
    }
    int type = peek();
    at++;
    if ("sIL".indexOf(type) < 0) {
      throw Errors.invalidParameter(
              "unrecognized format() type specifier \"" + Character.toString(type) + "\"")
          .withHint(PERCENT_HINT);
    }
    if (isWidthValue) {
      width = width(value(widthPosition));
      isLeft |= width < 0;
      width = Math.abs(width);
    }
    String text = converted(type, value(position));
    int missing = Math.max(0, width - text.codePointCount(0, text.length()));
    if (missing > 0) {
      HeapGuard.require(2L * missing);
    }
    result.append(isLeft ? text : "").repeat(' ', missing).append(isLeft ? "" : text);
  }

  private @Nullable String value(int position) {
    nextValue = position == NONE ? nextValue : position - 1;
    if (nextValue >= values.size()) {
      throw Errors.invalidParameter("too few arguments for format()");
    }
    return values.get(nextValue++);
  }

  private static int width(@Nullable String text) {
    byte[] bytes = (text == null ? "0" : text).getBytes(StandardCharsets.UTF_8);
    var width = new LongVector(1);
    BuiltinTypes.INT4
        .codec()
        .parseText(bytes, 0, bytes.length, -1, StatelessContext.INSTANCE.format(), width, 0);
    if (width.getLong(0) == Integer.MIN_VALUE) {
      throw outOfRange();
    }
    return (int) width.getLong(0);
  }

  private static String converted(int type, @Nullable String value) {
    if (value == null && type == 'I') {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED, "null values cannot be formatted as an SQL identifier");
    }
    return switch (type) {
      case 's' -> value == null ? "" : value;
      case 'L' -> value == null ? "NULL" : Quoting.literal(value);
      default -> QuotedNames.of(Objects.requireNonNull(value));
    };
  }
}
