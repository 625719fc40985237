package org.orrery.sql.function.aggregate;

import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.xml.XmlText;

/** {@code xmlagg}: values one after the other. */
final class XmlState implements StateAccumulator.State {

  private @Nullable StringBuilder text;

  @Override
  public void add(Vector[] arguments, int row) {
    if (!arguments[0].isNull(row)) {
      append(((BytesVector) arguments[0]).getString(row));
    }
  }

  private void append(String value) {
    if (text == null) {
      text = new StringBuilder(value);
    } else {
      text.append(XmlText.body(value));
    }
  }

  @Override
  public void result(Vector target, int row) {
    if (text == null) {
      target.setNull(row);
    } else {
      ((BytesVector) target).setString(row, text.toString());
    }
  }

  @Override
  public long retainedBytes() {
    return text == null ? 16 : 2L * text.capacity();
  }
}
