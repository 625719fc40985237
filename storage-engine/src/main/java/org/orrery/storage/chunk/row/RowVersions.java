package org.orrery.storage.chunk.row;

import java.util.Arrays;
import java.util.function.IntConsumer;
import org.orrery.data.Batch;
import org.roaringbitmap.RoaringBitmap;

/**
 * Commits of a young segment's rows, kept until every snapshot sees them all. Immutable.
 *
 * @param csns distinct commit numbers
 * @param indexes for each row the position of its commit in {@code csns}; empty when there is one
 * @param newest the highest csn of each block of 1,024 rows
 */
public record RowVersions(long[] csns, int[] indexes, long[] newest) {

  public static RowVersions of(long[] csns, int[] indexes) {
    var newest = new long[(indexes.length + Batch.ROWS_MAX - 1) / Batch.ROWS_MAX];
    Arrays.fill(newest, Long.MIN_VALUE);
    for (int row = 0; row < indexes.length; row++) {
      int block = row / Batch.ROWS_MAX;
      newest[block] = Math.max(newest[block], csns[indexes[row]]);
    }
    return new RowVersions(csns, indexes, newest);
  }

  /** The versions of rows that one commit brought. */
  public static RowVersions of(long csn, int rowCount) {
    var newest = new long[(rowCount + Batch.ROWS_MAX - 1) / Batch.ROWS_MAX];
    Arrays.fill(newest, csn);
    return new RowVersions(new long[] {csn}, new int[0], newest);
  }

  /** The commit of a row. */
  public long csnOf(int row) {
    return csns[indexes.length == 0 ? 0 : indexes[row]];
  }

  /** Sets bit {@code row - from} of {@code mask} for rows committed by {@code readTimestamp}. */
  public void mark(long readTimestamp, int from, int to, long[] mask) {
    for (int row = from; row < to; row++) {
      if (csnOf(row) <= readTimestamp) {
        mask[(row - from) >> 6] |= 1L << (row - from);
      }
    }
  }

  /** Shows the rows of one commit. */
  public void forEachOf(long csn, int rowCount, IntConsumer action) {
    for (int row = 0; row < rowCount; row++) {
      if (newest[row / Batch.ROWS_MAX] < csn) {
        row |= Batch.ROWS_MAX - 1;
      } else if (csnOf(row) == csn) {
        action.accept(row);
      }
    }
  }

  /** The rows that were committed after {@code readTimestamp}. */
  public RoaringBitmap committedAfter(long readTimestamp, int rowCount) {
    var later = new RoaringBitmap();
    for (int row = 0; row < rowCount; row++) {
      if (csnOf(row) > readTimestamp) {
        later.add(row);
      }
    }
    return later;
  }
}
