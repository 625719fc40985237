package org.orrery.sql.exec.rows;

import org.orrery.data.Vector;

/** Lists of rows that follow each other in one store, numbered from 0. */
public final class RowLists {
  private final RowStore rows;
  private final int[] starts;

  /** {@code starts} has the first row of each list, and then the number of all rows. */
  public RowLists(RowStore rows, int[] starts) {
    this.rows = rows;
    this.starts = starts;
  }

  public RowStore rows() {
    return rows;
  }

  /** How many lists there are. */
  public int count() {
    return starts.length - 1;
  }

  /** The number of a list's first row in {@link #rows}. */
  public int start(int list) {
    return starts[list];
  }

  /** How many rows a list has. */
  public int size(int list) {
    return starts[list + 1] - starts[list];
  }

  /** A copy of a list's first column. */
  public Vector values(int list) {
    Vector values = Vector.allocate(rows.types().getFirst().kind(), size(list));
    for (int row = starts[list]; row < starts[list + 1]; row++) {
      values.copyFrom(rows.columnOf(row, 0), RowStore.positionOf(row), row - starts[list]);
    }
    return values;
  }
}
