package org.orrery.sql.function.collation;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.orrery.base.error.OrreryException;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.hstore.HstoreCursor;
import org.orrery.data.json.JsonOrder;
import org.orrery.data.number.DecimalKeys;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RangeBound;
import org.orrery.data.type.RangeValue;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.search.SearchOrder;

/**
 * Writes values that storage cannot order, such as arrays and {@code jsonb}, as bytes in their
 * order. Equal values get equal bytes. So a sort takes each value apart only once, and an index can
 * give ranges of them.
 *
 * <p>Indexes keep these keys in files, so the bytes of the types that {@link #areIndexed} are
 * fixed.
 */
public final class OrderKeys {

  /** The key of a value. */
  public static final FunctionDef FUNCTION =
      FunctionDef.internal(
          14_963,
          "pg_orrery_order_key",
          List.of(BuiltinTypes.ANY),
          BuiltinTypes.BYTEA,
          true,
          FunctionDef.Volatility.IMMUTABLE,
          Kernels.typed((types, _) -> kernel(types.getFirst().base())));

  private OrderKeys() {}

  private static ScalarKernel kernel(SqlType type) {
    if (!areIndexed(type)) {
      throw OrreryException.notSupported("type %s has no order key", TypeNames.format(type, -1));
    }
    return (_, arguments, selection, count, result) -> {
      var key = new ByteSink(64);
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        key.truncate(0);
        write(type, arguments[0], row, key);
        ((BytesVector) result).setBytes(row, key.array(), 0, key.length());
      }
    };
  }

  /** Whether a function is {@link #FUNCTION}. */
  public static boolean isKey(FunctionDef function) {
    return function.oid() == FUNCTION.oid();
  }

  /** Whether an index keeps a type's keys. Nobody asks for documents or hstores in order. */
  public static boolean areIndexed(SqlType type) {
    return exist(type) && type != BuiltinTypes.TSVECTOR && type != BuiltinTypes.HSTORE;
  }

  /** Whether a type has keys. An {@code oidvector} has none: its length comes first. */
  public static boolean exist(SqlType type) {
    SqlType element = type.isArray() ? type.element() : null;
    if (element != null) {
      return type != BuiltinTypes.OIDVECTOR
          && !element.isDefined()
          && (TypeOrder.isOfLongs(element)
              || element.kind() == PhysicalKind.DOUBLE
              || element == BuiltinTypes.NUMERIC
              || TypeOrder.isBytewise(element)
              || isOfRanges(element));
    }
    return type == BuiltinTypes.JSONB
        || type == BuiltinTypes.TSVECTOR
        || type == BuiltinTypes.HSTORE
        || type == BuiltinTypes.TIMETZ
        || TypeOrder.isUnsigned(type)
        || isOfRanges(type);
  }

  /** Whether a type is a built-in range or multirange. */
  private static boolean isOfRanges(SqlType type) {
    return (type.variety() == SqlType.Variety.RANGE || type.variety() == SqlType.Variety.MULTIRANGE)
        && !type.isDefined();
  }

  /** Writes a value that is not NULL. Those that can be elements end so that more may follow. */
  public static void write(SqlType type, Vector values, int row, ByteSink key) {
    if (values instanceof LongVector longs) {
      key.writeLong(longs.getLong(row) ^ (TypeOrder.isUnsigned(type) ? 0 : Long.MIN_VALUE));
    } else if (values instanceof DoubleVector doubles) {
      key.writeLong(DoubleVector.sortable(doubles.getDouble(row)) ^ Long.MIN_VALUE);
    } else if (values instanceof NumericVector numerics) {
      writeNumeric(numerics.getNumeric(row), key);
    } else if (type == BuiltinTypes.TIMETZ) {
      writeZonedTime((BytesVector) values, row, key);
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
    if (bound.value() == null) {
      key.writeByte(bound.isLower() ? 1 : 3);
      return;
    }
    key.writeByte(2);
    if (bound.value() instanceof Numeric value) {
      writeNumeric(value, key);
    } else {
      key.writeLong((Long) bound.value() ^ Long.MIN_VALUE);
    }
    key.writeByte(bound.isInclusive() == bound.isLower() ? 0 : 1);
  }

  private static void writeNumeric(Numeric value, ByteSink key) {
    key.writeByte(
        switch (value.kind()) {
          case NEGATIVE_INFINITY -> 0;
          case FINITE -> 1;
          case INFINITY -> 2;
          case NAN -> 3;
        });
    if (value.isFinite()) {
      DecimalKeys.write(value.value(), key);
    }
  }

  /** By the time in UTC, then by the zone. */
  private static void writeZonedTime(BytesVector times, int row, ByteSink key) {
    var time = ByteBuffer.wrap(times.data(), times.offsets()[row], times.lengths()[row]);
    long micros = time.getLong();
    int secondsWest = time.getInt();
    key.writeLong((micros + TimeUnit.SECONDS.toMicros(secondsWest)) ^ Long.MIN_VALUE);
    key.writeInt(secondsWest ^ Integer.MIN_VALUE);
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
