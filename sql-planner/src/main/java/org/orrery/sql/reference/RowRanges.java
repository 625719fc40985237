package org.orrery.sql.reference;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Some rows of a store that only grows. Immutable, so that a savepoint can keep it; rows that were
 * rolled back stay in the store, between the ranges.
 */
final class RowRanges {

  private final RowStore store;
  private final int from;
  private final int to;
  private final @Nullable RowRanges before;

  private RowRanges(RowStore store, int from, int to, @Nullable RowRanges before) {
    this.store = store;
    this.from = from;
    this.to = to;
    this.before = before;
  }

  /** The rows of a store from number {@code from} on, at least one, after some earlier ones. */
  static RowRanges of(@Nullable RowRanges earlier, RowStore store, int from) {
    return earlier != null && earlier.to == from
        ? new RowRanges(store, earlier.from, store.rowCount(), earlier.before)
        : new RowRanges(store, from, store.rowCount(), earlier);
  }

  RowStore store() {
    return store;
  }

  /** A reader from the oldest row. The store may grow while it reads. */
  Reader reader() {
    return new Reader();
  }

  /** Goes through the rows batch by batch. */
  final class Reader {
    private final Deque<RowRanges> ranges = new ArrayDeque<>();
    private int row;

    private Reader() {
      for (RowRanges each = RowRanges.this; each != null; each = each.before) {
        ranges.push(each);
      }
    }

    /** The next rows, or null at the end. */
    @Nullable Batch next() {
      RowRanges range = ranges.peek();
      if (range == null) {
        return null;
      }
      row = Math.max(row, range.from);
      int first = RowStore.positionOf(row);
      int count = Math.min(range.to - row, Batch.ROWS_MAX - first);
      var page = new Batch(store.pageOf(row), first + count);
      row += count;
      if (row == range.to) {
        ranges.pop();
      }
      return first == 0 ? page : page.range(first, first + count);
    }
  }
}
