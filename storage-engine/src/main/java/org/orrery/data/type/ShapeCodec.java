package org.orrery.data.type;

import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;

/** The geometric types; {@link Shape} and {@link ShapeText} describe their forms. */
record ShapeCodec(Shape.Kind kind) implements TypeCodec {

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    ShapeText.parse(kind, text, offset, length).store(target, row);
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    ShapeText.write(Shape.read(kind, source, row), settings.extraFloatDigits(), sink);
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    Shape.receive(kind, bytes, offset, length).store(target, row);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    ((BytesVector) source).writeTo(row, sink);
  }
}
