package org.orrery.data.network;

import org.orrery.data.ByteSink;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;

/** macaddr: {@code 08:00:2b:01:02:03}, in memory a number of 48 bits. */
public final class MacaddrCodec implements TypeCodec {

  private static final int BYTES = 6;

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    String written = TypeErrors.string(text, offset, length).trim();
    int[] groups = groups(written);
    if (groups.length == 0) {
      throw TypeErrors.invalidSyntax("macaddr", written);
    }
    String digits = written.replaceAll("[:.-]", "");
    if (groups.length == BYTES) {
      // Octets may be written with one digit.
      var all = new StringBuilder();
      for (String octet : written.split("[:-]")) {
        all.append(octet.length() == 1 ? "0" : "").append(octet);
      }
      digits = all.toString();
    }
    if (digits.length() != 2 * BYTES) {
      throw TypeErrors.invalidSyntax("macaddr", written);
    }
    target.setNotNull(row);
    ((LongVector) target).setLong(row, Long.parseLong(digits, 16));
  }

  /** Lengths of the groups of digits; none when the text is not an address. */
  private static int[] groups(String text) {
    boolean isRight =
        text.matches("[0-9a-fA-F]{1,2}(:[0-9a-fA-F]{1,2}){5}")
            || text.matches("[0-9a-fA-F]{1,2}(-[0-9a-fA-F]{1,2}){5}")
            || text.matches("[0-9a-fA-F]{6}[:-][0-9a-fA-F]{6}")
            || text.matches("[0-9a-fA-F]{4}([.-])[0-9a-fA-F]{4}\\1[0-9a-fA-F]{4}")
            || text.matches("[0-9a-fA-F]{12}");
    return isRight ? new int[text.split("[:.-]", -1).length] : new int[0];
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    format(((LongVector) source).getLong(row), BYTES, sink);
  }

  /** Writes the lowest bytes of a value in hex, with colons between them. */
  static void format(long value, int bytes, ByteSink sink) {
    for (int i = bytes - 1; i >= 0; i--) {
      int octet = (int) (value >> (8 * i)) & 0xff;
      sink.writeByte(Character.forDigit(octet >> 4, 16));
      sink.writeByte(Character.forDigit(octet & 15, 16));
      if (i > 0) {
        sink.writeByte(':');
      }
    }
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    TypeErrors.checkLength(length, BYTES);
    long value = 0;
    for (int i = 0; i < BYTES; i++) {
      value = value << 8 | (bytes[offset + i] & 0xff);
    }
    target.setNotNull(row);
    ((LongVector) target).setLong(row, value);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    long value = ((LongVector) source).getLong(row);
    for (int i = BYTES - 1; i >= 0; i--) {
      sink.writeByte((int) (value >> (8 * i)));
    }
  }
}
