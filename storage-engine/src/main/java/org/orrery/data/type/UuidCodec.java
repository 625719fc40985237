package org.orrery.data.type;

import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;

/** uuid: sixteen bytes; a dash may follow every group of four digits, braces may enclose all. */
final class UuidCodec implements TypeCodec {

  private static final int BYTES = 16;

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    int at = offset;
    int end = offset + length;
    boolean isBraced = at < end && text[at] == '{';
    if (isBraced) {
      at++;
    }
    byte[] decoded = new byte[BYTES];
    for (int i = 0; i < BYTES; i++) {
      int high = at < end ? Ascii.hexDigit(text[at]) : -1;
      int low = at + 1 < end ? Ascii.hexDigit(text[at + 1]) : -1;
      if (high < 0 || low < 0) {
        throw TypeErrors.invalidSyntax("uuid", text, offset, length);
      }
      decoded[i] = (byte) (high << 4 | low);
      at += 2;
      if (i % 2 == 1 && i < BYTES - 1 && at < end && text[at] == '-') {
        at++;
      }
    }
    if (isBraced) {
      if (at >= end || text[at] != '}') {
        throw TypeErrors.invalidSyntax("uuid", text, offset, length);
      }
      at++;
    }
    if (at != end) {
      throw TypeErrors.invalidSyntax("uuid", text, offset, length);
    }
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, decoded, 0, BYTES);
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    var vector = (BytesVector) source;
    byte[] data = vector.data();
    int start = vector.offsets()[row];
    Ascii.writeHex(data, start, start + 4, sink);
    for (int i = 4; i <= 10; i += 2) {
      sink.writeByte('-');
      Ascii.writeHex(data, start + i, start + (i == 10 ? BYTES : i + 2), sink);
    }
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    TypeErrors.checkLength(length, BYTES);
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, bytes, offset, length);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    ((BytesVector) source).writeTo(row, sink);
  }
}
