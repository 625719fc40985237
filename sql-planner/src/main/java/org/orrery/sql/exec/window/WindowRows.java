package org.orrery.sql.exec.window;

import java.util.BitSet;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.RowOrder;

/**
 * Sorted rows cut into partitions, and those into peers: rows equal in the window's order. One page
 * is current. A <i>row</i> counts from the first of all, a <i>position</i> from that page's first.
 */
final class WindowRows {
  private final RowStore rows;
  private final RowOrder order;

  /** The first row of each partition, and the row after the last. */
  private final BitSet borders;

  private final int[] starts;
  private final int[] ends;

  /** Empty until a call asks for peers; row numbers, LAG and frames of ROWS do not. */
  private int[] peerStarts = {};

  private int[] peerEnds = {};
  private Vector[] page = {};
  private int first;
  private int count;

  /** Cuts rows sorted by {@code partition}, then {@code order}. No page is current yet. */
  WindowRows(RowStore rows, RowOrder partition, RowOrder order) {
    this.rows = rows;
    this.order = order;
    this.borders = partition.runs(rows);
    borders.set(rows.rowCount());
    this.starts = new int[pageRowsMax()];
    this.ends = new int[pageRowsMax()];
  }

  /** Makes the next page current; false at the end. */
  boolean nextPage() {
    int start = count == 0 ? 0 : starts[count - 1];
    int end = count == 0 ? 0 : ends[count - 1];
    first += count;
    count = Math.min(Batch.ROWS_MAX, rows.rowCount() - first);
    for (int position = 0; position < count; ) {
      if (first + position == end) {
        start = end;
        end = borders.nextSetBit(start + 1);
      }
      for (int limit = Math.min(count, end - first); position < limit; position++) {
        starts[position] = start;
        ends[position] = end;
      }
    }
    page = count == 0 ? page : rows.pageOf(first);
    return count > 0;
  }

  RowStore store() {
    return rows;
  }

  Vector[] page() {
    return page;
  }

  /** The page's first row. */
  int first() {
    return first;
  }

  /** How many rows the page has. */
  int count() {
    return count;
  }

  int pageRowsMax() {
    return Math.min(Batch.ROWS_MAX, rows.rowCount());
  }

  /** By position, the first row of the partition. */
  int[] partitionStarts() {
    return starts;
  }

  /** By position, the row after the partition's last. */
  int[] partitionEnds() {
    return ends;
  }

  /** By row, its first peer. */
  int[] peerStarts() {
    findPeers();
    return peerStarts;
  }

  /** By row, the row after its last peer. */
  int[] peerEnds() {
    findPeers();
    return peerEnds;
  }

  private void findPeers() {
    int rowCount = rows.rowCount();
    if (peerEnds.length == rowCount) {
      return;
    }
    peerStarts = HeapGuard.allocate((long) Integer.BYTES * rowCount, () -> new int[rowCount]);
    peerEnds = HeapGuard.allocate((long) Integer.BYTES * rowCount, () -> new int[rowCount]);
    BitSet changes = order.runs(rows);
    changes.or(borders);
    long[] words = changes.toLongArray();
    for (int row = 0, start = 0; row < rowCount; row++) {
      start = (words[row >> 6] & 1L << row) == 0 ? start : row;
      peerStarts[row] = start;
    }
    for (int row = rowCount - 1, end = rowCount; row >= 0; row--) {
      peerEnds[row] = end;
      end = peerStarts[row] == row ? row : end;
    }
  }

  /** Bytes of heap that the places of so many rows take, besides the rows. */
  static long bytes(int rowCount) {
    return (2L * Integer.BYTES + 1) * rowCount;
  }
}
