package org.orrery.data.json.path;

import org.orrery.base.error.OrreryException;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;
import org.orrery.data.text.CharacterTypes;

/** jsonpath. In memory: its canonical text. Binary form: a version byte of 1, then the text. */
public final class JsonPathCodec implements TypeCodec {

  private static final int VERSION = 1;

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
    ((BytesVector) target)
        .setString(row, JsonPath.parse(ByteArrays.string(text, offset, length)).toString());
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    ((BytesVector) source).writeTo(row, sink);
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    if (length < 1) {
      throw TypeErrors.insufficientData();
    }
    if (bytes[offset] != VERSION) {
      throw OrreryException.uncoded("unsupported jsonpath version number: %d", bytes[offset]);
    }
    CharacterTypes.checkUtf8(bytes, offset + 1, length - 1);
    parseText(bytes, offset + 1, length - 1, typmod, FormatSettings.DEFAULT, target, row);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    sink.writeByte(VERSION);
    formatText(source, row, FormatSettings.DEFAULT, sink);
  }
}
