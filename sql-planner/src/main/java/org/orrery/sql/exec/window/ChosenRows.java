package org.orrery.sql.exec.window;

import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;

/** For each position of a page, the row whose value is its result. */
final class ChosenRows {
  /** In the place of a row, for a result of NULL. */
  static final int NONE = -1;

  private final WindowRows rows;
  private final PageCursor source;
  private final int[] chosen;
  private final int[] positions;

  ChosenRows(WindowRows rows) {
    this.rows = rows;
    this.source = new PageCursor(rows.store());
    this.chosen = new int[rows.pageRowsMax()];
    this.positions = new int[chosen.length];
  }

  /** The array that takes the rows. */
  int[] rows() {
    return chosen;
  }

  /** Copies a column of the chosen rows to a cleared vector, those of one page by one loop. */
  void copy(int column, Vector target) {
    int count = rows.count();
    for (int start = 0, end = 0; start < count; start = end) {
      int row = chosen[start] == NONE ? rows.first() + start : chosen[start];
      // A position without a row gets the value before it, under its NULL.
      for (; end < count && (chosen[end] ^ row) < Batch.ROWS_MAX; end++) {
        row = chosen[end] == NONE ? row : chosen[end];
        positions[end] = RowStore.positionOf(row);
      }
      VectorCopy.gather(source.pageOf(row)[column], positions, start, end - start, target, start);
    }
    for (int i = 0; i < count; i++) {
      if (chosen[i] == NONE) {
        target.setNull(i);
      }
    }
  }
}
