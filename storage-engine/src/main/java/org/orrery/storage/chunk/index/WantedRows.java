package org.orrery.storage.chunk.index;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.storage.segment.KeptBlocks;
import org.roaringbitmap.PeekableIntIterator;
import org.roaringbitmap.RoaringBitmap;

/** Rows of a container among which all are that a scan wants; asked in ascending order. */
public final class WantedRows {

  public static final int FEW = 64;

  /** A search for more rows than these in each block costs as much as a scan. */
  public static final int SCATTERED_PER_BLOCK = 16;

  /** Rows are sorted by a bitmap if it has at most so many bits for each of them. */
  private static final int BITS_A_SORTED_ROW_MAX = 2_048;

  private final int[] rows;
  private int position;

  /**
   * Rows.
   *
   * @param rows in any order, also repeated; the first {@code count}
   */
  public WantedRows(int[] rows, int count) {
    int unsorted = 1;
    while (unsorted < count && rows[unsorted - 1] < rows[unsorted]) {
      unsorted++;
    }
    this.rows = unsorted < count ? ascending(rows, count) : Arrays.copyOf(rows, count);
  }

  private static int[] ascending(int[] rows, int count) {
    int least = Integer.MAX_VALUE;
    int greatest = 0;
    for (int i = 0; i < count; i++) {
      least = Math.min(least, rows[i]);
      greatest = Math.max(greatest, rows[i]);
    }
    int[] sorted = Arrays.copyOf(rows, count);
    int distinct =
        (greatest - least) / count <= BITS_A_SORTED_ROW_MAX
            ? sortByBitmap(sorted, least, greatest)
            : sortByComparing(sorted);
    return distinct == count ? sorted : Arrays.copyOf(sorted, distinct);
  }

  /** Moves the different rows to the front in order, and returns their number. */
  private static int sortByBitmap(int[] rows, int least, int greatest) {
    var words = new long[(greatest - least) / Long.SIZE + 1];
    for (int row : rows) {
      words[(row - least) / Long.SIZE] |= 1L << (row - least);
    }
    int count = 0;
    for (int word = 0; word < words.length; word++) {
      for (long bits = words[word]; bits != 0; bits &= bits - 1) {
        rows[count++] = least + word * Long.SIZE + Long.numberOfTrailingZeros(bits);
      }
    }
    return count;
  }

  private static int sortByComparing(int[] rows) {
    Arrays.sort(rows);
    int count = 0;
    for (int row : rows) {
      if (count == 0 || rows[count - 1] != row) {
        rows[count++] = row;
      }
    }
    return count;
  }

  /** The same rows, for another thread to ask from the first on. */
  public WantedRows(WantedRows same) {
    this.rows = same.rows;
  }

  /** The rows that are in both; null, for all rows, when both are. */
  public static @Nullable WantedRows both(@Nullable WantedRows a, @Nullable WantedRows b) {
    if (a == null || b == null) {
      return a == null ? b : a;
    }
    var both = new int[Math.min(a.rows.length, b.rows.length)];
    int count = 0;
    int other = 0;
    for (int row : a.rows) {
      while (other < b.rows.length && b.rows[other] < row) {
        other++;
      }
      if (other < b.rows.length && b.rows[other] == row) {
        both[count++] = row;
      }
    }
    return new WantedRows(both, count);
  }

  /** The rows that are in any of the parts. */
  public static WantedRows any(List<WantedRows> parts) {
    if (parts.size() == 1) {
      return parts.getFirst();
    }
    var all = new int[parts.stream().mapToInt(WantedRows::count).sum()];
    int count = 0;
    for (WantedRows part : parts) {
      System.arraycopy(part.rows, 0, all, count, part.rows.length);
      count += part.rows.length;
    }
    return new WantedRows(all, count);
  }

  /** How many they are. */
  public int count() {
    return rows.length;
  }

  /** Whether they are few enough to be looked at one by one. */
  public boolean areFew() {
    return rows.length <= FEW;
  }

  /** Whether the blocks that have any of the rows have only a few each, on average. */
  public boolean areScattered() {
    long blocks = 0;
    for (int i = 0; i < rows.length; i++) {
      blocks += i == 0 || rows[i] / Batch.ROWS_MAX != rows[i - 1] / Batch.ROWS_MAX ? 1 : 0;
    }
    return rows.length <= KeptBlocks.COPIED_NUMBERS * blocks;
  }

  /** These rows without those that a test rejects, which is asked in ascending order. */
  public WantedRows where(IntPredicate isKept) {
    var kept = new int[rows.length];
    int count = 0;
    for (int row : rows) {
      if (isKept.test(row)) {
        kept[count++] = row;
      }
    }
    return count == rows.length ? this : new WantedRows(kept, count);
  }

  /** These rows without some others. */
  public WantedRows without(RoaringBitmap others) {
    PeekableIntIterator next = others.getIntIterator();
    return where(
        row -> {
          next.advanceIfNeeded(row);
          return !next.hasNext() || next.peekNext() != row;
        });
  }

  /** The rows, ascending; they belong to the caller. */
  public int[] toArray() {
    return rows.clone();
  }

  /** The first block from {@code block} on with a row, {@code none} when there is none. */
  public int nextBlock(int block, int none) {
    advance(block * Batch.ROWS_MAX);
    return position == rows.length ? none : rows[position] / Batch.ROWS_MAX;
  }

  private void advance(int row) {
    while (position < rows.length && rows[position] < row) {
      position++;
    }
  }

  /** Clears the bits of the other rows of a block that begins at {@code from}. */
  public void intersect(int from, long[] mask) {
    advance(from);
    int at = position;
    for (int word = 0; word < mask.length; word++) {
      long bits = 0;
      int end = from + (word + 1) * Long.SIZE;
      for (; at < rows.length && rows[at] < end; at++) {
        bits |= 1L << rows[at];
      }
      mask[word] &= bits;
    }
  }
}
