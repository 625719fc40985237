package org.orrery.data.number;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.regex.Pattern;
import org.orrery.data.ByteSink;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;

/** money: {@code $1,234.56}, negative with a minus before it. In memory and binary: hundredths. */
public final class MoneyCodec implements TypeCodec {
  private static final Pattern BEFORE_DIGITS = Pattern.compile("^[-+(]?\\s*[$]?\\s*[-+]?\\s*");
  private static final Pattern AFTER_DIGITS = Pattern.compile("\\s*[-+)]?$");
  private static final Pattern MINUS_AFTER_SYMBOL = Pattern.compile("[$]\\s*-.*");
  private static final Pattern AMOUNT = Pattern.compile("\\d+(\\.\\d*)?|\\.\\d+");

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    String given = TypeErrors.string(text, offset, length);
    String written = given.strip();
    boolean isNegative =
        written.startsWith("(") || written.startsWith("-") || written.endsWith("-");
    String digits =
        AFTER_DIGITS.matcher(BEFORE_DIGITS.matcher(written).replaceFirst("")).replaceFirst("");
    isNegative |= MINUS_AFTER_SYMBOL.matcher(written).matches();
    // As in PostgreSQL, an amount without digits is zero.
    String plain = digits.isEmpty() ? "0" : digits.replace(",", "");
    if (!AMOUNT.matcher(plain).matches()) {
      throw TypeErrors.invalidSyntax("money", given);
    }
    BigInteger hundredths =
        new BigDecimal(plain.endsWith(".") ? plain + "0" : plain)
            .movePointRight(2)
            .setScale(0, RoundingMode.HALF_UP)
            .toBigInteger();
    hundredths = isNegative ? hundredths.negate() : hundredths;
    if (hundredths.bitLength() >= Long.SIZE) {
      throw TypeErrors.valueOutOfRange("money", text, offset, length);
    }
    target.setNotNull(row);
    ((LongVector) target).setLong(row, hundredths.longValue());
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    long value = ((LongVector) source).getLong(row);
    String digits = Long.toString(value).replace("-", "");
    digits = "0".repeat(Math.max(0, 3 - digits.length())) + digits;
    var text = new StringBuilder(digits).insert(digits.length() - 2, '.');
    for (int at = digits.length() - 5; at > 0; at -= 3) {
      text.insert(at, ',');
    }
    sink.writeString((value < 0 ? "-$" : "$") + text);
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    TypeErrors.checkLength(length, 8);
    target.setNotNull(row);
    ((LongVector) target).setLong(row, Ascii.readLong(bytes, offset));
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    sink.writeLong(((LongVector) source).getLong(row));
  }
}
