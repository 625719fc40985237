package org.orrery.sql.exec;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayElementReader;
import org.orrery.data.type.ArrayElementWriter;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.kernel.Errors;

/**
 * An array that one variable of a routine owns. Once its elements are apart, reading, replacing and
 * appending one costs the same however many there are. The first few steps work on its bytes, since
 * many calls touch only some elements of an argument.
 *
 * <p>Thread: the session's. While it is a parameter of a statement, nothing changes its value, and
 * all threads of that statement may read it.
 */
public final class ExpandedArray {

  /** Bytes of an element that stands alone: the object and the reference to it. */
  private static final int ELEMENT_BYTES = 24;

  /** So many elements are passed or copied in the bytes while one is taken out of them. */
  private static final int PASSED_A_TAKEN = 8;

  /** A step on the bytes costs as much as passing so many elements. */
  private static final int PASSED_A_STEP = 64;

  private final SqlType elementType;
  private int[] sizes;
  private int[] lowerBounds;
  private int count;

  /** Null until they are apart. */
  private volatile @Nullable Object @Nullable [] apart;

  /** What the steps on the bytes have cost, in passed elements. Threads may lose updates. */
  private long passedCount;

  /** The array as {@link ArrayValue} describes; null after a change. */
  private volatile byte @Nullable [] bytes;

  /** An array of some bytes, which it does not change; NULL becomes an empty one. */
  public ExpandedArray(SqlType elementType, byte @Nullable [] bytes) {
    this.elementType = elementType;
    this.bytes = bytes;
    ArrayValue value =
        bytes == null ? ArrayValue.empty(elementType) : ArrayValue.shapeOf(elementType, bytes, 0);
    this.sizes = value.sizes();
    this.lowerBounds = value.lowerBounds();
    this.count = value.count();
  }

  private @Nullable Object[] elements() {
    @Nullable Object[] elements = apart;
    if (elements == null) {
      elements = room(count);
      byte[] whole = bytes;
      if (whole != null) {
        Vector values = ArrayValue.read(elementType, whole, 0, whole.length).elements();
        for (int i = 0; i < count; i++) {
          elements[i] = values.get(i);
        }
      }
      apart = elements;
    }
    return elements;
  }

  /** Counts a step that passes some elements; false once taking them apart costs less. */
  private boolean affords(int passed) {
    passedCount += PASSED_A_STEP + passed;
    return passedCount <= (long) PASSED_A_TAKEN * count;
  }

  private static @Nullable Object[] room(int capacity) {
    return HeapGuard.allocate(
        (long) capacity * ELEMENT_BYTES, () -> new @Nullable Object[capacity]);
  }

  /** The array as {@link ArrayValue} describes; not to be modified. */
  public byte[] toBytes() {
    byte[] known = bytes;
    if (known == null) {
      @Nullable Object[] elements = elements();
      Vector vector = Vector.allocate(elementType.kind(), count);
      for (int i = 0; i < count; i++) {
        vector.set(i, elements[i]);
      }
      var sink = new ByteSink(64);
      new ArrayValue(elementType, sizes, lowerBounds, vector).write(sink);
      known = sink.toByteArray();
      bytes = known;
    }
    return known;
  }

  /** Stores everything before the elements, which is all that functions of dimensions read. */
  public void storeHeader(BytesVector target, int row) {
    var header =
        new ArrayValue(elementType, sizes, lowerBounds, Vector.allocate(elementType.kind(), 0));
    var sink = new ByteSink(64);
    header.writeHeader(sink);
    target.setNotNull(row);
    target.setBytes(row, sink);
  }

  /** An element as given by {@link Vector#get}; null, too, where subscripts lead to none. */
  public @Nullable Object get(long[] subscripts) {
    int place = place(subscripts);
    if (place < 0) {
      return null;
    }
    byte[] whole = apart == null ? bytes : null;
    return whole != null && affords(ArrayElementReader.passed(elementType, whole, place))
        ? ArrayElementReader.get(elementType, whole, place)
        : elements()[place];
  }

  /** Row-major place of an element; -1 when there is none. */
  private int place(long[] subscripts) {
    if (sizes.length != subscripts.length) {
      return -1;
    }
    int place = 0;
    for (int i = 0; i < subscripts.length; i++) {
      long offset = subscripts[i] - lowerBounds[i];
      if (offset < 0 || offset >= sizes[i]) {
        return -1;
      }
      place = place * sizes[i] + (int) offset;
    }
    return place;
  }

  /**
   * Replaces an element. An array of one dimension grows to have it.
   *
   * @throws OrreryException {@code 2202E} for a place that an array of several dimensions lacks,
   *     {@code 54000} for too many elements or too great a subscript
   */
  public void put(long[] subscripts, @Nullable Object element) {
    if (apart == null && replacesInBytes(subscripts, element)) {
      return;
    }
    if (sizes.length == 0) {
      Arrays.stream(subscripts).forEach(each -> ArrayValue.checkBounds(each, 1));
      sizes = new int[subscripts.length];
      Arrays.fill(sizes, 1);
      lowerBounds = Arrays.stream(subscripts).mapToInt(each -> (int) each).toArray();
      apart = new @Nullable Object[] {element};
      count = 1;
    } else if (sizes.length != subscripts.length) {
      throw Errors.wrongSubscripts();
    } else {
      int place = place(subscripts);
      if (place < 0 && sizes.length > 1) {
        throw OrreryException.of(SqlState.ARRAY_SUBSCRIPT_ERROR, "array subscript out of range");
      }
      int at = place < 0 ? grow(subscripts[0]) : place;
      elements()[at] = element;
    }
    bytes = null;
  }

  private boolean replacesInBytes(long[] subscripts, @Nullable Object element) {
    byte[] whole = bytes;
    if (whole == null || element == null || place(subscripts) < 0 || !affords(count)) {
      return false;
    }
    Vector one = Vector.of(elementType.kind(), element);
    ByteSink changed =
        ArrayElementWriter.with(elementType, whole, 0, whole.length, subscripts[0], one, 0);
    if (changed != null) {
      bytes = changed.toByteArray();
    }
    return changed != null;
  }

  /** Makes room for a subscript outside of an array of one dimension; its place. */
  private int grow(long subscript) {
    long place = subscript - lowerBounds[0];
    long before = Math.max(0, -place);
    long newCount = Math.max(before + count, place + 1);
    ArrayValue.checkCount(newCount);
    ArrayValue.checkBounds(lowerBounds[0] - before, newCount);
    @Nullable Object[] elements = elements();
    if (newCount > elements.length || before > 0) {
      @Nullable Object[] larger =
          room((int) Math.min(ArrayValue.ELEMENTS_MAX, newCount + newCount / 2 + 8));
      System.arraycopy(elements, 0, larger, (int) before, count);
      apart = larger;
    }
    count = (int) newCount;
    sizes = new int[] {count};
    lowerBounds = new int[] {(int) (lowerBounds[0] - before)};
    return (int) Math.max(0, place);
  }

  /** Whether the array has one dimension, so that something can be put behind its last element. */
  public boolean isRow() {
    return sizes.length == 1;
  }

  /** Puts an element behind the last one of an array of one dimension. */
  public void append(@Nullable Object element) {
    int at = grow((long) lowerBounds[0] + count);
    elements()[at] = element;
    bytes = null;
  }
}
