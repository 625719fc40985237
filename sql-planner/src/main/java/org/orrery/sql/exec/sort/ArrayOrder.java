package org.orrery.sql.exec.sort;

import java.util.Objects;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;

/** The order of arrays whose elements are integers, times, texts or UUIDs. */
final class ArrayOrder {

  private ArrayOrder() {}

  /** Whether a type is of such arrays. An {@code oidvector} is not: its length comes first. */
  static boolean suits(SqlType type) {
    SqlType element = type.isArray() ? type.element() : null;
    return element != null
        && type != BuiltinTypes.OIDVECTOR
        && !element.isDefined()
        && (TypeOrder.isOfLongs(element)
            || element == BuiltinTypes.TEXT
            || element == BuiltinTypes.VARCHAR
            || element == BuiltinTypes.UUID);
  }

  /** Writes bytes in the order of the arrays: by elements, NULL last, then by length and shape. */
  static void writeSortKey(SqlType type, BytesVector arrays, int row, ByteSink key) {
    ArrayValue array = ArrayValue.read(Objects.requireNonNull(type.element()), arrays, row);
    Vector elements = array.elements();
    for (int i = 0; i < array.count(); i++) {
      key.writeByte(elements.isNull(i) ? 2 : 1);
      if (elements.isNull(i)) {
        continue;
      }
      if (elements instanceof LongVector longs) {
        key.writeLong(longs.getLong(i) ^ Long.MIN_VALUE);
      } else {
        // Texts have no zero byte, and UUIDs have one length.
        ((BytesVector) elements).writeTo(i, key);
        key.writeByte(0);
      }
    }
    key.writeByte(0);
    key.writeByte(array.dimensions());
    for (int size : array.sizes()) {
      key.writeInt(size);
    }
    for (int lowerBound : array.lowerBounds()) {
      key.writeInt(lowerBound ^ Integer.MIN_VALUE);
    }
  }
}
