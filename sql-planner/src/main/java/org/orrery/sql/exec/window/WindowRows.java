package org.orrery.sql.exec.window;

import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;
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

  /** Null until a call asks for peers; row numbers, LAG and frames of ROWS do not. */
  private @Nullable BitSet peerBorders;

  /** The first row of the page whose peers were found last; -1 for none. */
  private int peersFirst = -1;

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

  /** By position, the row's first peer. */
  int[] peerStarts() {
    findPeers();
    return peerStarts;
  }

  /** By position, the row after the row's last peer. */
  int[] peerEnds() {
    findPeers();
    return peerEnds;
  }

  /** The row after the last peer of any row. */
  int peerEnd(int row) {
    return peerBorders().nextSetBit(row + 1);
  }

  private BitSet peerBorders() {
    if (peerBorders == null) {
      peerBorders = order.runs(rows);
      peerBorders.or(borders);
    }
    return peerBorders;
  }

  private void findPeers() {
    if (peersFirst == first) {
      return;
    }
    BitSet changes = peerBorders();
    if (peersFirst < 0) {
      peerStarts = new int[pageRowsMax()];
      peerEnds = new int[pageRowsMax()];
    }
    // Peers that reach beyond a page are searched for only once.
    int last = peerEnds.length - 1;
    boolean goesOn = peerEnds[last] > first;
    int start = goesOn ? peerStarts[last] : changes.previousSetBit(first);
    int end = peerEnds[last] >= first + count ? peerEnds[last] : peerEnd(first + count - 1);
    long[] words =
        Arrays.copyOf(changes.get(first, first + count).toLongArray(), count / Long.SIZE + 1);
    for (int position = 0; position < count; position++) {
      start = (words[position >> 6] & 1L << position) == 0 ? start : first + position;
      peerStarts[position] = start;
    }
    for (int position = count - 1; position >= 0; position--) {
      peerEnds[position] = end;
      end = peerStarts[position] == first + position ? first + position : end;
    }
    peersFirst = first;
  }

  /** Bytes of heap that the borders among so many rows take, and finding them. */
  static long bytes(int rowCount) {
    return 3L * rowCount / Byte.SIZE;
  }
}
