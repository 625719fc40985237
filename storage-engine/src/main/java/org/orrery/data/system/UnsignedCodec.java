package org.orrery.data.system;

import org.orrery.data.ByteSink;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;

/** oid, xid, cid (32 bits, kept as 0 … 2³²−1) and xid8 (64 bits, kept as the same bits). */
public final class UnsignedCodec implements TypeCodec {

  private final String typeName;
  private final int width;
  private final boolean isLenient;

  /**
   * A codec of unsigned numbers.
   *
   * @param width bytes of the binary form: 4 or 8
   * @param isLenient whether text reads as its leading digits, also octal or hexadecimal ones, as
   *     xid's does
   */
  public UnsignedCodec(String typeName, int width, boolean isLenient) {
    this.typeName = typeName;
    this.width = width;
    this.isLenient = isLenient;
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
    int end = offset + length;
    int at = Ascii.skipSpaces(text, offset, end);
    boolean isNegative = false;
    if (at < end && (text[at] == '-' || text[at] == '+')) {
      isNegative = text[at] == '-';
      at++;
    }
    int radix = isLenient && at < end && text[at] == '0' ? 8 : 10;
    if (radix == 8 && at + 1 < end && (text[at + 1] == 'x' || text[at + 1] == 'X')) {
      radix = 16;
      at += 2;
    }
    int first = at;
    long value = 0;
    for (; at < end && Character.digit(text[at], radix) >= 0; at++) {
      value = value * radix + Character.digit(text[at], radix);
      if (width == 4 && value > 0xffff_ffffL && !isLenient) {
        throw TypeErrors.valueOutOfRange(typeName, text, offset, length);
      }
    }
    if (!isLenient && (at == first || Ascii.skipSpaces(text, at, end) != end)) {
      throw TypeErrors.invalidSyntax(typeName, text, offset, length);
    }
    long signed = isNegative ? -value : value;
    target.setNotNull(row);
    ((LongVector) target).setLong(row, width == 4 ? signed & 0xffff_ffffL : signed);
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    long value = ((LongVector) source).getLong(row);
    if (value < 0) {
      sink.writeString(Long.toUnsignedString(value));
    } else {
      sink.writeDecimal(value);
    }
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    TypeErrors.checkLength(length, width);
    long value =
        width == 4 ? Ascii.readInt(bytes, offset) & 0xffff_ffffL : Ascii.readLong(bytes, offset);
    target.setNotNull(row);
    ((LongVector) target).setLong(row, value);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    long value = ((LongVector) source).getLong(row);
    if (width == 4) {
      sink.writeInt((int) value);
    } else {
      sink.writeLong(value);
    }
  }
}
