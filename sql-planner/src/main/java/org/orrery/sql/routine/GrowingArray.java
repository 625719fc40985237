package org.orrery.sql.routine;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;

/**
 * An array of one dimension that one variable or one group of an aggregate owns, and that steps
 * such as {@code a := a || x} and {@code a := x || a} add to. Its elements stay in the form of
 * {@link ArrayValue}, with room at the end that grows, so a loop that also reads the whole array
 * only copies it.
 */
public final class GrowingArray {
  /** OID of the function that is behind {@code array || element}, too. */
  public static final int APPEND_OID = 378;

  /** The same for {@code element || array}. */
  public static final int PREPEND_OID = 379;

  /** The same for {@code array || array}. */
  public static final int CONCATENATE_OID = 383;

  /** Shorter arrays are as quickly made anew. */
  private static final int BYTES_MIN = 256;

  private static final int HAS_NULLS_AT = 4;
  private static final int SIZE_AT = ArrayValue.HEADER_BYTES;
  private static final int LOWER_BOUND_AT = SIZE_AT + 4;
  private static final int ELEMENTS_AT = LOWER_BOUND_AT + 4;

  private final ByteBuffer header;
  private final ArrayValue single;
  private final ByteSink singleBytes = new ByteSink(64);

  /** The elements are {@code [from, to)}. At first this is the value that others may hold too. */
  private byte[] bytes;

  private int from = ELEMENTS_AT;
  private int to;
  private boolean isOwned;

  public GrowingArray(SqlType elementType, byte[] start) {
    this.header = ByteBuffer.wrap(Arrays.copyOf(start, ELEMENTS_AT));
    this.single = ArrayValue.of(elementType, Vector.allocate(elementType.kind(), 1), 1);
    this.bytes = start;
    this.to = start.length;
  }

  /** Whether an array has one dimension and is too long to be as quickly made anew. */
  public static boolean suits(byte[] array) {
    return array.length >= BYTES_MIN && Ascii.readInt(array, 0) == 1;
  }

  /** The array as it is now. */
  public byte[] toBytes() {
    var array = new byte[ELEMENTS_AT + to - from];
    header.get(0, array, 0, ELEMENTS_AT);
    System.arraycopy(bytes, from, array, ELEMENTS_AT, to - from);
    return array;
  }

  /** Bytes of heap held, roughly. */
  long retainedBytes() {
    return bytes.length;
  }

  /** Adds an element as given by {@link Vector#get}; false when the array cannot take it. */
  public boolean add(@Nullable Object element, boolean isFirst) {
    single.elements().clear();
    single.elements().set(0, element);
    singleBytes.truncate(0);
    single.write(singleBytes);
    return add(singleBytes.array(), singleBytes.length(), isFirst);
  }

  /**
   * Appends the elements of another array; false when it has several dimensions or does not fit.
   */
  public boolean addAll(byte[] array) {
    int dimensions = Ascii.readInt(array, 0);
    return dimensions == 0 || (dimensions == 1 && add(array, array.length, false));
  }

  private boolean add(byte[] array, int length, boolean isFirst) {
    long size = (long) header.getInt(SIZE_AT) + Ascii.readInt(array, SIZE_AT);
    int more = length - ELEMENTS_AT;
    if (size > ArrayValue.ELEMENTS_MAX
        || header.getInt(LOWER_BOUND_AT) + size > Integer.MAX_VALUE
        || (long) bytes.length + length > ByteArrays.BYTES_MAX / 2) {
      return false;
    }
    if (!isOwned || (isFirst ? from : bytes.length - to) < more) {
      grow(more, isFirst);
    }
    System.arraycopy(array, ELEMENTS_AT, bytes, isFirst ? from - more : to, more);
    from -= isFirst ? more : 0;
    to += isFirst ? 0 : more;
    header.putInt(SIZE_AT, (int) size);
    header.putInt(HAS_NULLS_AT, header.getInt(HAS_NULLS_AT) | Ascii.readInt(array, HAS_NULLS_AT));
    return true;
  }

  /** Makes room at one end and keeps that at the other. */
  private void grow(int more, boolean isFirst) {
    // An array that is read after each step comes here each time, and needs no spare room.
    int room = isOwned ? more + (to - from) / 2 : more;
    int shift = isFirst ? room : 0;
    byte[] former = bytes;
    bytes = HeapGuard.allocate((long) former.length + room, () -> new byte[former.length + room]);
    System.arraycopy(former, from, bytes, from + shift, to - from);
    from += shift;
    to += shift;
    isOwned = true;
  }
}
