package org.orrery.data.number;

import java.nio.charset.StandardCharsets;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.DoubleVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;

/**
 * float4 and float8. Numbers of at most 18 digits and 22 decimals are read by {@link
 * NearestDouble}.
 */
public final class FloatCodec implements TypeCodec {

  private static final int PLAIN_DIGITS_MAX = 18;
  private static final int NO_EXPONENT = -100;

  /** With no more decimals, a number is far from the least float. */
  private static final int PLAIN_DECIMALS_MAX = 22;

  /** The bits of a double's mantissa that a float lacks. */
  private static final int FLOAT_LOST_BITS = 29;

  private static final FloatCodec DOUBLES = new FloatCodec(false);

  private final boolean isSingle;
  private final String typeName;

  public FloatCodec(boolean isSingle) {
    this.isSingle = isSingle;
    this.typeName = isSingle ? "real" : "double precision";
  }

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    target.setNotNull(row);
    ((DoubleVector) target).setDouble(row, parse(text, offset, length));
  }

  /** Reads a text as {@code float8} does. */
  public static double parseDouble(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return parseDouble(bytes, 0, bytes.length);
  }

  /** Reads some bytes as {@code float8} does. */
  public static double parseDouble(byte[] text, int offset, int length) {
    return DOUBLES.parse(text, offset, length);
  }

  private double parse(byte[] text, int offset, int length) {
    int start = Ascii.skipSpaces(text, offset, offset + length);
    int end = Ascii.trimEnd(text, start, offset + length);
    int at = start;
    boolean isNegative = at < end && text[at] == '-';
    if (at < end && (isNegative || text[at] == '+')) {
      at++;
    }
    long mantissa = 0;
    int digits = 0;
    int decimals = 0;
    int first = at;
    boolean hasPoint = false;
    for (; at < end; at++) {
      int c = text[at];
      if (Ascii.isDigit(c)) {
        mantissa = mantissa * 10 + (c - '0');
        digits += mantissa == 0 ? 0 : 1;
        decimals += hasPoint ? 1 : 0;
      } else if (c == '.' && !hasPoint) {
        hasPoint = true;
      } else {
        break;
      }
      if (digits > PLAIN_DIGITS_MAX) {
        break;
      }
    }
    int exponent = at == end ? 0 : shortExponent(text, at, end);
    boolean isPlain = exponent != NO_EXPONENT && at - first > (hasPoint ? 1 : 0);
    for (decimals -= exponent; decimals < 0 && digits < PLAIN_DIGITS_MAX; decimals++) {
      mantissa *= 10;
      digits++;
    }
    if (!isPlain || decimals < 0 || decimals > PLAIN_DECIMALS_MAX) {
      return parseSlowly(text, start, end, offset, length);
    }
    double value = NearestDouble.of(mantissa, decimals);
    double signed = isNegative ? -value : value;
    if (!isSingle) {
      return signed;
    }
    return isBetweenSingles(value) ? parseSlowly(text, start, end, offset, length) : (float) signed;
  }

  /**
   * Whether a double lies in the middle between two normal floats. Only then may rounding twice
   * err.
   */
  public static boolean isBetweenSingles(double value) {
    return Long.numberOfTrailingZeros(Double.doubleToRawLongBits(value)) == FLOAT_LOST_BITS - 1;
  }

  /** The value of a rest such as {@code e-05}, with up to two digits; else {@link #NO_EXPONENT}. */
  private static int shortExponent(byte[] text, int at, int end) {
    if (end - at < 2 || Ascii.toLower(text[at]) != 'e') {
      return NO_EXPONENT;
    }
    boolean isNegative = text[at + 1] == '-';
    int first = at + (isNegative || text[at + 1] == '+' ? 2 : 1);
    if (first == end
        || end - first > 2
        || !Ascii.isDigit(text[first])
        || !Ascii.isDigit(text[end - 1])) {
      return NO_EXPONENT;
    }
    int value = (end - first - 1) * 10 * (text[first] - '0') + (text[end - 1] - '0');
    return isNegative ? -value : value;
  }

  private double parseSlowly(byte[] text, int start, int end, int offset, int length) {
    String word = ByteArrays.string(text, start, end - start);
    boolean isNegative = word.startsWith("-");
    String unsigned = isNegative || word.startsWith("+") ? word.substring(1) : word;
    double special = special(unsigned);
    if (special != 0) {
      return isNegative ? -special : special;
    }
    if (!isNumber(unsigned)) {
      throw TypeErrors.invalidSyntax(typeName, text, offset, length);
    }
    String javaForm = unsigned.regionMatches(true, 0, "0x", 0, 2) ? hexForm(unsigned) : unsigned;
    double value = isSingle ? Float.parseFloat(javaForm) : Double.parseDouble(javaForm);
    if (Double.isInfinite(value) || (value == 0 && hasNonZeroDigit(javaForm))) {
      throw OrreryException.of(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "\"%s\" is out of range for type %s",
          word,
          typeName);
    }
    return isNegative ? -value : value;
  }

  private static double special(String word) {
    if (word.equalsIgnoreCase("nan")) {
      return Double.NaN;
    }
    return word.equalsIgnoreCase("infinity") || word.equalsIgnoreCase("inf")
        ? Double.POSITIVE_INFINITY
        : 0;
  }

  private static boolean isNumber(String word) {
    boolean isHex = word.regionMatches(true, 0, "0x", 0, 2);
    int at = isHex ? 2 : 0;
    int digits = 0;
    boolean hasPoint = false;
    for (; at < word.length(); at++) {
      char c = word.charAt(at);
      if (isHex ? Ascii.hexDigit(c) >= 0 : Ascii.isDigit(c)) {
        digits++;
      } else if (c == '.' && !hasPoint) {
        hasPoint = true;
      } else {
        break;
      }
    }
    return digits > 0 && (at == word.length() || isExponent(word, at, isHex ? 'p' : 'e'));
  }

  private static boolean isExponent(String word, int start, char marker) {
    int at = start;
    if (Ascii.toLower(word.charAt(at++)) != marker) {
      return false;
    }
    if (at < word.length() && (word.charAt(at) == '-' || word.charAt(at) == '+')) {
      at++;
    }
    if (at == word.length()) {
      return false;
    }
    for (; at < word.length(); at++) {
      if (!Ascii.isDigit(word.charAt(at))) {
        return false;
      }
    }
    return true;
  }

  private static String hexForm(String word) {
    return word.indexOf('p') < 0 && word.indexOf('P') < 0 ? word + "p0" : word;
  }

  private static boolean hasNonZeroDigit(String word) {
    boolean isHex = word.regionMatches(true, 0, "0x", 0, 2);
    for (int at = isHex ? 2 : 0; at < word.length(); at++) {
      char c = word.charAt(at);
      if (c == 'p' || c == 'P' || (!isHex && (c == 'e' || c == 'E'))) {
        return false;
      }
      if (c != '0' && c != '.') {
        return true;
      }
    }
    return false;
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    var vector = (DoubleVector) source;
    int[] mantissas = vector.mantissas();
    int extraDigits = settings.extraFloatDigits();
    if (isSingle) {
      FloatText.writeFloat((float) vector.getDouble(row), extraDigits, sink);
    } else if (mantissas != null
        && extraDigits > 0
        && vector.exponent() <= FloatText.PLAIN_DECIMALS_MAX) {
      FloatText.writeDecimal(mantissas[row], vector.exponent(), sink);
    } else {
      FloatText.writeDouble(vector.getDouble(row), extraDigits, sink);
    }
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    TypeErrors.checkLength(length, isSingle ? 4 : 8);
    double value =
        isSingle
            ? Float.intBitsToFloat(Ascii.readInt(bytes, offset))
            : Double.longBitsToDouble(Ascii.readLong(bytes, offset));
    target.setNotNull(row);
    ((DoubleVector) target).setDouble(row, value);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    double value = ((DoubleVector) source).getDouble(row);
    if (isSingle) {
      sink.writeInt(Float.floatToRawIntBits((float) value));
    } else {
      sink.writeLong(Double.doubleToRawLongBits(value));
    }
  }
}
