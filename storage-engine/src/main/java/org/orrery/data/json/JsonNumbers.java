package org.orrery.data.json;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.orrery.base.error.OrreryException;
import org.orrery.data.ByteSink;
import org.orrery.data.Numeric;
import org.orrery.data.number.NumericText;

/** Numbers of JSON as numerics. */
public final class JsonNumbers {

  /** So many digits fit a long. */
  private static final int SMALL_DIGITS_MAX = 18;

  private JsonNumbers() {}

  /** The number that is {@code text[from … to)} of a jsonb, where it has no exponent. */
  static Numeric ofJsonb(byte[] text, int from, int to) {
    if (to - from > SMALL_DIGITS_MAX) {
      return parse(new String(text, from, to - from, StandardCharsets.US_ASCII));
    }
    boolean isNegative = text[from] == '-';
    long digits = 0;
    int scale = 0;
    for (int at = isNegative ? from + 1 : from; at < to; at++) {
      if (text[at] == '.') {
        scale = to - at - 1;
      } else {
        digits = digits * 10 + (text[at] - '0');
      }
    }
    return Numeric.of(BigDecimal.valueOf(isNegative ? -digits : digits, scale));
  }

  /** Compares the numbers that two cursors are at in a jsonb, where numbers have no exponents. */
  public static int compare(JsonCursor a, JsonCursor b) {
    boolean isNegative = a.data()[a.start()] == '-';
    if (isNegative != (b.data()[b.start()] == '-')) {
      return isNegative ? -1 : 1;
    }
    int point = wholeLength(a);
    int order = point - wholeLength(b);
    int length = Math.max(a.end() - a.start(), b.end() - b.start());
    for (int i = 0; order == 0 && i < length; i++) {
      order = i == point ? 0 : digit(a, i) - digit(b, i);
    }
    return isNegative ? -order : order;
  }

  /**
   * Appends the jsonb that is {@code text[from … to)} without the zeros at the ends of its
   * fractions. Equal values have equal texts then.
   */
  public static void writeShortest(byte[] text, int from, int to, ByteSink sink) {
    int copied = from;
    for (int at = from; at < to; at++) {
      if (text[at] == '"') {
        do {
          at += text[at] == '\\' ? 2 : 1;
        } while (text[at] != '"');
      } else if (text[at] == '.') {
        int end = at;
        while (at + 1 < to && text[at + 1] >= '0' && text[at + 1] <= '9') {
          end = text[++at] == '0' ? end : at + 1;
        }
        sink.writeBytes(text, copied, end - copied);
        copied = at + 1;
      }
    }
    sink.writeBytes(text, copied, to - copied);
  }

  private static int wholeLength(JsonCursor number) {
    int at = number.start();
    while (at < number.end() && number.data()[at] != '.') {
      at++;
    }
    return at - number.start();
  }

  private static int digit(JsonCursor number, int index) {
    int at = number.start() + index;
    return at < number.end() ? number.data()[at] : '0';
  }

  /**
   * The number that a token of JSON or of a path is.
   *
   * @throws OrreryException {@code 22003} when numeric cannot hold it
   */
  public static Numeric parse(String token) {
    if (token.length() > NumericText.PLAIN_DIGITS_MAX) {
      return Objects.requireNonNull(NumericText.parse(token));
    }
    try {
      var value = new BigDecimal(token);
      if ((long) value.precision() - value.scale() > NumericText.INTEGER_DIGITS_MAX
          || value.scale() > NumericText.SCALE_MAX) {
        throw NumericText.overflow();
      }
      return Numeric.of(value);
    } catch (NumberFormatException e) {
      // The lexer accepts only JSON's numbers, so what is left is an exponent out of range.
      throw NumericText.overflow().causedBy(e);
    }
  }
}
