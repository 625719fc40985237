package org.orrery.data.type;

import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;

/** Enums: labels as text and on the wire, {@link EnumLabels numbers} in memory. */
final class EnumCodec implements TypeCodec {

  private final String typeName;
  private final EnumLabels labels;

  EnumCodec(String typeName, EnumLabels labels) {
    this.typeName = typeName;
    this.labels = labels;
  }

  EnumLabels labels() {
    return labels;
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
    int index = labels.indexOf(text, offset, length);
    if (index < 0) {
      throw OrreryException.of(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "invalid input value for enum %s: \"%s\"",
          typeName,
          ByteArrays.string(text, offset, length));
    }
    target.setNotNull(row);
    ((LongVector) target).setLong(row, labels.number(index));
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    formatBinary(source, row, sink);
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    parseText(bytes, offset, length, typmod, FormatSettings.DEFAULT, target, row);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    int index = labels.indexOf(((LongVector) source).getLong(row));
    if (index < 0) {
      throw Invariant.broken("a value that enum " + typeName + " does not have");
    }
    byte[] name = labels.name(index);
    sink.writeBytes(name, 0, name.length);
  }
}
