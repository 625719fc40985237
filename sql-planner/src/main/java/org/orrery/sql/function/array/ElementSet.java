package org.orrery.sql.function.array;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.term.Hashes;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.TypeOrder;

/**
 * The elements of an array that are not NULL, for looking values up. They are sorted once enough
 * searches have shown that it pays. Thread: one.
 */
final class ElementSet {

  private static final int SEARCHES_BEFORE_SORT = 16;

  private final ArrayValue array;
  private int @Nullable [] sorted;
  private @Nullable Numbers numbers;
  private int searches;

  /** Whether it has been asked for an overlap, so that it is likely to be asked again. */
  private boolean isShared;

  /** Whole numbers in order, behind marks that rule most others out without a search. */
  private record Numbers(long[] sorted, BitSet marks, int shift) {
    private static final int MARKS_A_NUMBER_BITS = 4;

    static Numbers of(ArrayValue array) {
      var elements = (LongVector) array.elements();
      long[] sorted =
          IntStream.range(0, array.count())
              .filter(i -> !elements.isNull(i))
              .mapToLong(elements::getLong)
              .sorted()
              .toArray();
      int shift =
          Math.max(
              Integer.SIZE + 1, Long.numberOfLeadingZeros(sorted.length) - MARKS_A_NUMBER_BITS);
      var numbers = new Numbers(sorted, new BitSet(), shift);
      Arrays.stream(sorted).forEach(number -> numbers.marks.set(numbers.markOf(number)));
      return numbers;
    }

    private int markOf(long number) {
      return (int) (Hashes.mixed(number) >>> shift);
    }

    boolean has(long number) {
      return marks.get(markOf(number)) && Arrays.binarySearch(sorted, number) >= 0;
    }
  }

  ElementSet(ArrayValue array) {
    this.array = array;
  }

  private int[] sort() {
    Vector elements = array.elements();
    return IntStream.range(0, array.count())
        .filter(i -> !elements.isNull(i))
        .boxed()
        .sorted((a, b) -> TypeOrder.compare(array.elementType(), elements, a, elements, b))
        .mapToInt(Integer::intValue)
        .toArray();
  }

  private boolean has(Vector values, int row) {
    if (searches < SEARCHES_BEFORE_SORT || !(values instanceof LongVector wanted)) {
      return indexOf(values, row) >= 0;
    }
    numbers = numbers == null ? Numbers.of(array) : numbers;
    return numbers.has(wanted.getLong(row));
  }

  /** The subscript of the first element that is a value, in an array of one dimension; or null. */
  @Nullable Long position(Vector values, int row) {
    int index = indexOf(values, row);
    return index < 0 ? null : (Long) ((long) index + array.lowerBounds()[0]);
  }

  private int indexOf(Vector values, int row) {
    if (sorted == null && searches++ < SEARCHES_BEFORE_SORT) {
      return ArrayFunctions.indexOf(array, values, row, 0);
    }
    sorted = sorted == null ? sort() : sorted;
    return search(sorted, values, row);
  }

  /** Equal elements are sorted by their indexes, so the search ends at the first. */
  private int search(int[] sorted, Vector values, int row) {
    int found = -1;
    int low = 0;
    int high = sorted.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order =
          TypeOrder.compare(array.elementType(), array.elements(), sorted[middle], values, row);
      found = order == 0 ? sorted[middle] : found;
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return found;
  }

  /**
   * Whether an element is in both sets. The one that rows share is searched, since it is sorted
   * once; else the larger one.
   */
  boolean overlaps(ElementSet other) {
    boolean isSearched =
        isShared == other.isShared ? array.count() > other.array.count() : isShared;
    isShared = true;
    other.isShared = true;
    return isSearched ? hasAny(other.array) : other.hasAny(array);
  }

  private boolean hasAny(ArrayValue other) {
    Vector elements = other.elements();
    for (int i = other.count() - 1; i >= 0; i--) {
      if (!elements.isNull(i) && has(elements, i)) {
        return true;
      }
    }
    return false;
  }

  /** Whether all elements of another set are in the set; NULL never is. */
  boolean hasAll(ElementSet other) {
    Vector elements = other.array.elements();
    for (int i = 0; i < other.array.count(); i++) {
      if (elements.isNull(i) || !has(elements, i)) {
        return false;
      }
    }
    return true;
  }
}
