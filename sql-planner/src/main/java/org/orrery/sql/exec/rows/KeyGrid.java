package org.orrery.sql.exec.rows;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;

/**
 * A cache in front of a {@link KeyTable} of several columns. While each column stays in a short
 * range, as devices, states and one bucket of time do, a key is a cell of an array and needs no
 * hash. The ranges follow the batches, and the cells are forgotten when they change.
 */
final class KeyGrid {
  /** 2 to this power cells fit into the processor's cache. */
  private static final int BITS_MAX = 18;

  /** So many cells are cleared in a small part of the time of hashing a row. */
  private static final int CELLS_A_ROW = 4;

  /** The cells take about as much memory as the table at most. */
  private static final int CELLS_A_KEY = 24;

  /** The most batches that are left alone after the grid was of no use. */
  private static final int PAUSE_MAX = 64;

  /** For each column the least and the greatest value that the grid was made for. */
  private long[] lows;

  private long[] highs;

  /** The numbers of keys, counted from 1; 0 where they are not known. */
  private int[] cells = new int[0];

  /** The cell of each row of the last batch. */
  private long[] places = new long[0];

  /** How many cells the rows so far have paid for. */
  private long credit;

  /** Batches to leave alone: now, and after the next one for which the grid is of no use. */
  private int pause;

  private int nextPause;

  KeyGrid(int columns) {
    lows = new long[columns];
    highs = new long[columns];
  }

  /**
   * Sets the numbers of the keys that are known, and -1 for the others. False, and nothing is set,
   * when the keys lie too far apart.
   *
   * @param keyCount how many keys the table has
   */
  boolean find(long[][] key, int @Nullable [] selection, int count, int[] numbers, int keyCount) {
    credit =
        Math.min(
            credit + (long) CELLS_A_ROW * count, Batch.ROWS_MAX + (long) CELLS_A_KEY * keyCount);
    if (pause > 0) {
      pause--;
      return false;
    }
    if (cells.length == 0 || !place(key, selection, count)) {

      int length = nextPause;
      nextPause = Math.min(PAUSE_MAX, 2 * nextPause + 1);
      if (!move(key, selection, count) || !place(key, selection, count)) {
        pause = length;
        return false;
      }
    } else {
      nextPause = 0;
    }
    for (int i = 0; i < count; i++) {
      numbers[i] = cells[(int) places[i]] - 1;
    }
    return true;
  }

  /** Notes the number of the key of the {@code index}th row of the last batch. */
  void remember(int index, int number) {
    cells[(int) places[index]] = number + 1;
  }

  /** Computes the {@link #places}; false when a row lies outside. */
  private boolean place(long[][] key, int @Nullable [] selection, int count) {
    if (places.length < count) {
      places = new long[Math.max(count, Batch.ROWS_MAX)];
    }
    Arrays.fill(places, 0, count, 0);
    for (int column = 0; column < key.length; column++) {
      int bits = bits(lows[column], highs[column]);
      long offsets =
          selection == null
              ? append(key[column], count, lows[column], bits, places)
              : append(key[column], selection, count, lows[column], bits, places);
      if (offsets >>> bits != 0) {
        return false;
      }
    }
    return true;
  }

  /** Appends each value's offset to the bits of its place; returns the OR of all offsets. */
  private static long append(long[] values, int count, long low, int bits, long[] places) {
    long all = 0;
    for (int i = 0; i < count; i++) {
      long offset = values[i] - low;
      places[i] = places[i] << bits | offset;
      all |= offset;
    }
    return all;
  }

  private static long append(
      long[] values, int[] selection, int count, long low, int bits, long[] places) {
    long all = 0;
    for (int i = 0; i < count; i++) {
      long offset = values[selection[i]] - low;
      places[i] = places[i] << bits | offset;
      all |= offset;
    }
    return all;
  }

  /** Makes an empty grid for a batch, and for the ranges so far where they are near. */
  private boolean move(long[][] key, int @Nullable [] selection, int count) {
    var newLows = new long[key.length];
    var newHighs = new long[key.length];
    int bits = 0;
    for (int column = 0; column < key.length && bits <= BITS_MAX; column++) {
      long low = Long.MAX_VALUE;
      long high = Long.MIN_VALUE;
      for (int i = 0; i < count; i++) {
        long value = key[column][selection == null ? i : selection[i]];
        low = Math.min(low, value);
        high = Math.max(high, value);
      }
      newLows[column] = low;
      newHighs[column] = high;
      bits += bits(low, high);
    }
    if (!isAffordable(bits)) {
      return false;
    }
    for (int column = 0; column < key.length && cells.length > 0; column++) {
      long low = Math.min(lows[column], newLows[column]);
      long high = Math.max(highs[column], newHighs[column]);
      int wider = bits - bits(newLows[column], newHighs[column]) + bits(low, high);
      if (isAffordable(wider)) {
        newLows[column] = low;
        newHighs[column] = high;
        bits = wider;
      }
    }
    lows = newLows;
    highs = newHighs;
    cells = new int[1 << bits];
    credit -= cells.length;
    return true;
  }

  private boolean isAffordable(int bits) {
    return bits <= BITS_MAX && 1L << bits <= credit;
  }

  private static int bits(long low, long high) {
    return Long.SIZE - Long.numberOfLeadingZeros(high - low);
  }

  long retainedBytes() {
    return 4L * cells.length;
  }
}
