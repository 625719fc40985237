package org.orrery.data.hstore;

import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;

/** {@code hstore}: {@link Hstore}. */
public final class HstoreCodec implements TypeCodec {

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    Hstore.store(Hstore.parse(ByteArrays.string(text, offset, length)), target, row);
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    HstoreCursor.of((BytesVector) source, row).writeText(sink);
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    Hstore.store(Hstore.read(bytes, offset, length), target, row);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    ((BytesVector) source).writeTo(row, sink);
  }
}
