package org.orrery.storage.chunk.container;

import org.orrery.storage.manifest.SegmentFile;

/**
 * Rows that an open transaction staged, in a segment that no other transaction sees. A row's number
 * follows from its ordinal, so the rows are sorted only if nobody knew their numbers ({@link
 * org.orrery.storage.mvcc.StagedNumbers}).
 *
 * @param transactionId whose they are
 * @param first number of the first row among the rows that the transaction staged in the chunk
 * @param file the file; its csn is the transaction's id until there is a commit
 * @param rows the rows
 * @param lastOrdinals where sorting has put the rows that came last, up to a batch of them; empty
 *     for rows in the order of their arrival, and after a restart
 */
public record PendingSegment(
    long transactionId, long first, SegmentFile file, SealedRows rows, int[] lastOrdinals) {

  /** Number of the row behind the last. */
  public long end() {
    return first + rows.rowCount();
  }

  /** The number of a row that came among the last, by the number that it had at first. */
  public long numberOf(long arrival) {
    return lastOrdinals.length == 0
        ? arrival
        : first + lastOrdinals[lastOrdinals.length - (int) (end() - arrival)];
  }

  boolean contains(long row) {
    return row >= first && row < end();
  }
}
