package org.orrery.storage.hot;

/** A growing column of {@code int} values. */
final class IntSlabs extends Slabs<int[]> {

  IntSlabs() {
    super(new int[0][], int[]::new);
  }

  /** Stores {@code source[positions[from]]} and on. */
  void appendSelected(int at, int[] source, int[] positions, int from, int count) {
    int done = 0;
    while (done < count) {
      int row = at + done;
      int offset = row & SLAB_MASK;
      int run = Math.min(count - done, SLAB_ROWS - offset);
      int[] slab = slabFor(row, run);
      for (int i = 0; i < run; i++) {
        slab[offset + i] = source[positions[from + done + i]];
      }
      done += run;
    }
  }

  /** Stores one value. */
  void set(int row, int value) {
    slabFor(row, 1)[row & SLAB_MASK] = value;
  }

  /** Copies rows to the start of {@code target}; they must lie in one slab. */
  void copyTo(int from, int count, int[] target) {
    System.arraycopy(slabs[from >> SLAB_BITS], from & SLAB_MASK, target, 0, count);
  }

  /** Copies {@code rows[from, from + count)} to the start of {@code target}. */
  void gather(int[] rows, int from, int count, int[] target) {
    int[][] directory = slabs;
    for (int i = 0; i < count; i++) {
      int row = rows[from + i];
      target[i] = directory[row >> SLAB_BITS][row & SLAB_MASK];
    }
  }

  int get(int row) {
    return slabs[row >> SLAB_BITS][row & SLAB_MASK];
  }
}
