package org.orrery.data.xml;

import java.nio.charset.StandardCharsets;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.text.CharacterTypes;

/** xml: any content of an element, kept as it was written. */
public final class XmlCodec implements TypeCodec {

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    XmlText.validate(ByteArrays.string(text, offset, length), settings.xml().isDocument());
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, text, offset, length);
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    String text = ((BytesVector) source).getString(row);
    // PostgreSQL takes a first newline for the end of a declaration, even where there is none.
    sink.writeString(text.startsWith("\n") ? text.substring(1) : XmlText.shown(text));
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    CharacterTypes.checkUtf8(bytes, offset, length);
    XmlText.validate(ByteArrays.string(bytes, offset, length), false);
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, bytes, offset, length);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    byte[] shown =
        XmlText.shown(((BytesVector) source).getString(row)).getBytes(StandardCharsets.UTF_8);
    sink.writeBytes(shown, 0, shown.length);
  }
}
