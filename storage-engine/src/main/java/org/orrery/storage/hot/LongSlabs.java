package org.orrery.storage.hot;

import java.util.Arrays;

/**
 * A growing column of {@code long} values in slabs of {@link Slabs#SLAB_ROWS}. One thread appends,
 * others read rows that were published to them. Only the first slab is ever replaced (it starts
 * small), so growing never moves more than one slab.
 */
final class LongSlabs {

  private volatile long[][] slabs = new long[0][];

  /** The slab of {@code row} with room for {@code count} rows from there, or to the slab's end. */
  private long[] slabFor(int row, int count) {
    long[][] directory = slabs;
    int slab = row >> Slabs.SLAB_BITS;
    int needed = Math.min(Slabs.SLAB_ROWS, (row & Slabs.SLAB_MASK) + count);
    if (slab == directory.length) {
      long[][] grown = Arrays.copyOf(directory, slab + 1);
      grown[slab] = new long[Slabs.capacityFor(slab, needed)];
      slabs = grown;
      return grown[slab];
    }
    if (directory[slab].length < needed) {
      long[][] grown = directory.clone();
      grown[slab] = Arrays.copyOf(directory[slab], Slabs.capacityFor(slab, needed));
      slabs = grown;
      return grown[slab];
    }
    return directory[slab];
  }

  /** Stores {@code count} values from row {@code at} on. */
  void append(int at, long[] source, int from, int count) {
    int done = 0;
    while (done < count) {
      int row = at + done;
      int offset = row & Slabs.SLAB_MASK;
      int run = Math.min(count - done, Slabs.SLAB_ROWS - offset);
      System.arraycopy(source, from + done, slabFor(row, run), offset, run);
      done += run;
    }
  }

  /** Stores {@code source[positions[from]]} and on. */
  void appendSelected(int at, long[] source, int[] positions, int from, int count) {
    int done = 0;
    while (done < count) {
      int row = at + done;
      int offset = row & Slabs.SLAB_MASK;
      int run = Math.min(count - done, Slabs.SLAB_ROWS - offset);
      long[] slab = slabFor(row, run);
      for (int i = 0; i < run; i++) {
        slab[offset + i] = source[positions[from + done + i]];
      }
      done += run;
    }
  }

  /** Stores one value. */
  void set(int row, long value) {
    slabFor(row, 1)[row & Slabs.SLAB_MASK] = value;
  }

  /** Stores one value {@code count} times. */
  void fill(int at, long value, int count) {
    int done = 0;
    while (done < count) {
      int row = at + done;
      int offset = row & Slabs.SLAB_MASK;
      int run = Math.min(count - done, Slabs.SLAB_ROWS - offset);
      Arrays.fill(slabFor(row, run), offset, offset + run, value);
      done += run;
    }
  }

  /** Copies rows to the start of {@code target}; they must lie in one slab. */
  void copyTo(int from, int count, long[] target) {
    System.arraycopy(slabs[from >> Slabs.SLAB_BITS], from & Slabs.SLAB_MASK, target, 0, count);
  }

  /** Copies {@code rows[from, from + count)} to the start of {@code target}. */
  void gather(int[] rows, int from, int count, long[] target) {
    long[][] directory = slabs;
    for (int i = 0; i < count; i++) {
      int row = rows[from + i];
      target[i] = directory[row >> Slabs.SLAB_BITS][row & Slabs.SLAB_MASK];
    }
  }

  /** The first row of {@code [from, to)} that has a value; else {@code to}. */
  int next(int from, int to, long value) {
    int row = from;
    while (row < to) {
      long[] slab = slabs[row >> Slabs.SLAB_BITS];
      int first = row & ~Slabs.SLAB_MASK;
      int end = Math.min(to - first, Slabs.SLAB_ROWS);
      for (int at = row - first; at < end; at++) {
        if (slab[at] == value) {
          return first + at;
        }
      }
      row = first + end;
    }
    return to;
  }

  long get(int row) {
    return slabs[row >> Slabs.SLAB_BITS][row & Slabs.SLAB_MASK];
  }

  /** Heap taken, in values. */
  long capacity() {
    long[][] all = slabs;
    return all.length == 0 ? 0 : all[0].length + (all.length - 1L) * Slabs.SLAB_ROWS;
  }
}
