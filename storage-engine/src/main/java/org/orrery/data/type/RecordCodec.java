package org.orrery.data.type;

import java.util.Arrays;
import org.orrery.base.error.OrreryException;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;

/** record: anonymous rows; text {@code (1,"a b",)}. Cannot be read from text. */
final class RecordCodec implements TypeCodec {

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    throw OrreryException.notSupported("input of anonymous composite types is not implemented");
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    var fields = RecordValue.read((BytesVector) source, row);
    formatText(fields, fields.types().size(), settings, sink);
  }

  /** Writes the first fields of a record; those it does not have are NULL. */
  static void formatText(RecordValue fields, int count, FormatSettings settings, ByteSink sink) {
    sink.writeByte('(');
    for (int i = 0; i < count; i++) {
      if (i > 0) {
        sink.writeByte(',');
      }
      if (i < fields.types().size() && !fields.values().get(i).isNull(0)) {
        int start = sink.length();
        fields.types().get(i).codec().formatText(fields.values().get(i), 0, settings, sink);
        quote(sink, start);
      }
    }
    sink.writeByte(')');
  }

  private static void quote(ByteSink sink, int start) {
    if (!needsQuotes(sink.array(), start, sink.length())) {
      return;
    }
    byte[] plain = Arrays.copyOfRange(sink.array(), start, sink.length());
    sink.truncate(start);
    sink.writeByte('"');
    for (byte b : plain) {
      if (b == '"' || b == '\\') {
        sink.writeByte(b);
      }
      sink.writeByte(b);
    }
    sink.writeByte('"');
  }

  private static boolean needsQuotes(byte[] text, int start, int end) {
    for (int at = start; at < end; at++) {
      int c = text[at];
      if (c == '"' || c == '\\' || c == '(' || c == ')' || c == ',' || Ascii.isSpace(c)) {
        return true;
      }
    }
    return start == end;
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    RecordValue sent = RecordValue.read(bytes, offset, length, true);
    var sink = new ByteSink(length);
    RecordValue.write(sent.types(), sent.values(), 0, sink);
    RecordValue.writeNames(sent.names(), sink);
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, sink);
  }

  @Override
  public void readStored(byte[] bytes, int offset, int length, Vector target, int row) {
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, bytes, offset, length);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    RecordValue.read((BytesVector) source, row).writeSent(sink);
  }
}
