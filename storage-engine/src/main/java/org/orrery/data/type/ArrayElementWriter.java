package org.orrery.data.type;

import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;

/**
 * Writes one element of a one-dimensional array, and copies the bytes of all others as they are.
 * See {@link ArrayValue} for the form in memory.
 */
public final class ArrayElementWriter {

  private static final int SIZE_AT = 12;
  private static final int LOWER_BOUND_AT = 16;

  private ArrayElementWriter() {}

  /**
   * Stores an array with another element in place of one, or with one more at its end.
   *
   * @param source the array, not NULL in {@code row}
   * @param value the element, in {@code row}
   * @return false when nothing was stored, for the reasons that {@link #with} has
   */
  public static boolean put(
      SqlType elementType,
      BytesVector source,
      long subscript,
      Vector value,
      int row,
      BytesVector target) {
    ByteSink changed =
        with(
            elementType,
            source.data(),
            source.offsets()[row],
            source.lengths()[row],
            subscript,
            value,
            row);
    if (changed != null) {
      target.setNotNull(row);
      target.setBytes(row, changed);
    }
    return changed != null;
  }

  /**
   * An array with another element in place of one, or with one more at its end. Allocates the new
   * array's bytes only.
   *
   * @param bytes hold the array from {@code start} on
   * @param subscript of the element, from the array's lower bound to one after its last
   * @param value the element, in {@code row}
   * @return null for an array of another number of dimensions or with NULLs, for a NULL, and for
   *     other subscripts
   */
  public static @Nullable ByteSink with(
      SqlType elementType,
      byte[] bytes,
      int start,
      int length,
      long subscript,
      Vector value,
      int row) {
    SqlType stored = elementType.stored();
    if (value.isNull(row)
        || Ascii.readInt(bytes, start) != 1
        || Ascii.readInt(bytes, start + ArrayValue.FLAGS_AT) != 0
        || Ascii.readInt(bytes, start + ArrayValue.TYPE_AT) != stored.oid()) {
      return null;
    }
    int size = Ascii.readInt(bytes, start + SIZE_AT);
    long place = subscript - Ascii.readInt(bytes, start + LOWER_BOUND_AT);
    if (place < 0
        || place > size
        || size == ArrayValue.ELEMENTS_MAX
        || subscript >= Integer.MAX_VALUE) {
      return null;
    }
    int end = start + length;
    int at = place == size ? end : ArrayElementReader.start(stored, bytes, start, (int) place);
    var sink = new ByteSink(length + 32);
    sink.writeBytes(bytes, start, at - start);
    write(stored, value, row, sink);
    if (place == size) {
      sink.putInt(SIZE_AT, size + 1);
    } else {
      int rest = at + 4 + Ascii.readInt(bytes, at);
      sink.writeBytes(bytes, rest, end - rest);
    }
    return sink;
  }

  /** The subscript after an array's last one; 1 for an array without elements. */
  public static long next(BytesVector source, int row) {
    byte[] bytes = source.data();
    int start = source.offsets()[row];
    return Ascii.readInt(bytes, start) != 1
        ? 1
        : (long) Ascii.readInt(bytes, start + SIZE_AT)
            + Ascii.readInt(bytes, start + LOWER_BOUND_AT);
  }

  /** Begins an array from index 1, which is valid once it has got an element by {@link #append}. */
  public static ByteSink begin(SqlType elementType) {
    var array = new ByteSink(48);
    array.writeInt(1);
    array.writeInt(0);
    array.writeInt(elementType.stored().oid());
    array.writeInt(0);
    array.writeInt(1);
    return array;
  }

  /** Adds an element or a NULL to an array from {@link #begin}. */
  public static void append(SqlType elementType, Vector value, int row, ByteSink array) {
    if (value.isNull(row)) {
      array.putInt(ArrayValue.FLAGS_AT, 1);
      array.writeInt(-1);
    } else {
      write(elementType.stored(), value, row, array);
    }
    array.putInt(SIZE_AT, Ascii.readInt(array.array(), SIZE_AT) + 1);
  }

  private static void write(SqlType stored, Vector value, int row, ByteSink sink) {
    int lengthAt = sink.length();
    sink.writeInt(0);
    RecordValue.writeStored(stored, value, row, sink);
    sink.putInt(lengthAt, sink.length() - lengthAt - 4);
  }
}
