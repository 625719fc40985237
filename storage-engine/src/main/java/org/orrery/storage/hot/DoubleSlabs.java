package org.orrery.storage.hot;

/** A growing column of {@code double} values. */
final class DoubleSlabs extends Slabs<double[]> {

  DoubleSlabs() {
    super(new double[0][], double[]::new);
  }

  /** Stores {@code source[positions[from]]} and on. */
  void appendSelected(int at, double[] source, int[] positions, int from, int count) {
    int done = 0;
    while (done < count) {
      int row = at + done;
      int offset = row & SLAB_MASK;
      int run = Math.min(count - done, SLAB_ROWS - offset);
      double[] slab = slabFor(row, run);
      for (int i = 0; i < run; i++) {
        slab[offset + i] = source[positions[from + done + i]];
      }
      done += run;
    }
  }

  /** Stores one value. */
  void set(int row, double value) {
    slabFor(row, 1)[row & SLAB_MASK] = value;
  }

  /** Copies rows to the start of {@code target}; they must lie in one slab. */
  void copyTo(int from, int count, double[] target) {
    System.arraycopy(slabs[from >> SLAB_BITS], from & SLAB_MASK, target, 0, count);
  }

  /** Copies {@code rows[from, from + count)} to the start of {@code target}. */
  void gather(int[] rows, int from, int count, double[] target) {
    double[][] directory = slabs;
    for (int i = 0; i < count; i++) {
      int row = rows[from + i];
      target[i] = directory[row >> SLAB_BITS][row & SLAB_MASK];
    }
  }

  double get(int row) {
    return slabs[row >> SLAB_BITS][row & SLAB_MASK];
  }
}
