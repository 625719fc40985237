package org.orrery.sql.function.kernel;

import java.math.BigDecimal;
import java.util.Arrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.Interval;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.data.cube.Cube;
import org.orrery.data.json.JsonNumbers;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.text.FoldedText;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.GeometricTypes;
import org.orrery.data.type.RangeBound;
import org.orrery.data.type.RangeValue;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;

/**
 * Values as bytes that are equal exactly when PostgreSQL's {@code =} holds, for types whose own
 * bytes are not: numbers have trailing zeros or not, two zeros, spaces behind them, capitals in
 * citext, in arrays, ranges, rows and JSON too. Unique indexes keep these bytes in files.
 */
public final class CanonicalValue {

  private static final CanonicalValue WHOLE = new CanonicalValue(false);
  private static final CanonicalValue TRIMMED = new CanonicalValue(true);

  private final boolean isTrimmed;

  private CanonicalValue(boolean isTrimmed) {
    this.isTrimmed = isTrimmed;
  }

  /** Whether values of a type that is kept as bytes may be equal though their bytes differ. */
  public static boolean isNeeded(SqlType type) {
    if (type.isArray()) {
      SqlType element = type.element();
      return element == null || isLoose(element);
    }
    return switch (type.variety()) {
      case RANGE, MULTIRANGE -> isLoose(type.boundType());
      case COMPOSITE -> true;
      case PSEUDO -> type == BuiltinTypes.RECORD;
      case BASE, DOMAIN, ENUM ->
          type.oid() == BuiltinTypes.JSONB.oid()
              || type.oid() == BuiltinTypes.CITEXT.oid()
              || type == GeometricTypes.CUBE;
    };
  }

  /** Whether equal values of a type may differ, as 1.0 and 1.00 do. */
  public static boolean isLoose(SqlType type) {
    return switch (type.kind()) {
      case LONG -> false;
      case DOUBLE, NUMERIC, INTERVAL -> true;
      case BYTES -> type.oid() == BuiltinTypes.BPCHAR.oid() || isNeeded(type);
    };
  }

  /** The bytes of a value that is not NULL. */
  public static byte[] of(SqlType type, Vector source, int row) {
    return WHOLE.bytes(type, source, row);
  }

  /** As {@link #of}, but without the NULLs at the ends of rows, whose types may gain fields. */
  public static byte[] trimmed(SqlType type, Vector source, int row) {
    return TRIMMED.bytes(type, source, row);
  }

  private byte[] bytes(SqlType type, Vector source, int row) {
    var sink = new ByteSink(64);
    write(type, source, row, sink);
    return sink.toByteArray();
  }

  private void write(SqlType type, Vector source, int row, ByteSink sink) {
    switch (source) {
      case LongVector longs -> sink.writeLong(longs.getLong(row));
      case DoubleVector doubles ->
          sink.writeLong(Double.doubleToLongBits(doubles.getDouble(row) + 0.0));
      case NumericVector numerics -> sink.writeString(of(numerics.getNumeric(row)));
      case IntervalVector intervals -> sink.writeString(of(intervals.getInterval(row)));
      case BytesVector bytes -> write(type, bytes, row, sink);
    }
  }

  private void write(SqlType type, BytesVector source, int row, ByteSink sink) {
    if (type.isArray()) {
      SqlType element = type.element();
      ArrayValue array = ArrayValue.read(element == null ? type : element, source, row);
      sink.writeString(Arrays.toString(array.sizes()) + Arrays.toString(array.lowerBounds()));
      int count = array.sizes().length == 0 ? 0 : 1;
      for (int size : array.sizes()) {
        count *= size;
      }
      for (int i = 0; i < count; i++) {
        writePart(array.elementType(), array.elements(), i, sink);
      }
      return;
    }
    switch (type.variety()) {
      case RANGE, MULTIRANGE -> {
        for (RangeValue range : RangeValue.all(type, source, row)) {
          write(range.lower(), sink);
          write(range.upper(), sink);
        }
      }
      case COMPOSITE, PSEUDO -> {
        RecordValue record = RecordValue.read(source, row).named(type);
        int count = record.types().size();
        while (isTrimmed && count > 0 && record.values().get(count - 1).isNull(0)) {
          count--;
        }
        for (int i = 0; i < count; i++) {
          writePart(record.types().get(i), record.values().get(i), 0, sink);
        }
      }
      case BASE, DOMAIN, ENUM -> {
        if (type.oid() == BuiltinTypes.JSONB.oid()) {
          int start = source.offsets()[row];
          JsonNumbers.writeShortest(source.data(), start, start + source.lengths()[row], sink);
        } else if (type.oid() == BuiltinTypes.CITEXT.oid()) {
          byte[] folded = FoldedText.bytes(source, row);
          sink.writeBytes(folded, 0, folded.length);
        } else if (type == GeometricTypes.CUBE) {
          byte[] corners = Cube.read(source, row).canonical().bytes();
          sink.writeBytes(corners, 0, corners.length);
        } else {
          int length = source.lengths()[row];
          int start = source.offsets()[row];
          if (type.oid() == BuiltinTypes.BPCHAR.oid()) {
            length = CharacterTypes.trimmedLength(source.data(), start, length);
          }
          sink.writeBytes(source.data(), start, length);
        }
      }
    }
  }

  /** A part of a value with its length, so that no two values have their bytes in common. */
  private void writePart(SqlType type, Vector source, int row, ByteSink sink) {
    if (source.isNull(row)) {
      sink.writeInt(-1);
      return;
    }
    byte[] bytes = bytes(type, source, row);
    sink.writeInt(bytes.length);
    sink.writeBytes(bytes, 0, bytes.length);
  }

  private void write(RangeBound bound, ByteSink sink) {
    Object value = bound.value();
    sink.writeString(bound.isInclusive() ? "[" : "(");
    Vector one = Vector.of(bound.type().kind(), value);
    writePart(bound.type(), one, 0, sink);
  }

  /** A number without trailing zeros. */
  public static String of(Numeric numeric) {
    if (!numeric.isFinite()) {
      return numeric.toString();
    }
    BigDecimal value = numeric.value();
    return value.signum() == 0 ? "0" : value.stripTrailingZeros().toString();
  }

  /** An interval by its length. */
  public static String of(Interval interval) {
    return interval.wholeDays() + ":" + interval.microsOfDay();
  }
}
