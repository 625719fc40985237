package org.orrery.storage.api;

import org.jspecify.annotations.Nullable;

/** What is known of a block, or of a whole segment, without decoding it. */
public interface RowFacts {
  /** Rows, visible or not; in a block at most {@link org.orrery.data.Batch#ROWS_MAX}. */
  int rowCount();

  /** How many rows are visible; positive. */
  int visibleCount();

  /**
   * Statistics over all rows, visible or not; null when they are not known.
   *
   * @param index of a column in {@link ScanRequest#columns()}
   */
  ScanCursor.@Nullable BlockStatistics statistics(int index);
}
