package org.orrery.sql.exec.sort;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.rows.PagedColumn;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;

/** Rows of a store in a given order. */
public final class SortedRows {

  /** Memory that sorting takes for each row: twice its number and its rank. */
  public static final int SCRATCH_BYTES = 2 * (Integer.BYTES + Long.BYTES);

  /** Neighbours of the store are copied as ranges if these are so long, on average. */
  private static final int RANGE_ROWS_MIN = 16;

  private final RowStore rows;
  private final int[] order;
  private final List<SqlType> types;
  private final PagedColumn[] paged;
  private int next;

  public SortedRows(RowStore rows, int[] order) {
    this.rows = rows;
    this.order = order;
    this.types = rows.types();
    this.paged = new PagedColumn[types.size()];
    Arrays.setAll(paged, rows::paged);
  }

  /**
   * Sorts a store's rows.
   *
   * @throws org.orrery.base.error.OrreryException {@code 53200}, or the error of a cancel
   */
  public static SortedRows sort(RowStore rows, RowOrder order, ExecutionContext context) {
    HeapGuard.require((long) SCRATCH_BYTES * rows.rowCount());
    return new SortedRows(rows, RankSort.of(rows, order, context));
  }

  /** The numbers of all rows. */
  public int[] order() {
    return order;
  }

  public @Nullable Batch next() {
    return next(Batch.ROWS_MAX);
  }

  /** The next rows, at most so many; null at the end. */
  @Nullable Batch next(int rowsMax) {
    if (next == order.length) {
      return null;
    }
    Batch batch = batch(next, rowsMax);
    next += batch.size();
    return batch;
  }

  /** At most so many rows from a place on. Any thread. */
  Batch batch(int first, int rowsMax) {
    int count = Math.min(rowsMax, order.length - first);
    Vector[] columns = VectorCopy.allocate(types, count);
    copy(first, count, columns);
    return new Batch(columns, count);
  }

  /** Whether the rows at two places are equal in some keys. */
  public boolean areEqual(RowOrder keys, int a, int b) {
    return keys.compare(rows, order[a], order[b]) == 0;
  }

  /** Copies the rows from a place on to fresh or cleared vectors. Any thread. */
  public void copy(int first, int count, Vector[] target) {
    if (!areRanges(first, count)) {
      int[] numbers = Arrays.copyOfRange(order, first, first + count);
      for (int column = 0; column < target.length; column++) {
        paged[column].copy(numbers, null, count, target[column]);
      }
      return;
    }
    for (int done = 0, length; done < count; done += length) {
      int row = order[first + done];
      length = rangeLength(first + done, count - done);
      Vector[] page = rows.pageOf(row);
      for (int column = 0; column < target.length; column++) {
        VectorCopy.gather(
            page[column], null, RowStore.positionOf(row), length, target[column], done);
      }
    }
  }

  /** Guesses by a sample whether most rows follow their neighbour of the store. */
  private boolean areRanges(int first, int count) {
    int balance = 0;
    for (int i = first + RANGE_ROWS_MIN; i < first + count; i += RANGE_ROWS_MIN) {
      balance += order[i] - order[i - RANGE_ROWS_MIN / 2] == RANGE_ROWS_MIN / 2 ? 1 : -1;
    }
    return balance > 0 && !rows.isFiled();
  }

  /** How many rows from a place on lie side by side in one page. */
  private int rangeLength(int first, int countMax) {
    int row = order[first];
    int limit = Math.min(countMax, Batch.ROWS_MAX - RowStore.positionOf(row));
    int length = 1;
    while (length < limit && order[first + length] == row + length) {
      length++;
    }
    return length;
  }
}
