package org.orrery.sql.exec.rows;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Runs;

/**
 * A cache in front of a {@link KeyTable}. While each column has few {@link KeySteps}, as devices,
 * states and buckets of time do, a key is a cell of an array and needs no hash. The steps follow
 * the batches, and the cells are forgotten when they change.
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

  /** For each column the values that the grid was made for. */
  private KeySteps[] steps = {};

  /** The numbers of keys, counted from 1; 0 where they are not known. */
  private int[] cells = new int[0];

  /** The cell of each row of the last batch. */
  private long[] places = new long[0];

  /** How many cells the rows so far have paid for. */
  private long credit;

  /** Batches to leave alone: now, and after the next one for which the grid is of no use. */
  private int pause;

  private int nextPause;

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
    Runs.fill(places, 0, count, 0);
    for (int column = 0; column < key.length; column++) {
      int bits = steps[column].bits();
      long offsets =
          selection == null && steps[column].size() == 1
              ? append(key[column], count, steps[column].min(), bits, places)
              : append(key[column], selection, count, steps[column], places);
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
      long[] values, int @Nullable [] selection, int count, KeySteps steps, long[] places) {
    int bits = steps.bits();
    long all = 0;
    for (int i = 0; i < count; i++) {
      long offset = steps.stepOf(values[selection == null ? i : selection[i]]);
      places[i] = places[i] << bits | offset;
      all |= offset;
    }
    return all;
  }

  /** Makes an empty grid for a batch, and for the ranges so far where they are near. */
  private boolean move(long[][] key, int @Nullable [] selection, int count) {
    var fitted = new KeySteps[key.length];
    int bits = 0;
    for (int column = 0; column < key.length && bits <= BITS_MAX; column++) {
      fitted[column] = KeySteps.of(key[column], selection, count);
      bits += fitted[column].bits();
    }
    if (!isAffordable(bits)) {
      return false;
    }
    for (int column = 0; column < steps.length; column++) {
      KeySteps both = steps[column].with(fitted[column]);
      int wider = bits - fitted[column].bits() + both.bits();
      if (isAffordable(wider)) {
        fitted[column] = both;
        bits = wider;
      }
    }
    steps = fitted;
    cells = new int[1 << bits];
    credit -= cells.length;
    return true;
  }

  private boolean isAffordable(int bits) {
    return bits <= BITS_MAX && 1L << bits <= credit;
  }

  long retainedBytes() {
    return 4L * cells.length;
  }
}
