package org.orrery.storage.kernel;

/**
 * Stable sorts of ranges of row numbers by a long for each. The most significant bits in which the
 * longs differ come first, so after a pass or two the rest of the work is in the processor's cache.
 */
public final class RadixSort {

  private static final int INSERTION_ROWS = 32;

  /** A pass writes to at most 2 to this power places at a time, which the cache holds. */
  private static final int BITS_MAX = 11;

  private static final int[] NO_BUCKETS = {};

  private final int[] rows;
  private final long[] ranks;
  private int[] spareRows = new int[0];
  private long[] spareRanks = new long[0];

  /** Sorts in these arrays, which have a row and its rank at the same index. */
  public RadixSort(int[] rows, long[] ranks) {
    this.rows = rows;
    this.ranks = ranks;
  }

  /** Sorts {@code [from, to)} by ascending rank. */
  public void sort(int from, int to) {
    if (to - from <= INSERTION_ROWS) {
      insert(from, to);
      return;
    }
    int unsorted = from + 1;
    while (unsorted < to && ranks[unsorted - 1] <= ranks[unsorted]) {
      unsorted++;
    }
    if (unsorted == to || (unsorted == from + 1 && reverses(from, to))) {
      return;
    }
    int[] ends = divide(from, to, false);
    for (int bucket = 0, start = 0; bucket < ends.length; start = ends[bucket++]) {
      if (ends[bucket] - start > 1) {
        sort(from + start, from + ends[bucket]);
      }
    }
  }

  /** Turns rows around whose ranks all fall, as those of a series do for its newest rows first. */
  private boolean reverses(int from, int to) {
    for (int i = from + 1; i < to; i++) {
      if (ranks[i - 1] <= ranks[i]) {
        return false;
      }
    }
    for (int low = from, high = to - 1; low < high; low++, high--) {
      int row = rows[low];
      rows[low] = rows[high];
      rows[high] = row;
      long rank = ranks[low];
      ranks[low] = ranks[high];
      ranks[high] = rank;
    }
    return true;
  }

  /**
   * The first pass of a sort, after which each bucket can be sorted by itself. Returns where the
   * buckets end, counted from the first; nothing if all ranks are equal.
   */
  public int[] divide(int from, int to) {
    return divide(from, to, true);
  }

  private int[] divide(int from, int to, boolean wantsSorted) {
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    for (int i = from; i < to; i++) {
      min = Math.min(min, ranks[i]);
      max = Math.max(max, ranks[i]);
    }
    if (min == max) {
      return NO_BUCKETS;
    }
    int bits = Math.min(BITS_MAX, Integer.SIZE - 1 - Integer.numberOfLeadingZeros(to - from));
    int shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(max - min) - bits);
    int[] ends = distribute(from, to, min, shift, (int) ((max - min) >>> shift) + 1);
    return shift > 0 || wantsSorted ? ends : NO_BUCKETS;
  }

  /**
   * Puts the rows in the order of their buckets; returns where each ends, counted from the first.
   */
  private int[] distribute(int from, int to, long min, int shift, int bucketCount) {
    if (spareRows.length < to - from) {
      spareRows = new int[to - from];
      spareRanks = new long[to - from];
    }
    var next = new int[bucketCount + 1];
    for (int i = from; i < to; i++) {
      next[(int) ((ranks[i] - min) >>> shift) + 1]++;
    }
    for (int bucket = 0; bucket < bucketCount; bucket++) {
      next[bucket + 1] += next[bucket];
    }
    for (int i = from; i < to; i++) {
      int at = next[(int) ((ranks[i] - min) >>> shift)]++;
      spareRanks[at] = ranks[i];
      spareRows[at] = rows[i];
    }
    System.arraycopy(spareRanks, 0, ranks, from, to - from);
    System.arraycopy(spareRows, 0, rows, from, to - from);
    return next;
  }

  private void insert(int from, int to) {
    for (int i = from + 1; i < to; i++) {
      long rank = ranks[i];
      int row = rows[i];
      int at = i;
      for (; at > from && ranks[at - 1] > rank; at--) {
        ranks[at] = ranks[at - 1];
        rows[at] = rows[at - 1];
      }
      ranks[at] = rank;
      rows[at] = row;
    }
  }
}
