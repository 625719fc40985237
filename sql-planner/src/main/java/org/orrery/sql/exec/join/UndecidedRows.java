package org.orrery.sql.exec.join;

import java.util.BitSet;
import org.orrery.base.limit.HeapGuard;

/**
 * Passes over the rows of a {@link JoinTable}'s chains that have a partner already. A right semi or
 * anti join learns nothing more from them. Shortcuts keep the cost constant for each row, on
 * average. One thread.
 */
final class UndecidedRows {

  private final BitSet matched;
  private final int rowCount;

  /** For a row with a partner, a later row of its chain, counted from 2; 0 when none is known. */
  private int[] shortcuts = {};

  UndecidedRows(BitSet matched, int rowCount) {
    this.matched = matched;
    this.rowCount = rowCount;
  }

  /** The first row without a partner from {@code row} on, or {@link JoinTable#NONE}. */
  int from(JoinTable table, int row) {
    if (row == JoinTable.NONE || !matched.get(row)) {
      return row;
    }
    if (shortcuts.length == 0) {
      shortcuts = HeapGuard.allocate(4L * rowCount, () -> new int[rowCount]);
    }
    int found = row;
    while (found != JoinTable.NONE && matched.get(found)) {
      found = after(table, found);
    }
    for (int passed = row; passed != found; ) {
      int next = after(table, passed);
      shortcuts[passed] = found + 2;
      passed = next;
    }
    return found;
  }

  private int after(JoinTable table, int row) {
    return shortcuts[row] == 0 ? table.next(row) : shortcuts[row] - 2;
  }
}
