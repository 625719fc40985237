package org.orrery.data.type;

import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;

/**
 * Reads one element of an array without decoding the others. See {@link ArrayValue} for the form in
 * memory.
 */
public final class ArrayElementReader {

  private static final int DIMENSION_BYTES = 8;

  private ArrayElementReader() {}

  /** The row-major place of the element that subscripts lead to; -1 when there is none. */
  public static int place(SqlType elementType, BytesVector arrays, int row, long[] subscripts) {
    byte[] bytes = arrays.data();
    int start = arrays.offsets()[row];
    int count =
        ArrayValue.checkHeader(elementType.stored(), bytes, start, arrays.lengths()[row], false);
    if (count == 0 || Ascii.readInt(bytes, start) != subscripts.length) {
      return -1;
    }
    int place = 0;
    for (int i = 0; i < subscripts.length; i++) {
      int at = start + ArrayValue.HEADER_BYTES + DIMENSION_BYTES * i;
      int size = Ascii.readInt(bytes, at);
      long offset = subscripts[i] - Ascii.readInt(bytes, at + 4);
      if (offset < 0 || offset >= size) {
        return -1;
      }
      place = place * size + (int) offset;
    }
    return place;
  }

  /** Stores the element at a {@link #place} of a row's array in the same row of the target. */
  public static void read(
      SqlType elementType, BytesVector arrays, int row, int place, Vector target) {
    SqlType stored = elementType.stored();
    byte[] bytes = arrays.data();
    int _ = readAt(stored, bytes, start(stored, bytes, arrays.offsets()[row], place), target, row);
  }

  /** The element at a place of a boxed array, as given by {@link Vector#get}. */
  public static @Nullable Object get(SqlType elementType, byte[] array, int place) {
    SqlType stored = elementType.stored();
    Vector one = Vector.allocate(stored.kind(), 1);
    int _ = readAt(stored, array, start(stored, array, 0, place), one, 0);
    return one.get(0);
  }

  /** How many elements of a boxed array must be passed to find the one at a place. */
  public static int passed(SqlType elementType, byte[] array, int place) {
    return isEven(elementType.stored(), array, 0) ? 0 : place;
  }

  /** Where the elements begin in an array that begins at {@code start}. */
  public static int first(byte[] bytes, int start) {
    return start + ArrayValue.HEADER_BYTES + DIMENSION_BYTES * Ascii.readInt(bytes, start);
  }

  /** Stores the element that begins at {@code at} in a row; returns where the next one begins. */
  public static int readAt(SqlType stored, byte[] bytes, int at, Vector target, int row) {
    int size = Ascii.readInt(bytes, at);
    if (size < 0) {
      target.setNull(row);
      return at + 4;
    }
    stored.codec().readStored(bytes, at + 4, size, target, row);
    return at + 4 + size;
  }

  /** Whether all elements of a row's array have one length, so that each is found at once. */
  public static boolean isEven(SqlType elementType, BytesVector arrays, int row) {
    return isEven(elementType.stored(), arrays.data(), arrays.offsets()[row]);
  }

  private static boolean isEven(SqlType stored, byte[] bytes, int start) {
    return Ascii.readInt(bytes, start + ArrayValue.FLAGS_AT) == 0
        && stored.variety() == SqlType.Variety.BASE
        && (stored.kind() == PhysicalKind.LONG || stored.kind() == PhysicalKind.DOUBLE);
  }

  /** Where an element begins, with its length, in an array that begins at {@code start}. */
  static int start(SqlType stored, byte[] bytes, int start, int place) {
    int at = first(bytes, start);
    if (isEven(stored, bytes, start)) {
      return at + place * (4 + Ascii.readInt(bytes, at));
    }
    for (int i = 0; i < place; i++) {
      at += 4 + Math.max(0, Ascii.readInt(bytes, at));
    }
    return at;
  }
}
