package org.orrery.data.search;

import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;

/** tsvector and tsquery. In memory: their binary forms. */
public enum SearchCodec implements TypeCodec {
  VECTOR {
    @Override
    void parse(String text, ByteSink sink) {
      TsVector.parse(text).write(sink);
    }

    @Override
    String format(byte[] bytes, int offset, int length) {
      return TsVector.read(bytes, offset, length).toString();
    }

    @Override
    public void parseBinary(
        byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
      TsVector.read(bytes, offset, length).checkSent();
      readStored(bytes, offset, length, target, row);
    }

    @Override
    public void readStored(byte[] bytes, int offset, int length, Vector target, int row) {
      target.setNotNull(row);
      TsVectors.normalized(TsVector.read(bytes, offset, length)).store((BytesVector) target, row);
    }
  },
  QUERY {
    @Override
    void parse(String text, ByteSink sink) {
      TsQuery.parse(text).write(sink);
    }

    @Override
    String format(byte[] bytes, int offset, int length) {
      return TsQuery.read(bytes, offset, length).toString();
    }

    @Override
    public void parseBinary(
        byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
      TsQuery.checkSent(bytes, offset, length);
      readStored(bytes, offset, length, target, row);
    }

    @Override
    public void readStored(byte[] bytes, int offset, int length, Vector target, int row) {
      target.setNotNull(row);
      ((BytesVector) target).setBytes(row, bytes, offset, length);
    }
  };

  abstract void parse(String text, ByteSink sink);

  abstract String format(byte[] bytes, int offset, int length);

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    var sink = new ByteSink(length + 16);
    parse(ByteArrays.string(text, offset, length), sink);
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, sink);
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    var vector = (BytesVector) source;
    sink.writeString(format(vector.data(), vector.offsets()[row], vector.lengths()[row]));
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    ((BytesVector) source).writeTo(row, sink);
  }
}
