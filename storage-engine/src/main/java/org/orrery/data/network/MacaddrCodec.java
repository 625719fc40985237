package org.orrery.data.network;

import java.util.regex.Pattern;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;

/** macaddr: {@code 08:00:2b:01:02:03}, in memory a number of 48 bits. */
public final class MacaddrCodec implements TypeCodec {

  private static final int BYTES = 6;

  /** The ways to write an address; an x stands for a hexadecimal digit. */
  private static final Pattern FORMS =
      Pattern.compile(
          "x{1,2}([:-])x{1,2}(?:\\1x{1,2}){4}|x{6}[:-]?x{6}|x{4}([.-])x{4}\\2x{4}"
              .replace("x", "[0-9a-fA-F]"));

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    String written = ByteArrays.string(text, offset, length).trim();
    if (!FORMS.matcher(written).matches()) {
      throw TypeErrors.invalidSyntax("macaddr", written);
    }
    long value = 0;
    for (int at = 0; at < written.length(); ) {
      int first = Character.digit(written.charAt(at++), 16);
      if (first >= 0) {
        // Octets may be written with one digit.
        int second = at < written.length() ? Character.digit(written.charAt(at++), 16) : -1;
        value = value << 8 | (second < 0 ? first : first << 4 | second);
      }
    }
    target.setNotNull(row);
    ((LongVector) target).setLong(row, value);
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
