package org.orrery.data.json;

import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.text.CharacterTypes;

/** json: any valid JSON, kept as it was written. */
public final class JsonCodec implements TypeCodec {

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    JsonParser.validate(ByteArrays.string(text, offset, length));
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, text, offset, length);
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    formatBinary(source, row, sink);
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    CharacterTypes.checkUtf8(bytes, offset, length);
    JsonParser.validate(ByteArrays.string(bytes, offset, length));
    readStored(bytes, offset, length, target, row);
  }

  @Override
  public void readStored(byte[] bytes, int offset, int length, Vector target, int row) {
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, bytes, offset, length);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    ((BytesVector) source).writeTo(row, sink);
  }
}
