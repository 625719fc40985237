package org.orrery.storage.hot;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;

/** NULL bits of a column; slabs exist only where a NULL is. Threads as {@link LongSlabs}. */
final class NullSlabs {

  private static final int SLAB_WORDS = Slabs.SLAB_ROWS / Long.SIZE;

  private static final long[] @Nullable [] NONE = new long[0] @Nullable [];

  private volatile long[] @Nullable [] slabs = NONE;

  /** Makes a row NULL. */
  void set(int row) {
    int slab = row >> Slabs.SLAB_BITS;
    long[] @Nullable [] directory = slabs;
    long[] words = slab < directory.length ? directory[slab] : null;
    int word = (row & Slabs.SLAB_MASK) >> 6;
    if (words == null || word >= words.length) {
      // Most transactions stage a few rows, for which one word is enough.
      words = Arrays.copyOf(words == null ? new long[0] : words, row < Long.SIZE ? 1 : SLAB_WORDS);
      directory = Arrays.copyOf(directory, Math.max(slab + 1, directory.length));
      directory[slab] = words;
      slabs = directory;
    }
    words[word] |= 1L << row;
  }

  /** Takes over the NULLs among the chosen rows of a vector. */
  void append(int at, Vector source, int @Nullable [] positions, int from, int count) {
    if (!source.mayHaveNulls()) {
      return;
    }
    for (int i = 0; i < count; i++) {
      if (source.isNull(positions == null ? from + i : positions[from + i])) {
        set(at + i);
      }
    }
  }

  /** Whether there was never a NULL. */
  boolean isEmpty() {
    return slabs.length == 0;
  }

  boolean isNull(int row) {
    long[] words = slab(row);
    int word = (row & Slabs.SLAB_MASK) >> 6;
    return words != null && word < words.length && (words[word] & (1L << row)) != 0;
  }

  /** Gives the NULLs of rows from {@code from} (a multiple of 64) on to the start of a vector. */
  void copyTo(int from, int count, Vector target) {
    long[] words = slab(from);
    int first = (from & Slabs.SLAB_MASK) >> 6;
    if (words == null || first >= words.length) {
      target.setNulls(null);
      return;
    }
    long[] bitmap = new long[(target.capacity() + 63) >> 6];
    System.arraycopy(words, first, bitmap, 0, Math.min(words.length - first, (count + 63) >> 6));
    target.setNulls(bitmap);
  }

  private long @Nullable [] slab(int row) {
    long[] @Nullable [] directory = slabs;
    int slab = row >> Slabs.SLAB_BITS;
    return slab < directory.length ? directory[slab] : null;
  }

  /** Heap taken, in bytes. */
  long bytes() {
    long total = 0;
    for (long[] slab : slabs) {
      total += slab == null ? 0 : 8L * slab.length;
    }
    return total;
  }
}
