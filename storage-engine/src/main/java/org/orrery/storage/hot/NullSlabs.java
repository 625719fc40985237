package org.orrery.storage.hot;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;

/** NULL bits of a column; slabs exist only where a NULL is. Threads as {@link LongSlabs}. */
final class NullSlabs {

  private static final int SLAB_WORDS = Slabs.SLAB_ROWS / Long.SIZE;

  private static final long[] @Nullable [] NONE = new long[0] @Nullable [];

  private volatile long[] @Nullable [] slabs = NONE;

  /** Makes a row NULL. */
  void set(int row) {
    setBits(row, 1L << row);
  }

  /** Makes rows NULL that share a word with {@code row}. */
  private void setBits(int row, long bits) {
    int slab = row >> Slabs.SLAB_BITS;
    long[] @Nullable [] directory = slabs;
    long[] words = slab < directory.length ? directory[slab] : null;
    int word = (row & Slabs.SLAB_MASK) >> 6;
    if (words == null || word >= words.length) {
      // Most transactions stage a few rows, or one batch.
      words =
          Arrays.copyOf(
              words == null ? new long[0] : words,
              row < Long.SIZE ? 1 : row < Batch.ROWS_MAX ? Batch.ROWS_MAX / Long.SIZE : SLAB_WORDS);
      directory = Arrays.copyOf(directory, Math.max(slab + 1, directory.length));
      directory[slab] = words;
      slabs = directory;
    }
    words[word] |= bits;
  }

  /** Takes over the NULLs among the chosen rows of a vector. */
  void append(int at, Vector source, int @Nullable [] positions, int from, int count) {
    long[] nulls = source.nulls();
    for (int done = 0; nulls != null && done < count; ) {
      int row = at + done;
      int first = from + done;
      int taken = Math.min(count - done, Long.SIZE - (row & 63));
      long bits = 0;
      if (positions == null) {
        taken = Math.min(taken, Long.SIZE - (first & 63));
        bits = (nulls[first >> 6] >>> first) & (-1L >>> -taken);
      } else {
        for (int i = 0; i < taken; i++) {
          bits |= (source.isNull(positions[first + i]) ? 1L : 0) << i;
        }
      }
      if (bits != 0) {
        setBits(row, bits << row);
      }
      done += taken;
    }
  }

  /** Whether there was never a NULL. */
  boolean isEmpty() {
    return slabs.length == 0;
  }

  boolean isNull(int row) {
    return bit(row) != 0;
  }

  private long bit(int row) {
    long[] words = slab(row);
    int word = (row & Slabs.SLAB_MASK) >> 6;
    return words != null && word < words.length ? (words[word] >>> row) & 1 : 0;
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

  /** Gives the NULLs of {@code rows[from, from + count)} to the start of a vector that has none. */
  void gather(int[] rows, int from, int count, Vector target) {
    for (int word = 0; !isEmpty() && word * Long.SIZE < count; word++) {
      long bits = 0;
      for (int i = word * Long.SIZE; i < Math.min(count, (word + 1) * Long.SIZE); i++) {
        bits |= bit(rows[from + i]) << i;
      }
      if (bits != 0) {
        target.addNulls(word, bits);
      }
    }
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
