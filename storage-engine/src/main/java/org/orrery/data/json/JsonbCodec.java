package org.orrery.data.json;

import org.orrery.base.error.OrreryException;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;
import org.orrery.data.text.CharacterTypes;

/**
 * jsonb. In memory: its canonical text, keys unique and ordered by length, then bytes, numbers as
 * numeric writes them. Binary form: a version byte of 1, then the text.
 */
public final class JsonbCodec implements TypeCodec {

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
    store(text, offset, length, target, row);
  }

  private static void store(byte[] text, int offset, int length, Vector target, int row) {
    ByteSink sink = JsonbText.of(text, offset, offset + length);
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, sink);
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
      throw OrreryException.uncoded("unsupported jsonb version number %d", bytes[offset]);
    }
    CharacterTypes.checkUtf8(bytes, offset + 1, length - 1);
    store(bytes, offset + 1, length - 1, target, row);
  }

  @Override
  public void readStored(byte[] bytes, int offset, int length, Vector target, int row) {
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, bytes, offset + 1, length - 1);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    sink.writeByte(VERSION);
    formatText(source, row, FormatSettings.DEFAULT, sink);
  }
}
