package org.orrery.sql.exec.scan;

import java.util.Arrays;
import org.orrery.data.Batch;
import org.orrery.storage.api.ScanCursor;

/**
 * Cuts the rows that an index has gathered into growing slices, for a reader that may stop early.
 * Each of these rows may lie in another block, so it costs as much as a thousand rows of a scan.
 * One thread.
 */
final class GatheredSlices {
  private static final int FIRST_ROWS_MIN = 4;
  private static final int GROWTH = 4;

  /** 0 before the first slice. */
  private int sliceRows;

  /** Where the next slice of the present block begins; 0 when there is none. */
  private int next;

  /** Whether the last block has further slices. */
  boolean hasMore() {
    return next > 0;
  }

  /**
   * Selects the next slice in a batch of all rows of a block.
   *
   * @param firstRows how many rows may be enough for the reader
   * @return whether rows were left out
   */
  boolean select(ScanCursor block, Batch batch, int firstRows) {
    if (next == 0 && (!block.isGathered() || batch.selection() != null)) {
      return false;
    }
    sliceRows = sliceRows == 0 ? Math.max(FIRST_ROWS_MIN, firstRows) : sliceRows;
    int from = next;
    int left = batch.rowCount() - from;
    int count = left <= sliceRows + sliceRows / 2 ? left : sliceRows;
    next = count < left ? from + count : 0;
    sliceRows = Math.min(Batch.ROWS_MAX, sliceRows + (GROWTH - 1) * count);
    if (count == batch.rowCount()) {
      return false;
    }
    var rows = new int[count];
    Arrays.setAll(rows, i -> from + i);
    batch.select(rows, count);
    return true;
  }

  /** The block is let go. */
  void endBlock() {
    next = 0;
  }

  /** The scan starts over. */
  void rewind() {
    sliceRows = 0;
  }
}
