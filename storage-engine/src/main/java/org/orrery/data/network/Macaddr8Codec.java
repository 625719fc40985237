package org.orrery.data.network;

import java.util.regex.Pattern;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;

/** macaddr8: eight octets; six are read as those around {@code ff:fe}. */
public final class Macaddr8Codec implements TypeCodec {

  private static final int BYTES = 8;
  private static final int SHORT_BYTES = 6;
  private static final Pattern SEPARATOR = Pattern.compile("[:.-]");

  /** Octets with one sort of separator between some of them. */
  private static final Pattern OCTETS =
      Pattern.compile(
          "(?:[0-9a-fA-F]{2})++(?:([:.-])(?:[0-9a-fA-F]{2})++(?:\\1(?:[0-9a-fA-F]{2})++)*+)?");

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
    String digits = SEPARATOR.matcher(written).replaceAll("");
    boolean isRight =
        (digits.length() == 12 || digits.length() == 16) && OCTETS.matcher(written).matches();
    if (!isRight) {
      throw TypeErrors.invalidSyntax("macaddr8", written);
    }
    String all =
        digits.length() == 12 ? digits.substring(0, 6) + "fffe" + digits.substring(6) : digits;
    target.setNotNull(row);
    ((LongVector) target).setLong(row, Long.parseUnsignedLong(all, 16));
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    MacaddrCodec.format(((LongVector) source).getLong(row), BYTES, sink);
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    long value;
    if (length == SHORT_BYTES) {
      int high = Ascii.readInt(bytes, offset) >>> 8;
      value = (long) high << 40 | 0xfffeL << 24 | (Ascii.readInt(bytes, offset + 2) & 0xffffff);
    } else {
      TypeErrors.checkLength(length, BYTES);
      value = Ascii.readLong(bytes, offset);
    }
    target.setNotNull(row);
    ((LongVector) target).setLong(row, value);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    sink.writeLong(((LongVector) source).getLong(row));
  }
}
