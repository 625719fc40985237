package org.orrery.data.number;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;

/** money: {@code $1,234.56}, negative with a minus before it. In memory and binary: hundredths. */
public final class MoneyCodec implements TypeCodec {
  /** What comes before the digits, the units, the fraction, and what comes after them. */
  private static final Pattern AMOUNT =
      Pattern.compile(
          "\\s*+[$]?+\\s*+([-+(]?+)\\s*+[$]?+\\s*+([\\d,]*+)(?:[.]([\\d,]*+))?+([-+)$\\s]*+)");

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    String given = ByteArrays.string(text, offset, length);
    Matcher amount = AMOUNT.matcher(given);
    if (!amount.matches()) {
      throw TypeErrors.invalidSyntax("money", given);
    }
    boolean isNegative =
        amount.group(1).equals("-") || amount.group(1).equals("(") || amount.group(4).contains("-");
    // As in PostgreSQL, an amount without digits is zero.
    String whole = NumericText.withoutLeadingZeros("0" + amount.group(2).replace(",", ""));
    if (whole.length() > NumericText.PLAIN_DIGITS_MAX) {
      throw TypeErrors.valueOutOfRange("money", text, offset, length);
    }
    // The third digit decides how the amount is rounded.
    String fraction = Objects.requireNonNullElse(amount.group(3), "").replace(",", "") + "000";
    BigInteger hundredths =
        new BigDecimal(whole + "." + fraction.substring(0, 3))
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
