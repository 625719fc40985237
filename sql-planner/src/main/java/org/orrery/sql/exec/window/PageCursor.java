package org.orrery.sql.exec.window;

import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.RowStore;

/** Finds the pages of rows that mostly lie near each other. It keeps its page out of the file. */
final class PageCursor {
  private final RowStore rows;
  private Vector[] page = {};
  private int first = -Batch.ROWS_MAX;

  PageCursor(RowStore rows) {
    this.rows = rows;
  }

  /** The columns that hold a row, which is at {@link RowStore#positionOf} there. */
  Vector[] pageOf(int row) {
    if ((row & -Batch.ROWS_MAX) != first) {
      page = rows.pageOf(row);
      first = row & -Batch.ROWS_MAX;
    }
    return page;
  }
}
