package org.orrery.data.type;

import java.util.Arrays;
import java.util.List;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;

/**
 * Searches arrays without taking them apart, for elements that are equal exactly when their bytes
 * are. See {@link ArrayValue} for the form in memory.
 */
public final class ElementBytes {

  private static final List<SqlType> TEXTS = List.of(BuiltinTypes.TEXT, BuiltinTypes.VARCHAR);

  private static final List<SqlType> INTEGERS =
      List.of(BuiltinTypes.INT2, BuiltinTypes.INT4, BuiltinTypes.INT8);

  private static final List<SqlType> OTHERS =
      List.of(
          BuiltinTypes.UUID,
          BuiltinTypes.OID,
          BuiltinTypes.BYTEA,
          BuiltinTypes.DATE,
          BuiltinTypes.TIMESTAMP,
          BuiltinTypes.TIMESTAMPTZ);

  private ElementBytes() {}

  /** Whether bytes tell if a value of one type equals an element of another. */
  public static boolean tellEquality(SqlType valueType, SqlType elementType) {
    SqlType value = valueType.stored();
    SqlType element = elementType.stored();
    if (INTEGERS.contains(value)) {
      return INTEGERS.contains(element);
    }
    return TEXTS.contains(value)
        ? TEXTS.contains(element)
        : value == element && OTHERS.contains(value);
  }

  /** The number of elements of a row's array. */
  public static int count(BytesVector arrays, int row) {
    return ArrayValue.count(arrays.data(), arrays.offsets()[row]);
  }

  /** Whether an element of a row's array is NULL. */
  public static boolean hasNull(BytesVector arrays, int row) {
    byte[] bytes = arrays.data();
    if (Ascii.readInt(bytes, arrays.offsets()[row] + ArrayValue.FLAGS_AT) == 0) {
      return false;
    }
    for (int at = start(arrays, row), end = end(arrays, row); at < end; at = next(bytes, at)) {
      if (Ascii.readInt(bytes, at) < 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a row's array has the row's value, which is not NULL.
   *
   * @param scratch where the value is written as an element
   */
  public static boolean has(
      SqlType elementType, BytesVector arrays, Vector values, int row, ByteSink scratch) {
    SqlType stored = elementType.stored();
    if (values instanceof LongVector integers && !fits(integers.getLong(row), stored)) {
      return false;
    }
    scratch.truncate(0);
    RecordValue.writeStored(stored, values, row, scratch);
    return has(arrays, row, scratch.array(), 0, scratch.length());
  }

  private static boolean fits(long value, SqlType type) {
    return type == BuiltinTypes.INT2
        ? value == (short) value
        : type != BuiltinTypes.INT4 || value == (int) value;
  }

  private static boolean has(BytesVector arrays, int row, byte[] value, int from, int length) {
    byte[] bytes = arrays.data();
    NumberElements numbers = NumberElements.in(bytes, arrays.offsets()[row]);
    if (numbers != null) {
      return numbers.has(bytes, start(arrays, row), end(arrays, row), value, from);
    }
    for (int at = start(arrays, row), end = end(arrays, row); at < end; at = next(bytes, at)) {
      if (Ascii.readInt(bytes, at) == length
          && Arrays.equals(bytes, at + 4, at + 4 + length, value, from, from + length)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a row's first array has all elements of its second one; it never has NULL. */
  public static boolean hasAll(BytesVector arrays, BytesVector others, int row) {
    return !meets(arrays, others, row, false);
  }

  /** Whether a row's arrays share an element that is not NULL. */
  public static boolean hasAny(BytesVector arrays, BytesVector others, int row) {
    return meets(arrays, others, row, true);
  }

  /** Whether the second array has an element that the first one has, or one that it lacks. */
  private static boolean meets(BytesVector arrays, BytesVector others, int row, boolean isShared) {
    byte[] bytes = others.data();
    for (int at = start(others, row), end = end(others, row); at < end; at = next(bytes, at)) {
      int length = Ascii.readInt(bytes, at);
      if ((length >= 0 && has(arrays, row, bytes, at + 4, length)) == isShared) {
        return true;
      }
    }
    return false;
  }

  private static int start(BytesVector arrays, int row) {
    int offset = arrays.offsets()[row];
    return offset + ArrayValue.HEADER_BYTES + 8 * Ascii.readInt(arrays.data(), offset);
  }

  private static int end(BytesVector arrays, int row) {
    return arrays.offsets()[row] + arrays.lengths()[row];
  }

  private static int next(byte[] bytes, int at) {
    return at + 4 + Math.max(0, Ascii.readInt(bytes, at));
  }
}
