package org.orrery.sql.exec.sort;

import java.util.Objects;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.hstore.HstoreCursor;
import org.orrery.data.json.JsonOrder;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RangeBound;
import org.orrery.data.type.RangeValue;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.search.SearchOrder;

/**
 * Writes values that have parts as bytes in their order, so that a sort takes each apart only once.
 */
final class OrderedBytes {

  private OrderedBytes() {}

  /** Whether a type has such bytes. An {@code oidvector} has none: its length comes first. */
  static boolean suits(SqlType type) {
    SqlType element = type.isArray() ? type.element() : null;
    if (element != null) {
      return type != BuiltinTypes.OIDVECTOR
          && !element.isDefined()
          && (TypeOrder.isOfLongs(element)
              || element.kind() == PhysicalKind.DOUBLE
              || ValueOrder.isBytewise(element)
              || isOfRanges(element));
    }
    return type == BuiltinTypes.JSONB
        || type == BuiltinTypes.TSVECTOR
        || type == BuiltinTypes.HSTORE
        || isOfRanges(type);
  }

  /** Whether a type is a built-in range or multirange of integers or times. */
  private static boolean isOfRanges(SqlType type) {
    return (type.variety() == SqlType.Variety.RANGE || type.variety() == SqlType.Variety.MULTIRANGE)
        && !type.isDefined()
        && TypeOrder.isOfLongs(type.boundType());
  }

  /** Writes a value that is not NULL. Those that can be elements end so that more may follow. */
  static void write(SqlType type, Vector values, int row, ByteSink key) {
    if (values instanceof LongVector longs) {
      key.writeLong(longs.getLong(row) ^ Long.MIN_VALUE);
    } else if (values instanceof DoubleVector doubles) {
      key.writeLong(DoubleVector.sortable(doubles.getDouble(row)) ^ Long.MIN_VALUE);
    } else if (type.isArray()) {
      writeArray(
          ArrayValue.read(Objects.requireNonNull(type.element()), (BytesVector) values, row), key);
    } else if (type == BuiltinTypes.JSONB) {
      JsonOrder.writeSortKey((BytesVector) values, row, key);
    } else if (type == BuiltinTypes.TSVECTOR) {
      SearchOrder.writeSortKey(values, row, key);
    } else if (type == BuiltinTypes.HSTORE) {
      HstoreCursor.writeSortKey((BytesVector) values, row, key);
    } else if (isOfRanges(type)) {
      for (RangeValue range : RangeValue.all(type, values, row)) {
        writeBound(range.lower(), key);
        writeBound(range.upper(), key);
      }
      key.writeByte(0);
    } else {
      writeString((BytesVector) values, row, key);
    }
  }

  /** By elements, NULL last, then by length and shape. */
  private static void writeArray(ArrayValue array, ByteSink key) {
    Vector elements = array.elements();
    for (int i = 0; i < array.count(); i++) {
      key.writeByte(elements.isNull(i) ? 2 : 1);
      if (!elements.isNull(i)) {
        write(array.elementType(), elements, i, key);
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

  private static void writeBound(RangeBound bound, ByteSink key) {
    if (bound.value() instanceof Long value) {
      key.writeByte(2);
      key.writeLong(value ^ Long.MIN_VALUE);
      key.writeByte(bound.isInclusive() == bound.isLower() ? 0 : 1);
    } else {
      key.writeByte(bound.isLower() ? 1 : 3);
    }
  }

  /** A zero ends the string; its own bytes 0 and 1 follow a 1. */
  private static void writeString(BytesVector strings, int row, ByteSink key) {
    byte[] data = strings.data();
    int written = strings.offsets()[row];
    int end = written + strings.lengths()[row];
    for (int at = written; at < end; at++) {
      if ((data[at] & ~1) == 0) {
        key.writeBytes(data, written, at - written);
        key.writeByte(1);
        written = at;
      }
    }
    key.writeBytes(data, written, end - written);
    key.writeByte(0);
  }
}
