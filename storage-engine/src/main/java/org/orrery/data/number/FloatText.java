package org.orrery.data.number;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import org.orrery.data.ByteSink;
import org.orrery.data.EightDigits;

/**
 * Text of floating-point numbers as PostgreSQL writes it: the fewest digits that read back as the
 * same value, or a fixed number of significant digits. Doubles of ordinary size are written without
 * allocation.
 */
public final class FloatText {

  private static final double[] POWERS = {
    1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16,
    1e17, 1e18, 1e19, 1e20, 1e21, 1e22
  };

  /** From here on, and below {@link ShortestDecimal#MIN}, numbers are written with an exponent. */
  private static final double PLAIN_MAX = 1e15;

  /** Powers of ten that fit a long. */
  private static final int POWERS_LONG = 19;

  /** A number with more decimals may be so small that it is written with an exponent. */
  static final int PLAIN_DECIMALS_MAX = 4;

  /** The room that {@link #writePlain} needs. */
  public static final int PLAIN_BYTES_MAX = 44;

  /** Stands for the end of a text that was not written. */
  public static final int NOT_PLAIN = -1;

  /** The decimals that are written at once. */
  private static final int SIXTEEN = 16;

  private FloatText() {}

  /** 10 to the power of {@code exponent}, 0 … 22: exact. */
  static double power(int exponent) {
    return POWERS[exponent];
  }

  /**
   * Appends a float8's text.
   *
   * @param extraFloatDigits the setting: above 0 the shortest exact form
   */
  public static void writeDouble(double value, int extraFloatDigits, ByteSink sink) {
    if (writeSpecial(value, sink)) {
      return;
    }
    if (extraFloatDigits <= 0) {
      writeRounded(
          new BigDecimal(value), Math.max(1, 15 + extraFloatDigits), isNegative(value), sink);
      return;
    }
    sink.ensure(PLAIN_BYTES_MAX);
    int end = writePlain(value, sink.array(), sink.length());
    if (end != NOT_PLAIN) {
      sink.advance(end - sink.length());
      return;
    }
    double magnitude = Math.abs(value);
    if (isNegative(value)) {
      sink.writeByte('-');
    }
    writeShortest(correct(Digits.parse(Double.toString(magnitude)), magnitude), 15, sink);
  }

  /**
   * Writes a float8's shortest text, if that has no exponent. Few branches depend on the digits,
   * which nobody could predict.
   *
   * @param target has room for {@link #PLAIN_BYTES_MAX} from {@code start} on
   * @return where the text ends, or {@link #NOT_PLAIN}
   */
  public static int writePlain(double value, byte[] target, int start) {
    double magnitude = Math.abs(value);
    if (!(magnitude < PLAIN_MAX && (magnitude >= ShortestDecimal.MIN || magnitude == 0))) {
      return NOT_PLAIN;
    }
    target[start] = '-';
    long whole = (long) magnitude;
    int at =
        EightDigits.writeWhole(
            whole, target, start + (int) (Double.doubleToRawLongBits(value) >>> 63));
    return whole == magnitude ? at : writeFraction(magnitude, whole, target, at);
  }

  private static int writeFraction(double magnitude, long whole, byte[] target, int start) {
    target[start] = '.';
    int at = start + 1;
    long digits = ShortestDecimal.of(magnitude);
    int decimals = ShortestDecimal.decimalsOf(magnitude);
    long sixteen;
    if (decimals > SIXTEEN) {
      long first = digits / (EightDigits.LIMIT * EightDigits.LIMIT);
      at = EightDigits.write(first << (Long.SIZE - Byte.SIZE), decimals - SIXTEEN, target, at);
      sixteen = digits - first * EightDigits.LIMIT * EightDigits.LIMIT;
    } else {
      // The decimal has the same whole part, which spares a division.
      sixteen =
          (digits - whole * NumericText.power(decimals)) * NumericText.power(SIXTEEN - decimals);
    }
    return EightDigits.writeDecimals(sixteen, target, at);
  }

  /**
   * Appends the shortest text of the double that {@code mantissa × 10^-decimals} reads as. A double
   * tells all decimals of an int's length apart, so these very digits are the shortest.
   *
   * @param decimals at most {@link #PLAIN_DECIMALS_MAX}
   */
  static void writeDecimal(int mantissa, int decimals, ByteSink sink) {
    int digits = mantissa;
    int left = decimals;
    while (left > 0 && digits % 10 == 0) {
      digits /= 10;
      left--;
    }
    if (digits < 0) {
      sink.writeByte('-');
    }
    writeFixed(Math.abs((long) digits), left, sink);
  }

  /** Appends a float4's text; see {@link #writeDouble}. */
  public static void writeFloat(float value, int extraFloatDigits, ByteSink sink) {
    if (writeSpecial(value, sink)) {
      return;
    }
    if (extraFloatDigits <= 0) {
      writeRounded(
          new BigDecimal(value), Math.max(1, 6 + extraFloatDigits), isNegative(value), sink);
      return;
    }
    float magnitude = Math.abs(value);
    if (isNegative(value)) {
      sink.writeByte('-');
    }
    if (magnitude < 1e6f && magnitude == (int) magnitude) {
      sink.writeDecimal((int) magnitude);
    } else if (magnitude < 1e6f && magnitude >= 1e-4) {
      writeFewestDecimals(magnitude, sink);
    } else {
      var digits = Digits.parse(Float.toString(magnitude));
      writeShortest(correct(digits, magnitude), 6, sink);
    }
  }

  /**
   * Writes a float that needs no exponent. It has at most 12 decimals, so that all products here
   * are exact doubles.
   */
  private static void writeFewestDecimals(float magnitude, ByteSink sink) {
    double reach = Math.ulp(magnitude) / 2.0;
    int decimals = 0;
    double scaled;
    do {
      scaled = magnitude * POWERS[++decimals];
    } while (Math.abs(Math.rint(scaled) - scaled) >= reach * POWERS[decimals]);
    writeFixed((long) Math.rint(scaled), decimals, sink);
  }

  private static boolean isNegative(double value) {
    return Double.doubleToRawLongBits(value) < 0;
  }

  private static boolean writeSpecial(double value, ByteSink sink) {
    if (Double.isFinite(value)) {
      return false;
    }
    sink.writeString(Double.isNaN(value) ? "NaN" : value > 0 ? "Infinity" : "-Infinity");
    return true;
  }

  /** Writes {@code mantissa × 10^-decimals}, with all its decimals. */
  static void writeFixed(long mantissa, int decimals, ByteSink sink) {
    if (decimals == 0) {
      sink.writeDecimal(mantissa);
      return;
    }
    long power = decimals < POWERS_LONG ? NumericText.power(decimals) : Long.MAX_VALUE;
    long whole = mantissa / power;
    sink.writeDecimal(whole);
    sink.writeByte('.');
    sink.writeDigits(mantissa - whole * power, decimals);
  }

  /**
   * The digits that PostgreSQL chooses where Java's differ: a subnormal of one digit, and a decimal
   * that lies exactly between two doubles and reads as this one only because ties go to even.
   */
  private static Digits correct(Digits digits, double magnitude) {
    if (magnitude < Double.MIN_NORMAL && digits.length() == 2) {
      var one = digits.rounded(1);
      return Double.parseDouble(one.scientific()) == magnitude ? one : digits;
    }
    if (magnitude < 0x1p53) {
      return digits;
    }
    var exact = new BigDecimal(magnitude);
    var below = exact.add(new BigDecimal(Math.nextDown(magnitude))).divide(BigDecimal.TWO);
    var above = exact.add(new BigDecimal(Math.ulp(magnitude)).divide(BigDecimal.TWO));
    return insideOf(digits, exact, below, above, 17);
  }

  private static Digits correct(Digits digits, float magnitude) {
    if (magnitude < Float.MIN_NORMAL && digits.length() == 2) {
      var one = digits.rounded(1);
      return Float.parseFloat(one.scientific()) == magnitude ? one : digits;
    }
    if (magnitude < 0x1p24f
        || !FloatCodec.isBetweenSingles(FloatCodec.parseDouble(digits.scientific()))) {
      return digits;
    }
    var exact = new BigDecimal(magnitude);
    var below = exact.add(new BigDecimal(Math.nextDown(magnitude))).divide(BigDecimal.TWO);
    var above = exact.add(new BigDecimal(Math.ulp(magnitude)).divide(BigDecimal.TWO));
    return insideOf(digits, exact, below, above, 9);
  }

  private static Digits insideOf(
      Digits digits, BigDecimal exact, BigDecimal below, BigDecimal above, int digitsMax) {
    var shown = new BigDecimal(digits.scientific());
    if (shown.compareTo(below) != 0 && shown.compareTo(above) != 0) {
      return digits;
    }
    for (int precision = digits.length(); precision < digitsMax; precision++) {
      var candidate = exact.round(new MathContext(precision, RoundingMode.HALF_EVEN));
      if (candidate.compareTo(below) > 0 && candidate.compareTo(above) < 0) {
        return Digits.of(candidate);
      }
    }
    return Digits.of(exact.round(new MathContext(digitsMax, RoundingMode.HALF_EVEN)));
  }

  /** Plain notation for exponents -4 … {@code fixedLimit} - 1, else scientific. */
  private static void writeShortest(Digits digits, int fixedLimit, ByteSink sink) {
    if (digits.exponent() >= -4 && digits.exponent() < fixedLimit) {
      writeWithPoint(digits, sink);
    } else {
      writeScientific(digits, sink);
    }
  }

  /** As C's {@code %.*g}. */
  private static void writeRounded(
      BigDecimal exact, int precision, boolean isNegative, ByteSink sink) {
    var rounded = Digits.of(exact.abs().round(new MathContext(precision, RoundingMode.HALF_EVEN)));
    if (isNegative) {
      sink.writeByte('-');
    }
    writeShortest(rounded, precision, sink);
  }

  private static void writeWithPoint(Digits digits, ByteSink sink) {
    String text = digits.text();
    int point = digits.exponent() + 1;
    if (point <= 0) {
      sink.writeString("0.");
      writeZeros(-point, sink);
      sink.writeString(text);
    } else if (point >= text.length()) {
      sink.writeString(text);
      writeZeros(point - text.length(), sink);
    } else {
      sink.writeString(text.substring(0, point));
      sink.writeByte('.');
      sink.writeString(text.substring(point));
    }
  }

  private static void writeZeros(int count, ByteSink sink) {
    for (int i = 0; i < count; i++) {
      sink.writeByte('0');
    }
  }

  private static void writeScientific(Digits digits, ByteSink sink) {
    sink.writeByte(digits.text().charAt(0));
    if (digits.length() > 1) {
      sink.writeByte('.');
      sink.writeString(digits.text().substring(1));
    }
    sink.writeByte('e');
    sink.writeByte(digits.exponent() < 0 ? '-' : '+');
    int exponent = Math.abs(digits.exponent());
    if (exponent < 10) {
      sink.writeByte('0');
    }
    sink.writeDecimal(exponent);
  }

  /**
   * Significant digits without trailing zeros.
   *
   * @param text the digits, at least one
   * @param exponent the power of ten of the first digit
   */
  private record Digits(String text, int exponent) {

    static Digits parse(String javaText) {
      int mark = javaText.indexOf('E');
      if (mark < 0) {
        return of(new BigDecimal(javaText));
      }
      // One digit, the point, and either a lone 0 or digits that do not end in one.
      String rest = javaText.substring(2, javaText.charAt(mark - 1) == '0' ? mark - 1 : mark);
      return new Digits(
          javaText.charAt(0) + rest, Integer.parseInt(javaText, mark + 1, javaText.length(), 10));
    }

    static Digits of(BigDecimal value) {
      if (value.signum() == 0) {
        return new Digits("0", 0);
      }
      var stripped = value.stripTrailingZeros();
      String text = stripped.unscaledValue().toString();
      return new Digits(text, text.length() - 1 - stripped.scale());
    }

    int length() {
      return text.length();
    }

    String scientific() {
      return text.charAt(0) + "." + text.substring(1) + "0e" + exponent;
    }

    Digits rounded(int precision) {
      return of(
          new BigDecimal(scientific()).round(new MathContext(precision, RoundingMode.HALF_UP)));
    }
  }
}
