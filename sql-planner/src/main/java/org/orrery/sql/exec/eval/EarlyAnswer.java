package org.orrery.sql.exec.eval;

import java.util.function.Predicate;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Ends the run of ANY or ALL for one outer row once its first rows decide. They are tested at
 * growing intervals, so all tests together cost little more than one of all rows.
 */
final class EarlyAnswer {

  /** Fewer rows are tested only when they are complete. */
  private static final int FIRST_ROWS = 256;

  private static final int GROWTH = 8;

  private final Predicate<RowStore> test;
  private long nextTestRows = FIRST_ROWS;
  private boolean isFound;

  /**
   * The test sets the answer for the outer row, and says whether further rows could not change it.
   */
  EarlyAnswer(Predicate<RowStore> test) {
    this.test = test;
  }

  /** Whether the rows so far are enough. */
  boolean isIn(RowStore rows) {
    if (rows.rowCount() >= nextTestRows) {
      nextTestRows = (long) GROWTH * rows.rowCount();
      isFound = test.test(rows);
    }
    return isFound;
  }

  /** Whether the answer is set, and the rows that gave it may be incomplete. */
  boolean isFound() {
    return isFound;
  }
}
