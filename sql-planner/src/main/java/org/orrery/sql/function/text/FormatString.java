package org.orrery.sql.function.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.LongVector;
import org.orrery.data.form.QuotedNames;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.text.CodePoints;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.StatelessContext;
import org.orrery.sql.function.kernel.Errors;

/** {@code format}: replaces each {@code %[position$][-][width]type}, with the types s, I and L. */
public final class FormatString {

  private static final String PERCENT_HINT = "For a single \"%\" use \"%%\".";
  private static final int NONE = -1;

  private final byte[] pattern;

  /** The values in their text forms; null for NULL. */
  private final List<byte @Nullable []> values;

  private final ByteSink result;
  private int at;
  private int nextValue;

  private FormatString(byte[] pattern, List<byte @Nullable []> values, ByteSink result) {
    this.pattern = pattern;
    this.values = values;
    this.result = result;
  }

  /** Appends what a pattern makes of values, all in UTF-8. */
  public static void format(byte[] pattern, List<byte @Nullable []> values, ByteSink result) {
    var format = new FormatString(pattern, values, result);
    while (format.at < pattern.length) {
      byte c = pattern[format.at++];
      if (c != '%' || format.take('%')) {
        result.writeByte(c);
      } else {
        format.specifier();
      }
    }
  }

  private int peek() {
    if (at == pattern.length) {
      throw Errors.invalidParameter("unterminated format() type specifier").withHint(PERCENT_HINT);
    }
    return CodePoints.of(pattern, at, CodePoints.after(pattern, at, pattern.length));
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
    int start = result.length();
    write(type, value(position));
    if (width > 0) {
      pad(start, width, isLeft);
    }
  }

  /** Brings what was written from {@code start} on to a width. */
  private void pad(int start, int width, boolean isLeft) {
    int length = result.length() - start;
    int missing = Math.max(0, width - CharacterTypes.characters(result.array(), start, length));
    result.ensure(missing);
    result.advance(missing);
    int blanks = isLeft ? start + length : start;
    System.arraycopy(
        result.array(), start, result.array(), isLeft ? start : start + missing, length);
    Arrays.fill(result.array(), blanks, blanks + missing, (byte) ' ');
  }

  private byte @Nullable [] value(int position) {
    nextValue = position == NONE ? nextValue : position - 1;
    if (nextValue >= values.size()) {
      throw Errors.invalidParameter("too few arguments for format()");
    }
    return values.get(nextValue++);
  }

  private static int width(byte @Nullable [] text) {
    byte[] bytes = text == null ? new byte[] {'0'} : text;
    var width = new LongVector(1);
    BuiltinTypes.INT4
        .codec()
        .parseText(bytes, 0, bytes.length, -1, StatelessContext.INSTANCE.format(), width, 0);
    if (width.getLong(0) == Integer.MIN_VALUE) {
      throw outOfRange();
    }
    return (int) width.getLong(0);
  }

  private void write(int type, byte @Nullable [] value) {
    if (value == null && type == 'I') {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED, "null values cannot be formatted as an SQL identifier");
    }
    if (value == null) {
      result.writeString(type == 'L' ? "NULL" : "");
    } else if (type == 's') {
      result.writeBytes(value, 0, value.length);
    } else if (type == 'L') {
      Quoting.literal(value, result);
    } else {
      result.writeString(QuotedNames.of(new String(value, StandardCharsets.UTF_8)));
    }
  }
}
