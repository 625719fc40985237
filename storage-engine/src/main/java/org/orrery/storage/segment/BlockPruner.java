package org.orrery.storage.segment;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * The values that a scan wants of one column, to be compared with the statistics of many blocks at
 * once. Immutable; allocates nothing per block.
 */
public final class BlockPruner {

  /** How far from the place that its size suggests a value is looked for first. */
  private static final int NEAR_ROWS = 8;

  /** {low, high}, NULL where open, or the ascending list. */
  private final Vector wanted;

  private final int listed;

  /** Whether NULL is wanted, and nothing else. */
  private final boolean wantsNull;

  /** Blocks that are tested in the time of the two searches for a value, roughly. */
  private static final int BLOCKS_PER_SEARCH = 4;

  private BlockPruner(Vector wanted, int listed, boolean wantsNull) {
    this.wantsNull = wantsNull;
    this.wanted = wanted;
    this.listed = listed;
  }

  /**
   * What a range wants.
   *
   * @param kind the column's
   */
  public static BlockPruner of(ColumnRange range, PhysicalKind kind) {
    List<Object> list = range.anyOf();
    if (list != null) {
      Vector values = Vector.allocate(kind, list.size());
      for (int i = 0; i < list.size(); i++) {
        values.set(i, list.get(i));
      }
      return new BlockPruner(values, list.size(), false);
    }
    Vector bounds = Vector.allocate(kind, 2);
    setBound(bounds, 0, range.low());
    setBound(bounds, 1, range.high());
    return new BlockPruner(bounds, -1, false);
  }

  /** What IS NULL wants of a column of a kind. */
  public static BlockPruner ofNull(PhysicalKind kind) {
    Vector bounds = Vector.allocate(kind, 2);
    bounds.setAllNull(2);
    return new BlockPruner(bounds, -1, true);
  }

  /** Whether one value is wanted, or a list of fewer than so many. */
  public boolean wantsFewerThan(int valueCount) {
    return listed >= 0
        ? listed < valueCount
        : !wanted.isNull(0) && !wanted.isNull(1) && PlainOrder.compare(wanted, 0, wanted, 1) == 0;
  }

  /** Whether NULL is wanted, and nothing else. */
  public boolean wantsNull() {
    return wantsNull;
  }

  private static void setBound(Vector bounds, int row, @Nullable Object value) {
    if (value == null) {
      bounds.setNull(row);
    } else {
      bounds.set(row, value);
    }
  }

  /**
   * Clears the bits of the blocks in which no row is wanted.
   *
   * @param statistics a page of the column
   * @param candidates a bit for each block of the page
   */
  void prune(ColumnStatistics statistics, long[] candidates) {
    if (statistics.isAscending() && !wantsNull) {
      int blocks = statistics.minima().capacity();
      if (listed > 1 && listed <= blocks / BLOCKS_PER_SEARCH) {
        keepListed(statistics, blocks, candidates);
        return;
      }
      int first = first(statistics.maxima(), 0, blocks);
      clear(candidates, 0, first);
      clear(candidates, end(statistics.minima(), 0, blocks), blocks);
      if (listed < 0) {
        return;
      }
    }
    for (int word = 0; word < candidates.length; word++) {
      for (long bits = candidates[word]; bits != 0; bits &= bits - 1) {
        int block = (word << 6) + Long.numberOfTrailingZeros(bits);
        if (!mayHold(statistics, block)) {
          candidates[word] &= ~(1L << block);
        }
      }
    }
  }

  /** Clears the bits between the blocks of one listed value and the next; the bounds ascend. */
  private void keepListed(ColumnStatistics statistics, int blocks, long[] candidates) {
    int done = 0;
    for (int i = 0; i < listed; i++) {
      clear(candidates, done, search(statistics.maxima(), 0, blocks, i, false));
      done = search(statistics.minima(), 0, blocks, i, true);
    }
    clear(candidates, done, blocks);
  }

  /** Clears the bits of {@code [from, to)}, which may be empty. */
  private static void clear(long[] candidates, int from, int to) {
    for (int bit = from; bit < to; bit = (bit | (Long.SIZE - 1)) + 1) {
      long below = to >> 6 == bit >> 6 ? ~(-1L << to) : -1L;
      candidates[bit >> 6] &= ~((-1L << bit) & below);
    }
  }

  private boolean mayHold(ColumnStatistics statistics, int block) {
    if (wantsNull) {
      return statistics.nullCount(block) > 0;
    }
    if (!statistics.hasBounds(block)) {
      return true;
    }
    Vector minima = statistics.minima();
    Vector maxima = statistics.maxima();
    if (minima.isNull(block)) {
      return false;
    }
    if (listed < 0 && wanted instanceof LongVector bounds) {
      return (bounds.isNull(0) || bounds.getLong(0) <= ((LongVector) maxima).getLong(block))
          && (bounds.isNull(1) || bounds.getLong(1) >= ((LongVector) minima).getLong(block));
    }
    if (listed >= 0) {
      int first = firstFrom(minima, block);
      return first < listed && PlainOrder.compare(wanted, first, maxima, block) <= 0;
    }
    return (wanted.isNull(0) || PlainOrder.compare(wanted, 0, maxima, block) <= 0)
        && (wanted.isNull(1) || PlainOrder.compare(wanted, 1, minima, block) >= 0);
  }

  /** Whether a value, of a vector of the column's kind, is wanted. */
  public boolean wants(Vector values, int row) {
    if (wantsNull || values.isNull(row)) {
      return wantsNull && values.isNull(row);
    }
    if (listed >= 0) {
      int first = firstFrom(values, row);
      return first < listed && PlainOrder.compare(wanted, first, values, row) == 0;
    }
    return (wanted.isNull(0) || PlainOrder.compare(wanted, 0, values, row) <= 0)
        && (wanted.isNull(1) || PlainOrder.compare(wanted, 1, values, row) >= 0);
  }

  /**
   * Whether a value may be wanted that lies strictly between a row of two vectors. Without a
   * vector, that end is open.
   */
  boolean wantsBetween(@Nullable Vector lows, @Nullable Vector highs, int row) {
    if (lows instanceof LongVector low
        && highs instanceof LongVector high
        && high.getLong(row) - low.getLong(row) == 1) {
      return false;
    }
    if (listed >= 0) {
      int next = lows == null ? 0 : firstFrom(lows, row);
      if (lows != null && next < listed && PlainOrder.compare(wanted, next, lows, row) == 0) {
        next++;
      }
      return next < listed && (highs == null || PlainOrder.compare(wanted, next, highs, row) < 0);
    }
    return (lows == null || wanted.isNull(1) || PlainOrder.compare(wanted, 1, lows, row) > 0)
        && (highs == null || wanted.isNull(0) || PlainOrder.compare(wanted, 0, highs, row) < 0);
  }

  /** The first of the ascending values {@code [from, to)}, NULLs last, that may be wanted. */
  public int first(Vector sorted, int from, int to) {
    if (wantsNull) {
      return firstNull(sorted, from, to);
    }
    return listed == 0 || wanted.isNull(0) ? from : search(sorted, from, to, 0, false);
  }

  /** Behind the last of the ascending values {@code [from, to)} that may be wanted. */
  public int end(Vector sorted, int from, int to) {
    if (wantsNull || listed == 0) {
      return wantsNull ? to : from;
    }
    int last = listed < 0 ? 1 : listed - 1;
    return wanted.isNull(last) ? firstNull(sorted, from, to) : search(sorted, from, to, last, true);
  }

  /**
   * The next wanted value, or {@code to}.
   *
   * @param from not before {@link #first}
   * @param to what {@link #end} has given
   */
  public int next(Vector sorted, int from, int to) {
    int row = from;
    while (listed >= 0 && row < to) {
      int value = firstFrom(sorted, row);
      if (PlainOrder.compare(wanted, value, sorted, row) == 0) {
        break;
      }
      row = search(sorted, row + 1, to, value, false);
    }
    return row;
  }

  /** The places of the wanted ones among some ascending values, NULLs last. */
  public int[] placesIn(Vector sorted, int count) {
    IntStream.Builder places = IntStream.builder();
    int end = end(sorted, 0, count);
    int first = first(sorted, 0, end);
    for (int row = next(sorted, first, end); row < end; row = next(sorted, row + 1, end)) {
      places.add(row);
    }
    return places.build().toArray();
  }

  private static int firstNull(Vector sorted, int from, int to) {
    int low = sorted.mayHaveNulls() ? from : to;
    int high = to;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (sorted.isNull(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /** The first value that is at least a bound, or greater than it. */
  private int search(Vector sorted, int from, int to, int bound, boolean isGreater) {
    if (sorted instanceof LongVector longs && !longs.mayHaveNulls()) {
      return search(longs.values(), from, to, ((LongVector) wanted).getLong(bound), isGreater);
    }
    int low = from;
    int high = to;
    while (low < high) {
      int middle = (low + high) >>> 1;
      int order = sorted.isNull(middle) ? 1 : PlainOrder.compare(sorted, middle, wanted, bound);
      if (order < 0 || (isGreater && order == 0)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private static int search(long[] sorted, int from, int to, long bound, boolean isGreater) {
    int low = from;
    int high = to;
    if (to - from > 4 * NEAR_ROWS && sorted[from] < bound && bound < sorted[to - 1]) {
      // Ids and times mostly rise evenly, and each step of a bisection misses the cache.
      double share = ((double) bound - sorted[from]) / ((double) sorted[to - 1] - sorted[from]);
      int guess =
          Math.clamp(from + (long) (share * (to - from)), from + NEAR_ROWS, to - 1 - NEAR_ROWS);
      low = sorted[guess - NEAR_ROWS] < bound ? guess - NEAR_ROWS + 1 : low;
      high = sorted[guess + NEAR_ROWS] > bound ? guess + NEAR_ROWS : high;
    }
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (sorted[middle] < bound || (isGreater && sorted[middle] == bound)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The first of the list that is at least a block's minimum, or a value. */
  private int firstFrom(Vector minima, int block) {
    if (wanted instanceof LongVector list) {
      return search(list.values(), 0, listed, ((LongVector) minima).getLong(block), false);
    }
    int low = 0;
    int high = listed;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (PlainOrder.compare(wanted, middle, minima, block) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
