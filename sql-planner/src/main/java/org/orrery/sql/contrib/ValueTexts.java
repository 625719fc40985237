package org.orrery.sql.contrib;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;

/** Single values as their text and back, for functions that move values between types. */
final class ValueTexts {

  private ValueTexts() {}

  /** The text of a row's value; null for NULL. */
  static @Nullable String format(EvaluationContext context, SqlType type, Vector values, int row) {
    if (values.isNull(row)) {
      return null;
    }
    var sink = new ByteSink(32);
    type.codec().formatText(values, row, context.format(), sink);
    return sink.toString();
  }

  /** A vector of the one value that a text means for a column. */
  static Vector parse(EvaluationContext context, SqlType.Attribute column, @Nullable String text) {
    Vector value = Vector.allocate(column.type().kind(), 1);
    if (text == null) {
      value.setNull(0);
    } else {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      column
          .type()
          .codec()
          .parseText(bytes, 0, bytes.length, column.typmod(), context.format(), value, 0);
    }
    return value;
  }
}
