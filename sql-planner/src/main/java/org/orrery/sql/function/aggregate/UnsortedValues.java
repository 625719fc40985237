package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Longs of which only a few places in ascending order are asked for. Each question moves the values
 * just so far that its place is right (Hoare's quickselect), and later questions go on from there.
 */
final class UnsortedValues {

  /** So few values are sorted at once. */
  private static final int SORTED_MAX = 24;

  /** Partitions after which the pivots count as badly chosen, and the rest is sorted. */
  private static final int ROUNDS_MAX = 48;

  private final long[] values;
  private final int count;

  /** The places that have no greater value before them, and no less one behind. */
  private final BitSet settled = new BitSet();

  /** The first {@code count} of some values, which are reordered. */
  UnsortedValues(long[] values, int count) {
    this.values = values;
    this.count = count;
  }

  /** The value that sorting would bring to a place. */
  long at(int place) {
    for (int round = 0; !settled.get(place); round++) {
      int from = settled.previousSetBit(place) + 1;
      int next = settled.nextSetBit(place);
      int to = next < 0 ? count : next;
      if (to - from <= SORTED_MAX || round == ROUNDS_MAX) {
        Arrays.sort(values, from, to);
        settled.set(from, to);
      } else {
        long pivot = pivot(from, to);
        int equal = moveToFront(from, to, pivot, false);
        settled.set(equal, moveToFront(equal, to, pivot, true));
      }
    }
    return values[place];
  }

  private long pivot(int from, int to) {
    int quarter = (to - from) / 4;
    long a = values[from + quarter];
    long b = values[from + 2 * quarter];
    return Math.clamp(values[from + 3 * quarter], Math.min(a, b), Math.max(a, b));
  }

  /** Moves the values below a pivot, or those equal to it, by a loop without branches. */
  private int moveToFront(int from, int to, long pivot, boolean isEqual) {
    int end = from;
    for (int i = from; i < to; i++) {
      long value = values[i];
      values[i] = values[end];
      values[end] = value;
      end += (isEqual ? value == pivot : value < pivot) ? 1 : 0;
    }
    return end;
  }
}
