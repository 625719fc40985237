package org.orrery.storage.chunk.scan;

import org.jspecify.annotations.Nullable;
import org.orrery.storage.mvcc.DeletedRows;
import org.roaringbitmap.BatchIterator;

/** One scan's walk through the rows that it must not see. */
final class HiddenRows {

  private final DeletedRows rows;
  private final int[] buffer = new int[128];
  private @Nullable BatchIterator rest;
  private int position;
  private int end;

  HiddenRows(DeletedRows rows) {
    this.rows = rows;
  }

  DeletedRows all() {
    return rows;
  }

  /** How many rows of a block there are. Does not move. */
  int count(int block) {
    return rows.count(block);
  }

  /** The first other row from {@code row} on. May go back. */
  int nextAbsent(int row) {
    return (int) Math.min(Integer.MAX_VALUE, rows.rows().nextAbsentValue(row));
  }

  /** The first row from {@code row} on; the greatest int behind the last. Never goes back. */
  int next(int row) {
    BatchIterator behind = rest;
    if (behind == null) {
      behind = rows.rows().getBatchIterator();
      rest = behind;
    }
    while (true) {
      while (position < end) {
        if (buffer[position] >= row) {
          return buffer[position];
        }
        position++;
      }
      if (!behind.hasNext()) {
        return Integer.MAX_VALUE;
      }
      behind.advanceIfNeeded(row);
      position = 0;
      end = behind.hasNext() ? behind.nextBatch(buffer) : 0;
    }
  }
}
