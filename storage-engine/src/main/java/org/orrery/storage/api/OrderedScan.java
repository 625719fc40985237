package org.orrery.storage.api;

/** Reads splits together in the order of an index. All rows of a block are of one chunk. */
public interface OrderedScan extends ScanCursor {

  /** The chunk of the block. */
  long chunkId();

  /**
   * Gives a block of one row for each value of the index's first column. For an order without
   * turns, before the first row.
   */
  void skipRepeats();

  /** About how many rows have the values that were given since {@link #skipRepeats}. */
  long passedCount();
}
