package org.orrery.data.type;

import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;

/**
 * Joins and cuts one-dimensional arrays without NULLs by copying their elements' bytes. Each method
 * returns false, and stores nothing, for other arrays. See {@link ArrayValue} for the form in
 * memory.
 */
public final class ArrayPieces {

  private static final int SIZE_AT = 12;
  private static final int LOWER_BOUND_AT = 16;
  private static final int ELEMENTS_AT = 20;

  private ArrayPieces() {}

  /** Stores a row's left array with the elements of its right one behind. */
  public static boolean concatenate(
      BytesVector left, BytesVector right, int row, BytesVector target) {
    if (!isPlain(left, row) || !isPlain(right, row)) {
      return false;
    }
    long size = (long) intAt(left, row, SIZE_AT) + intAt(right, row, SIZE_AT);
    long length = (long) left.lengths()[row] + right.lengths()[row];
    if (!fits(left, row, size) || length > Integer.MAX_VALUE) {
      return false;
    }
    var sink = new ByteSink((int) length);
    left.writeTo(row, sink);
    writeElements(right, row, sink);
    return store(sink, (int) size, target, row);
  }

  /** Stores a row's array with the row's value before its elements. */
  public static boolean prepend(
      SqlType elementType, Vector value, BytesVector arrays, int row, BytesVector target) {
    if (value.isNull(row)
        || !isPlain(arrays, row)
        || !fits(arrays, row, intAt(arrays, row, SIZE_AT) + 1L)) {
      return false;
    }
    var sink = new ByteSink(arrays.lengths()[row] + 32);
    sink.writeBytes(arrays.data(), arrays.offsets()[row], ELEMENTS_AT);
    sink.writeInt(0);
    RecordValue.writeStored(elementType.stored(), value, row, sink);
    sink.putInt(ELEMENTS_AT, sink.length() - ELEMENTS_AT - 4);
    writeElements(arrays, row, sink);
    return store(sink, intAt(arrays, row, SIZE_AT) + 1, target, row);
  }

  /** Stores the elements from one subscript to another, counted from 1; false if there are none. */
  public static boolean slice(
      SqlType elementType, BytesVector arrays, int row, int low, int high, BytesVector target) {
    if (!isPlain(arrays, row)) {
      return false;
    }
    long lowerBound = intAt(arrays, row, LOWER_BOUND_AT);
    long first = Math.max(0, low - lowerBound);
    long end = Math.min(intAt(arrays, row, SIZE_AT), high - lowerBound + 1);
    if (first >= end) {
      return false;
    }
    byte[] bytes = arrays.data();
    int start = arrays.offsets()[row];
    int from = ArrayElementReader.start(elementType.stored(), bytes, start, (int) first);
    int to = ArrayElementReader.start(elementType.stored(), bytes, start, (int) end);
    var sink = new ByteSink(ELEMENTS_AT + to - from);
    sink.writeBytes(bytes, start, LOWER_BOUND_AT);
    sink.writeInt(1);
    sink.writeBytes(bytes, from, to - from);
    return store(sink, (int) (end - first), target, row);
  }

  private static boolean isPlain(BytesVector arrays, int row) {
    return !arrays.isNull(row)
        && intAt(arrays, row, 0) == 1
        && intAt(arrays, row, ArrayValue.FLAGS_AT) == 0;
  }

  private static boolean fits(BytesVector arrays, int row, long size) {
    return size <= ArrayValue.ELEMENTS_MAX
        && intAt(arrays, row, LOWER_BOUND_AT) + size <= Integer.MAX_VALUE;
  }

  private static int intAt(BytesVector arrays, int row, int at) {
    return Ascii.readInt(arrays.data(), arrays.offsets()[row] + at);
  }

  private static void writeElements(BytesVector arrays, int row, ByteSink sink) {
    sink.writeBytes(
        arrays.data(), arrays.offsets()[row] + ELEMENTS_AT, arrays.lengths()[row] - ELEMENTS_AT);
  }

  private static boolean store(ByteSink sink, int size, BytesVector target, int row) {
    sink.putInt(SIZE_AT, size);
    target.setNotNull(row);
    target.setBytes(row, sink);
    return true;
  }
}
