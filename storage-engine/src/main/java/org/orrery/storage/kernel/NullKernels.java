package org.orrery.storage.kernel;

import org.jspecify.annotations.Nullable;

/**
 * Loops over the bitmap of a vector's NULLs. NULLs are mostly scattered, so no loop branches on a
 * single row. A null selection stands for the rows from 0 on.
 */
public final class NullKernels {
  private NullKernels() {}

  /** 1 if a row is NULL, else 0. */
  public static int bit(long[] nulls, int row) {
    return (int) (nulls[row >> 6] >>> row) & 1;
  }

  /**
   * Selects the rows that are NULL, or those that are not; returns how many.
   *
   * @param target has room for {@code count} rows, and may be the selection itself
   */
  public static int select(
      long[] nulls, boolean wantsNull, int @Nullable [] selection, int count, int[] target) {
    int selected = 0;
    if (selection != null) {
      int flip = wantsNull ? 0 : 1;
      for (int i = 0; i < count; i++) {
        int row = selection[i];
        target[selected] = row;
        selected += bit(nulls, row) ^ flip;
      }
      return selected;
    }
    for (int first = 0; first < count; first += Long.SIZE) {
      long word = (wantsNull ? nulls[first >> 6] : ~nulls[first >> 6]) & firstBits(count - first);
      for (int end = selected + Long.bitCount(word); selected < end; word &= word - 1) {
        target[selected++] = first + Long.numberOfTrailingZeros(word);
      }
    }
    return selected;
  }

  /** The first NULL row in {@code [from, to)}; {@code to} or more if there is none. */
  public static int next(long[] nulls, int from, int to) {
    for (int row = from; row < to; row = (row | (Long.SIZE - 1)) + 1) {
      long word = nulls[row >> 6] >>> row;
      if (word != 0) {
        return row + Long.numberOfTrailingZeros(word);
      }
    }
    return to;
  }

  /** How many of some rows are NULL. */
  public static int count(long[] nulls, int @Nullable [] selection, int count) {
    int found = 0;
    if (selection == null) {
      for (int first = 0; first < count; first += Long.SIZE) {
        found += Long.bitCount(nulls[first >> 6] & firstBits(count - first));
      }
    } else {
      for (int i = 0; i < count; i++) {
        found += bit(nulls, selection[i]);
      }
    }
    return found;
  }

  /**
   * Copies the bits of the rows from {@code first} on to the rows from 0 on; whether any is set.
   */
  public static boolean cut(long[] nulls, int first, int count, long[] target) {
    int shift = first & (Long.SIZE - 1);
    long any = 0;
    for (int done = 0; done < count; done += Long.SIZE) {
      int word = (first + done) >> 6;
      long upper = shift == 0 || word + 1 == nulls.length ? 0 : nulls[word + 1] << -shift;
      target[done >> 6] = ((nulls[word] >>> shift) | upper) & firstBits(count - done);
      any |= target[done >> 6];
    }
    return any != 0;
  }

  /** Keeps some bits and sets others in the longs of the NULL rows in {@code [from, to)}. */
  public static void mark(long[] nulls, int from, int to, long kept, long set, long[] target) {
    for (int first = from & -Long.SIZE; first < to; first += Long.SIZE) {
      long word = nulls[first >> 6] & firstBits(to - first) & ~firstBits(Math.max(0, from - first));
      for (; word != 0; word &= word - 1) {
        int row = first + Long.numberOfTrailingZeros(word);
        target[row] = (target[row] & kept) | set;
      }
    }
  }

  private static long firstBits(int count) {
    return count >= Long.SIZE ? -1 : (1L << count) - 1;
  }
}
