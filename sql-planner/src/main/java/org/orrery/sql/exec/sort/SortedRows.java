package org.orrery.sql.exec.sort;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.PagedColumn;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.function.EvaluationContext;

/** Rows of a store in a given order. */
public final class SortedRows {

  /** Memory that sorting takes for each row: twice its number and its rank. */
  static final int SCRATCH_BYTES = 2 * (Integer.BYTES + Long.BYTES);

  private final RowStore rows;
  private final int[] order;
  private final List<SqlType> types;
  private final @Nullable PagedColumn[] paged;
  private int next;

  public SortedRows(RowStore rows, int[] order) {
    this.rows = rows;
    this.order = order;
    this.types = rows.types();
    this.paged = new @Nullable PagedColumn[types.size()];
  }

  /**
   * Sorts a store's rows.
   *
   * @throws org.orrery.base.error.OrreryException {@code 53200}, or the error of a cancel
   */
  public static SortedRows sort(RowStore rows, RowOrder order, EvaluationContext context) {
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
    int count = Math.min(rowsMax, order.length - next);
    if (count <= 0) {
      return null;
    }
    Vector[] columns = VectorCopy.allocate(types, count);
    int[] numbers = Arrays.copyOfRange(order, next, next + count);
    for (int column = 0; column < columns.length; column++) {
      PagedColumn source = paged[column];
      if (source == null) {
        source = rows.paged(column);
        paged[column] = source;
      }
      source.copy(numbers, null, count, columns[column]);
    }
    next += count;
    return new Batch(columns, count);
  }
}
