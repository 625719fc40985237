package org.orrery.storage.kernel;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;

/**
 * Finds where runs of values inside or outside a range end. Stored times come in long runs, where
 * these loops take less than a cycle a value. Ranges include both ends, and are not empty.
 */
public final class RangeKernels {

  /** Shorter runs are over before vector code has begun. */
  private static final int GUESSED_MIN = 64;

  /** How far beside a range values are taken to lie; the kernel needs a width below 2^63. */
  private static final long BESIDE_MAX = 1L << 62;

  private static final int[] ALL_ROWS = IntStream.range(0, Batch.ROWS_MAX).toArray();

  private RangeKernels() {}

  /**
   * The index of the first selected row from {@code row} on; the one at {@code index} is before it.
   */
  public static int indexFrom(int @Nullable [] selection, int index, int rowCount, int row) {
    if (selection == null) {
      return row;
    }
    int most = Math.min(rowCount, index + row - selection[index]);
    if (selection[most - 1] < row) {
      return most;
    }
    int found = Arrays.binarySearch(selection, index, most, row);
    return found < 0 ? -found - 1 : found;
  }

  /** Copies the indexes {@code [from, to)} of a batch's selection, which is null for all rows. */
  public static void select(int @Nullable [] selection, int from, int to, int[] target, int at) {
    System.arraycopy(selection == null ? ALL_ROWS : selection, from, target, at, to - from);
  }

  /** How many selected rows from an index on follow each other without a gap; at least one. */
  public static int adjoining(int[] selection, int index, int rowCount) {
    int low = index + 1;
    int high = rowCount;
    if (selection[high - 1] - selection[index] == high - 1 - index) {
      return high - index;
    }
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (selection[middle] - selection[index] == middle - index) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low - index;
  }

  /** The first index of {@code [from, to)} whose value is outside the range; else {@code to}. */
  public static int endOfInside(long[] values, int from, int to, long low, long high) {
    long span = high - low;
    int i = skipInside(values, from, to, low, high);
    while (i < to && Long.compareUnsigned(values[i] - low, span) <= 0) {
      i++;
    }
    return i;
  }

  /**
   * An index before which all values are inside. It is the end of their run, or close to it, if all
   * are as far apart as the first two.
   */
  private static int skipInside(long[] values, int from, int to, long low, long high) {
    if (to - from < GUESSED_MIN) {
      return from;
    }
    long step = values[from + 1] - values[from];
    long room = (step < 0 ? low : high) - values[from];
    int end = step == 0 ? to : from + Math.clamp(room / step, 0, to - from);
    return end - from >= GUESSED_MIN && areInside(values, from, end, low, high - low) ? end : from;
  }

  /** Whether all selected values, at least one, are inside a range that is less than 2^63 wide. */
  public static boolean areInside(
      long[] values, int @Nullable [] selection, int count, long low, long high) {
    if (selection == null) {
      return areInside(values, 0, count, low, high - low);
    }
    long signs = high - low;
    for (int i = 0; i < count; i++) {
      signs |= (values[selection[i]] - low) | (high - values[selection[i]]);
    }
    return signs >= 0;
  }

  /** True is certain. A loop without an early exit compiles to vector code. */
  private static boolean areInside(long[] values, int from, int to, long low, long span) {
    if (Long.compareUnsigned(values[to - 1] - low, span) > 0) {
      return false;
    }
    long signs = span;
    for (int i = from; i < to; i++) {
      long offset = values[i] - low;
      signs |= offset | (span - offset);
    }
    return signs >= 0;
  }

  /** The first index of {@code [from, to)} whose value is inside the range; else {@code to}. */
  public static int endOfOutside(long[] values, int from, int to, long low, long high) {
    long span = high - low;
    int i = from;
    if (i < to && values[i] < low) {
      long least = Math.max(low, Long.MIN_VALUE + BESIDE_MAX) - BESIDE_MAX;
      i = skipInside(values, from, to, least, low - 1);
    } else if (i < to && values[i] > high) {
      long most = Math.min(high, Long.MAX_VALUE - BESIDE_MAX) + BESIDE_MAX;
      i = skipInside(values, from, to, high + 1, most);
    }
    while (i < to && Long.compareUnsigned(values[i] - low, span) > 0) {
      i++;
    }
    return i;
  }
}
