package org.orrery.data.number;

import java.math.BigDecimal;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.WideDecimal;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.TypeErrors;
import org.orrery.data.form.Typmods;

/** Text of numeric values. Numbers of at most 18 digits are read and written without allocation. */
public final class NumericText {

  /** Digits that may stand before the point. */
  public static final int INTEGER_DIGITS_MAX = 131_072;

  /** Digits that may stand after the point. */
  public static final int SCALE_MAX = 16_383;

  /** Digits that {@link BigInteger} and {@link BigDecimal} may be given to read. */
  public static final int PLAIN_DIGITS_MAX = 1_000;

  private static final int FAST_DIGITS_MAX = 18;

  private static final long[] POWERS = new long[19];

  static {
    POWERS[0] = 1;
    for (int i = 1; i < POWERS.length; i++) {
      POWERS[i] = POWERS[i - 1] * 10;
    }
  }

  private NumericText() {}

  /** 10 to the power of {@code exponent}, 0 … 18. */
  public static long power(int exponent) {
    return POWERS[exponent];
  }

  /**
   * Reads a number into a row.
   *
   * @throws OrreryException {@code 22P02} or {@code 22003}
   */
  static void parse(
      byte[] text, int offset, int length, int typmod, NumericVector target, int row) {
    int start = Ascii.skipSpaces(text, offset, offset + length);
    int end = Ascii.trimEnd(text, start, offset + length);
    int at = start;
    boolean isNegative = at < end && text[at] == '-';
    if (at < end && (isNegative || text[at] == '+')) {
      at++;
    }
    long mantissa = 0;
    int point = -1;
    int first = at;
    for (; at < end && at - first <= FAST_DIGITS_MAX; at++) {
      int c = text[at];
      if (Ascii.isDigit(c)) {
        mantissa = mantissa * 10 + (c - '0');
      } else if (c == '.' && point < 0) {
        point = at;
      } else {
        break;
      }
    }
    int digits = at - first - (point >= 0 ? 1 : 0);
    int scale = point >= 0 ? at - point - 1 : 0;
    if (at == end && digits > 0 && digits <= FAST_DIGITS_MAX) {
      storeSmall(isNegative ? -mantissa : mantissa, scale, typmod, target, row);
      return;
    }
    WideDecimal wide = parseWide(isNegative, text, first, end);
    if (wide != null) {
      store(wide, typmod, target, row);
      return;
    }
    Numeric value = parse(ByteArrays.string(text, start, end - start));
    if (value == null) {
      throw TypeErrors.invalidSyntax("numeric", text, offset, length);
    }
    target.setNumeric(row, Typmods.applyNumeric(value, typmod));
  }

  /** As {@link #store}, for a mantissa of at most 18 digits. */
  static void storeSmall(long mantissa, int scale, int typmod, NumericVector target, int row) {
    if (typmod < Typmods.HEADER) {
      target.setSmall(row, mantissa, scale);
      return;
    }
    int targetScale = Typmods.numericScale(typmod);
    int precision = Typmods.numericPrecision(typmod);
    if (targetScale < 0 || Math.abs(targetScale - scale) > FAST_DIGITS_MAX) {
      store(WideDecimal.of(mantissa, scale), typmod, target, row);
      return;
    }
    long value = mantissa;
    if (targetScale < scale) {
      long power = POWERS[scale - targetScale];
      long rest = Math.abs(value % power);
      value /= power;
      if (rest >= power - rest) {
        value += mantissa < 0 ? -1 : 1;
      }
    } else {
      long power = POWERS[targetScale - scale];
      if (Math.abs(value) > Long.MAX_VALUE / power) {
        store(WideDecimal.of(mantissa, scale), typmod, target, row);
        return;
      }
      value *= power;
    }
    if (precision <= FAST_DIGITS_MAX && Math.abs(value) >= POWERS[precision]) {
      throw Typmods.numericOverflow(precision, targetScale);
    }
    target.setSmall(row, value, targetScale);
  }

  /**
   * Sets a row to a number under a type's modifier.
   *
   * @throws OrreryException {@code 22003} when it has too many digits
   */
  public static void store(WideDecimal value, int typmod, NumericVector target, int row) {
    if (typmod < Typmods.HEADER) {
      target.setWide(row, value);
      return;
    }
    int scale = Typmods.numericScale(typmod);
    WideDecimal padded = scale < value.scale() ? null : value.withScale(scale);
    if (padded != null && padded.isSurelyWithin(Typmods.numericPrecision(typmod))) {
      target.setWide(row, padded);
    } else {
      target.setNumeric(row, Typmods.applyNumeric(Numeric.of(value.toBigDecimal()), typmod));
    }
  }

  /** Null unless the text is digits with at most one point, and two longs hold them. */
  private static @Nullable WideDecimal parseWide(
      boolean isNegative, byte[] text, int first, int end) {
    long high = 0;
    long low = 0;
    int digits = 0;
    int point = -1;
    for (int at = first; at < end; at++) {
      if (Ascii.isDigit(text[at]) && digits++ < WideDecimal.DIGITS_MAX) {
        long next = low * 10 + (text[at] - '0');
        high =
            high * 10
                + Math.unsignedMultiplyHigh(low, 10)
                + (Long.compareUnsigned(next, low * 10) < 0 ? 1 : 0);
        low = next;
      } else if (text[at] == '.' && point < 0) {
        point = at;
      } else {
        return null;
      }
    }
    return digits == 0
        ? null
        : new WideDecimal(isNegative, high, low, point < 0 ? 0 : end - point - 1);
  }

  /**
   * The number that a text without surrounding blanks means, or null when it is none.
   *
   * @throws OrreryException {@code 22003} when it is too large or too small
   */
  public static @Nullable Numeric parse(String text) {
    boolean isNegative = text.startsWith("-");
    String unsigned = isNegative || text.startsWith("+") ? text.substring(1) : text;
    if (text.equalsIgnoreCase("nan")) {
      return Numeric.NAN;
    }
    if (unsigned.equalsIgnoreCase("infinity") || unsigned.equalsIgnoreCase("inf")) {
      return isNegative ? Numeric.NEGATIVE_INFINITY : Numeric.INFINITY;
    }
    int exponentAt = Math.max(unsigned.indexOf('e'), unsigned.indexOf('E'));
    String digits = exponentAt < 0 ? unsigned : unsigned.substring(0, exponentAt);
    int point = digits.indexOf('.');
    String plain = point < 0 ? digits : digits.substring(0, point) + digits.substring(point + 1);
    if (plain.isEmpty() || !isDigits(plain)) {
      return null;
    }
    long exponent = 0;
    if (exponentAt >= 0) {
      String exponentText = unsigned.substring(exponentAt + 1);
      String bare =
          exponentText.startsWith("-") || exponentText.startsWith("+")
              ? exponentText.substring(1)
              : exponentText;
      if (bare.isEmpty() || !isDigits(bare)) {
        return null;
      }
      bare = withoutLeadingZeros(bare);
      exponent = bare.length() > 9 ? Integer.MAX_VALUE : Long.parseLong(bare);
      exponent = exponentText.startsWith("-") ? -exponent : exponent;
    }
    long scale = (point < 0 ? 0 : digits.length() - point - 1) - exponent;
    BigInteger unscaled = integer(plain);
    return checked(isNegative ? unscaled.negate() : unscaled, scale);
  }

  /**
   * The number of some digits. {@link BigInteger}'s own reading takes the square of their count:
   * minutes for a few megabytes, which no cancel ends.
   */
  private static BigInteger integer(String digits) {
    if (digits.length() <= PLAIN_DIGITS_MAX) {
      return new BigInteger(digits);
    }
    String rest = withoutLeadingZeros(digits);
    if (rest.length() > INTEGER_DIGITS_MAX + SCALE_MAX) {
      throw overflow();
    }
    int half = rest.length() / 2;
    BigInteger low = integer(rest.substring(half));
    return half == 0
        ? low
        : integer(rest.substring(0, half))
            .multiply(BigInteger.TEN.pow(rest.length() - half))
            .add(low);
  }

  /** Digits from the first that is not 0; the last one stays. */
  static String withoutLeadingZeros(String digits) {
    int first = 0;
    while (first < digits.length() - 1 && digits.charAt(first) == '0') {
      first++;
    }
    return digits.substring(first);
  }

  private static boolean isDigits(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (!Ascii.isDigit(text.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  private static Numeric checked(BigInteger unscaled, long scale) {
    if (scale > SCALE_MAX || (unscaled.signum() != 0 && -scale > INTEGER_DIGITS_MAX)) {
      throw overflow();
    }
    if (unscaled.signum() == 0) {
      return Numeric.of(BigDecimal.valueOf(0, (int) Math.max(0, scale)));
    }
    return checked(new BigDecimal(unscaled, (int) scale));
  }

  /**
   * A numeric of a number, with a scale from 0.
   *
   * @throws OrreryException {@code 22003} when it has more digits than numeric allows
   */
  static Numeric checked(BigDecimal value) {
    if ((long) value.precision() - value.scale() > INTEGER_DIGITS_MAX
        || value.scale() > SCALE_MAX) {
      throw overflow();
    }
    return Numeric.of(value);
  }

  /** {@code 22003}: a value has more digits than a {@code numeric} can hold. */
  public static OrreryException overflow() {
    return OrreryException.of(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "value overflows numeric format");
  }

  /** Appends a row's text. */
  static void format(NumericVector source, int row, ByteSink sink) {
    int scale = source.scales()[row];
    long mantissa = source.mantissas()[row];
    WideDecimal wide = source.wide(row);
    if (wide == null && source.isBig(row)) {
      sink.writeString(source.getNumeric(row).toString());
      return;
    }
    if (wide == null ? mantissa < 0 : wide.isNegative()) {
      sink.writeByte('-');
    }
    if (wide != null) {
      writeFixed(wide, sink);
    } else if (scale > FAST_DIGITS_MAX || mantissa == Long.MIN_VALUE) {
      writeFixed(WideDecimal.of(mantissa, scale), sink);
    } else {
      FloatText.writeFixed(Math.abs(mantissa), scale, sink);
    }
  }

  /** Writes a magnitude with its point. */
  private static void writeFixed(WideDecimal value, ByteSink sink) {
    writeDigits(value, sink);
    int scale = value.scale();
    if (scale > 0) {
      int point = sink.length() - scale;
      sink.writeByte('0');
      System.arraycopy(sink.array(), point, sink.array(), point + 1, scale);
      sink.array()[point] = '.';
    }
  }

  /** Writes a magnitude's digits, with zeros up to one before the point. */
  private static void writeDigits(WideDecimal value, ByteSink sink) {
    if (!value.fitsLong()) {
      writeDigits(value.withoutLastDigits(), sink);
      sink.writeDigits(value.lastDigits(), WideDecimal.STEP_DIGITS);
      return;
    }
    for (int digits = ByteSink.digitsOf(value.low()); digits <= value.scale(); digits++) {
      sink.writeByte('0');
    }
    if (value.low() > 0) {
      sink.writeDecimal(value.low());
    }
  }
}
