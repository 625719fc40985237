package org.orrery.data.type;

import java.nio.ByteBuffer;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.data.cube.Cube;
import org.orrery.data.hstore.HstoreCursor;
import org.orrery.data.json.JsonOrder;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.text.FoldedText;

/**
 * PostgreSQL's order of values that are part of others: elements of arrays, fields of rows, bounds
 * of ranges.
 */
public final class TypeOrder {
  private static final long SECOND_MICROS = 1_000_000;

  private TypeOrder() {}

  /** Whether a type's values are longs that need all 64 bits and have no sign. */
  public static boolean isUnsigned(SqlType type) {
    SqlType base = type.base();
    return base == BuiltinTypes.PG_LSN
        || base == BuiltinTypes.XID8
        || base == BuiltinTypes.MACADDR8;
  }

  /** Whether a type's values are longs, and ordered as Java orders longs. */
  public static boolean isOfLongs(SqlType type) {
    return type.kind() == PhysicalKind.LONG && !isUnsigned(type);
  }

  /** Whether a type's values are in the order of their bytes. */
  public static boolean isBytewise(SqlType type) {
    return type == BuiltinTypes.TEXT
        || type == BuiltinTypes.VARCHAR
        || type == BuiltinTypes.NAME
        || type == BuiltinTypes.PG_NODE_TREE
        || type == BuiltinTypes.LTREE
        || type == BuiltinTypes.BYTEA
        || type == BuiltinTypes.BIT
        || type == BuiltinTypes.VARBIT
        || type == BuiltinTypes.UUID
        || type == BuiltinTypes.INET
        || type == BuiltinTypes.CIDR
        || type == BuiltinTypes.UNKNOWN;
  }

  /** Orders two values of a type that are not NULL. */
  public static int compare(SqlType type, Vector a, int rowA, Vector b, int rowB) {
    if (a instanceof LongVector longs && isUnsigned(type)) {
      return Long.compareUnsigned(longs.getLong(rowA), ((LongVector) b).getLong(rowB));
    }
    if (!(a instanceof BytesVector left && b instanceof BytesVector right)) {
      return PlainOrder.compare(a, rowA, b, rowB);
    }
    SqlType element = type.element();
    if (type.isArray() && element != null) {
      return ArrayOrder.compare(element, left, rowA, right, rowB);
    }
    if (type == BuiltinTypes.BPCHAR) {
      return CharacterTypes.comparePadded(left, rowA, right, rowB);
    }
    if (type == BuiltinTypes.CITEXT) {
      return FoldedText.compare(left, rowA, right, rowB);
    }
    if (type == BuiltinTypes.JSONB) {
      return JsonOrder.compare(left, rowA, right, rowB);
    }
    if (type == BuiltinTypes.HSTORE) {
      return HstoreCursor.compare(left, rowA, right, rowB);
    }
    if (type == GeometricTypes.CUBE) {
      return Cube.read(a, rowA).compareTo(Cube.read(b, rowB));
    }
    if (type == BuiltinTypes.TIMETZ) {
      return compareZoned(left, rowA, right, rowB);
    }
    return switch (type.variety()) {
      case RANGE ->
          RangeValue.read(type.boundType(), a, rowA)
              .compareTo(RangeValue.read(type.boundType(), b, rowB));
      case MULTIRANGE ->
          Ranges.compare(RangeValue.all(type, a, rowA), RangeValue.all(type, b, rowB));
      case COMPOSITE, PSEUDO -> compareRecords(type, a, rowA, b, rowB);
      case DOMAIN -> compare(type.base(), a, rowA, b, rowB);
      case BASE, ENUM -> PlainOrder.compare(a, rowA, b, rowB);
    };
  }

  /** Orders two times with zones: by the time in UTC, then by the zone. */
  private static int compareZoned(BytesVector a, int rowA, BytesVector b, int rowB) {
    var left = ByteBuffer.wrap(a.data(), a.offsets()[rowA], 12).slice();
    var right = ByteBuffer.wrap(b.data(), b.offsets()[rowB], 12).slice();
    int order =
        Long.compare(
            left.getLong(0) + left.getInt(8) * SECOND_MICROS,
            right.getLong(0) + right.getInt(8) * SECOND_MICROS);
    return order == 0 ? Integer.compare(left.getInt(8), right.getInt(8)) : order;
  }

  static int compareNullable(SqlType type, Vector a, Vector b, int row) {
    return a.isNull(row) || b.isNull(row)
        ? Boolean.compare(a.isNull(row), b.isNull(row))
        : compare(type, a, row, b, row);
  }

  /**
   * Orders two rows field by field; NULL equals NULL and is above all values.
   *
   * @param type the type of both; {@code record} when only the rows know
   */
  public static int compareRecords(SqlType type, Vector left, int rowA, Vector right, int rowB) {
    var a = new RecordFields((BytesVector) left, rowA, type);
    var b = new RecordFields((BytesVector) right, rowB, type);

    for (int i = 0; i < Math.min(a.count(), b.count()); i++) {
      SqlType field = a.type();
      if (field != b.type()) {
        throw OrreryException.of(
            SqlState.DATATYPE_MISMATCH,
            "cannot compare dissimilar column types %s and %s at record column %d",
            TypeNames.format(field, -1),
            TypeNames.format(b.type(), -1),
            i + 1);
      }
      int order = a.compareNext(b);
      if (order != 0) {
        return order;
      }
    }
    if (a.count() != b.count()) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "cannot compare record types with different numbers of columns");
    }
    return 0;
  }
}
