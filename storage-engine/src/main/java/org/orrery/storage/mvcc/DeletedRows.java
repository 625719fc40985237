package org.orrery.storage.mvcc;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.roaringbitmap.ContainerPointer;
import org.roaringbitmap.RoaringBitmap;

/**
 * Rows of one container that some readers must not see. Thread-safe; how many a block has is
 * remembered, since most scans ask for the same.
 */
public final class DeletedRows {

  private final RoaringBitmap rows;

  /**
   * For each block one more than how many of its rows are deleted, 0 where nobody has asked; null
   * before the first question. Threads may find the same out twice.
   */
  private short @Nullable [] counts;

  /** {@code rows} is kept and must not change any more. */
  public DeletedRows(RoaringBitmap rows) {
    this.rows = rows;
  }

  /**
   * The rows of two bitmaps, which must not change any more. The result shares the parts that only
   * one has rows in, so adding a few rows to a large segment's costs next to nothing.
   */
  public static DeletedRows union(RoaringBitmap a, RoaringBitmap b) {
    var all = new RoaringBitmap();
    ContainerPointer left = a.getContainerPointer();
    ContainerPointer right = b.getContainerPointer();
    while (left.getContainer() != null || right.getContainer() != null) {
      int order = keyOf(left) - keyOf(right);
      if (order == 0) {
        all.append(left.key(), left.getContainer().or(right.getContainer()));
        left.advance();
        right.advance();
      } else {
        ContainerPointer least = order < 0 ? left : right;
        all.append(least.key(), least.getContainer());
        least.advance();
      }
    }
    return new DeletedRows(all);
  }

  private static int keyOf(ContainerPointer part) {
    return part.getContainer() == null ? Integer.MAX_VALUE : part.key();
  }

  /** Their numbers. Not to be modified. */
  public RoaringBitmap rows() {
    return rows;
  }

  /** How many rows of a block of {@link Batch#ROWS_MAX} are deleted. */
  public int count(int block) {
    short[] known = counts;
    if (known == null) {
      known = new short[rows.isEmpty() ? 0 : rows.last() / Batch.ROWS_MAX + 1];
      counts = known;
    }
    if (block >= known.length) {
      return 0;
    }
    if (known[block] == 0) {
      long from = (long) block * Batch.ROWS_MAX;
      known[block] = (short) (1 + rows.rangeCardinality(from, from + Batch.ROWS_MAX));
    }
    return known[block] - 1;
  }
}
