package org.orrery.storage.hot;

/** A growing column of {@code long} values. */
final class LongSlabs extends Slabs<long[]> {

  LongSlabs() {
    super(new long[0][], long[]::new);
  }

  /** Stores {@code source[positions[from]]} and on. */
  void appendSelected(int at, long[] source, int[] positions, int from, int count) {
    int done = 0;
    while (done < count) {
      int row = at + done;
      int offset = row & SLAB_MASK;
      int run = Math.min(count - done, SLAB_ROWS - offset);
      long[] slab = slabFor(row, run);
      for (int i = 0; i < run; i++) {
        slab[offset + i] = source[positions[from + done + i]];
      }
      done += run;
    }
  }

  /** Stores one value. */
  void set(int row, long value) {
    slabFor(row, 1)[row & SLAB_MASK] = value;
  }

  /** Copies rows to the start of {@code target}; they must lie in one slab. */
  void copyTo(int from, int count, long[] target) {
    System.arraycopy(slabs[from >> SLAB_BITS], from & SLAB_MASK, target, 0, count);
  }

  /** Copies {@code rows[from, from + count)} to the start of {@code target}. */
  void gather(int[] rows, int from, int count, long[] target) {
    long[][] directory = slabs;
    for (int i = 0; i < count; i++) {
      int row = rows[from + i];
      target[i] = directory[row >> SLAB_BITS][row & SLAB_MASK];
    }
  }

  /** The first row of {@code [from, to)} that has a value; else {@code to}. */
  int next(int from, int to, long value) {
    int row = from;
    while (row < to) {
      long[] slab = slabs[row >> SLAB_BITS];
      int first = row & ~SLAB_MASK;
      int end = Math.min(to - first, SLAB_ROWS);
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
    return slabs[row >> SLAB_BITS][row & SLAB_MASK];
  }
}
