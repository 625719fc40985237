package org.orrery.sql.exec.window;

import java.util.Arrays;
import java.util.BitSet;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.RowOrder;

/** Sorted rows cut into partitions, and those into peers: rows equal in the window's order. */
final class WindowRows {

  private final RowStore rows;
  private final int[] partitionStarts;
  private final RowOrder order;

  /** Empty until a call asks for peers; row numbers, LAG and frames of ROWS do not. */
  private int[] peerStarts = {};

  private int[] peerEnds = {};

  /** Cuts rows sorted by {@code partition}, then {@code order}. */
  WindowRows(RowStore rows, RowOrder partition, RowOrder order) {
    this.rows = rows;
    this.order = order;
    BitSet starts = changes(partition);
    starts.set(rows.rowCount());
    partitionStarts =
        HeapGuard.allocate(
            (long) Integer.BYTES * starts.cardinality(), () -> starts.stream().toArray());
  }

  /** The first row, and the rows that differ from the row before. */
  private BitSet changes(RowOrder keys) {
    var changes = new BitSet(rows.rowCount() + 1);
    var differs = new boolean[Math.min(rows.rowCount(), Batch.ROWS_MAX)];
    for (int first = 0; first < rows.rowCount(); first += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, rows.rowCount() - first);
      Vector[] page = rows.pageOf(first);
      Arrays.fill(differs, false);
      differs[0] =
          first == 0 || keys.compare(rows.pageOf(first - 1), Batch.ROWS_MAX - 1, page, 0) != 0;
      keys.markChanges(page, count, differs);
      for (int row = 0; row < count; row++) {
        if (differs[row]) {
          changes.set(first + row);
        }
      }
    }
    return changes;
  }

  private void findPeers() {
    int count = rows.rowCount();
    peerStarts = HeapGuard.allocate((long) Integer.BYTES * count, () -> new int[count]);
    peerEnds = HeapGuard.allocate((long) Integer.BYTES * count, () -> new int[count]);
    BitSet starts = changes(order);
    Arrays.stream(partitionStarts).forEach(starts::set);
    for (int start = 0, end; start < count; start = end) {
      end = starts.nextSetBit(start + 1);
      for (int row = start; row < end; row++) {
        peerStarts[row] = start;
        peerEnds[row] = end;
      }
    }
  }

  RowStore store() {
    return rows;
  }

  int partitionCount() {
    return partitionStarts.length - 1;
  }

  int partitionStart(int partition) {
    return partitionStarts[partition];
  }

  /** The row after a partition's last. */
  int partitionEnd(int partition) {
    return partitionStarts[partition + 1];
  }

  /** A row's first peer. */
  int peerStart(int row) {
    if (peerStarts.length == 0) {
      findPeers();
    }
    return peerStarts[row];
  }

  /** The row after a row's last peer. */
  int peerEnd(int row) {
    if (peerEnds.length == 0) {
      findPeers();
    }
    return peerEnds[row];
  }

  /** Copies a value. */
  void copy(int column, int row, Vector target, int targetRow) {
    target.copyFrom(rows.columnOf(row, column), RowStore.positionOf(row), targetRow);
  }

  /** Bytes of heap that the places of so many rows take, besides the rows. */
  static long bytes(int rowCount) {
    return 3L * Integer.BYTES * rowCount;
  }
}
