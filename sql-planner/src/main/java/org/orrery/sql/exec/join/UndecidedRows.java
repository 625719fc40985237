package org.orrery.sql.exec.join;

import java.util.BitSet;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.orrery.base.limit.HeapGuard;

/**
 * Passes over the right rows that have a partner already. A right semi or anti join learns nothing
 * more from them. Shortcuts keep the cost constant for each row, on average. One thread.
 */
final class UndecidedRows {
  private final int rowCount;
  private final IntPredicate isMatched;
  private final IntUnaryOperator following;

  /**
   * For a place with a partner, a later place of its chain, counted from 2; 0 when none is known.
   */
  private int[] shortcuts = {};

  /**
   * Tracks rows by their places in the chains.
   *
   * @param following the next place of a chain, or {@link JoinTable#NONE}
   */
  private UndecidedRows(int rowCount, IntPredicate isMatched, IntUnaryOperator following) {
    this.rowCount = rowCount;
    this.isMatched = isMatched;
    this.following = following;
  }

  /** For the chains of a table, in which a place is the number of a row. */
  static UndecidedRows of(JoinTable table, BitSet matched, int rowCount) {
    return new UndecidedRows(rowCount, matched::get, table::next);
  }

  /** For an array of rows, whose indexes are the places of one chain. */
  static UndecidedRows of(int[] rows, BitSet matched) {
    int count = rows.length;
    return new UndecidedRows(
        count,
        index -> matched.get(rows[index]),
        index -> index + 1 == count ? JoinTable.NONE : index + 1);
  }

  /** The first place without a partner from this one on, or {@link JoinTable#NONE}. */
  int from(int place) {
    if (place == JoinTable.NONE || !isMatched.test(place)) {
      return place;
    }
    if (shortcuts.length == 0) {
      shortcuts = HeapGuard.allocate(4L * rowCount, () -> new int[rowCount]);
    }
    int found = place;
    while (found != JoinTable.NONE && isMatched.test(found)) {
      found = after(found);
    }
    for (int passed = place; passed != found; ) {
      int next = after(passed);
      shortcuts[passed] = found + 2;
      passed = next;
    }
    return found;
  }

  private int after(int place) {
    return shortcuts[place] == 0 ? following.applyAsInt(place) : shortcuts[place] - 2;
  }
}
