package org.orrery.storage.segment;

import static org.orrery.storage.segment.SegmentFormat.PAGE_BLOCKS_MAX;

import java.util.List;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;

/**
 * Finds blocks by their first and last rows, where rows ascend by several columns. The bounds of
 * single columns cannot do that: the block in which one tenant ends and the next begins has the
 * greatest id of one and the least of the other, so it seems to hold every id of both.
 *
 * <p>Statistics have NULL for a value that is too long, too. So NULL rules nothing out.
 */
public final class SortedBlocks {
  private final BlockPages pages;
  private final List<Integer> columnIds;

  /** The blocks of a file in each of which rows ascend by these columns, and first by no other. */
  public SortedBlocks(BlockPages pages, List<Integer> columnIds) {
    this.pages = pages;
    this.columnIds = columnIds;
  }

  /**
   * Clears the bits of blocks in which no row is wanted.
   *
   * @param wanted what is wanted of the first columns
   * @param candidates a bit for each block of the page
   */
  public void prune(int page, List<BlockPruner> wanted, long[] candidates) {
    int count = Math.min(wanted.size(), columnIds.size());
    if (count < 2) {
      return;
    }
    ColumnStatistics[] ends = null;
    for (int word = 0; word < candidates.length; word++) {
      for (long bits = candidates[word]; bits != 0; bits &= bits - 1) {
        int entry = (word << 6) + Long.numberOfTrailingZeros(bits);
        ends = ends == null ? pagesOf(page, count) : ends;
        if (!mayHold(ends, wanted, entry, 0, true, true)) {
          candidates[word] &= ~(1L << entry);
        }
      }
    }
  }

  private ColumnStatistics[] pagesOf(int page, int count) {
    var ends = new ColumnStatistics[count];
    for (int i = 0; i < count; i++) {
      ends[i] = pages.pageOf(columnIds.get(i), page * PAGE_BLOCKS_MAX);
    }
    return ends;
  }

  /**
   * Whether some rows of a block may be wanted, which are equal in the columns before one.
   *
   * @param hasFirst whether the block's first row is among them
   * @param hasLast whether its last row is
   */
  private static boolean mayHold(
      ColumnStatistics[] ends,
      List<BlockPruner> wanted,
      int entry,
      int column,
      boolean hasFirst,
      boolean hasLast) {
    if (column == ends.length || wanted.get(column).wantsNull()) {
      return true;
    }
    BlockPruner pruner = wanted.get(column);
    Vector firsts = hasFirst && !ends[column].firsts().isNull(entry) ? ends[column].firsts() : null;
    Vector lasts = hasLast && !ends[column].lasts().isNull(entry) ? ends[column].lasts() : null;
    int next = ordersNext(ends[column].firsts()) ? column + 1 : ends.length;
    if (firsts != null && lasts != null && PlainOrder.compare(firsts, entry, lasts, entry) == 0) {
      return pruner.wants(firsts, entry) && mayHold(ends, wanted, entry, next, true, true);
    }
    return pruner.wantsBetween(firsts, lasts, entry)
        || (firsts != null
            && pruner.wants(firsts, entry)
            && mayHold(ends, wanted, entry, next, true, false))
        || (lasts != null
            && pruner.wants(lasts, entry)
            && mayHold(ends, wanted, entry, next, false, true));
  }

  /**
   * Whether rows that are equal in a column are in the order of the next. Equal values of other
   * kinds, such as 0 and -0, may be sorted apart.
   */
  public static boolean ordersNext(Vector column) {
    return column instanceof LongVector || column instanceof BytesVector;
  }

  /**
   * The first of the blocks {@code [from, to)} that may hold a key, if all blocks ascend.
   *
   * @param key a vector for each of the columns
   */
  public int first(int from, int to, Vector[] key, int row) {
    int low = from;
    int high = to;
    // The block is mostly near, so the steps begin small.
    for (long step = 0; low < high; step = 2 * step + 1) {
      int middle = low + (int) Math.min(step, (high - low) / 2);
      if (compare(middle, /* isLast= */ true, key, row) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Whether a block is known to begin behind a key. */
  public boolean isBehind(int block, Vector[] key, int row) {
    return compare(block, /* isLast= */ false, key, row) > 0;
  }

  /** Compares a block's first or last row with a key; 0 when that is not known. */
  private int compare(int block, boolean isLast, Vector[] key, int row) {
    int entry = block % PAGE_BLOCKS_MAX;
    for (int i = 0; i < key.length; i++) {
      ColumnStatistics page = pages.pageOf(columnIds.get(i), block);
      Vector ends = isLast ? page.lasts() : page.firsts();
      if (ends.isNull(entry) || key[i].isNull(row)) {
        return 0;
      }
      int order = PlainOrder.compare(ends, entry, key[i], row);
      if (order != 0 || !ordersNext(ends)) {
        return order;
      }
    }
    return 0;
  }
}
