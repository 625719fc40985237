package org.orrery.sql.exec.spool;

import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;

/**
 * The rows of a shared query, computed as far as any reader has read. So an endless recursion ends
 * with its readers, and rows that nobody reads have no effects and raise no errors.
 */
public final class SharedRows implements AutoCloseable {
  private final ExecutionContext context;
  private final RowStore rows;
  private final QueryMemory.Share memory;
  private final Function<LongSupplier, Operator> start;
  private @Nullable Operator source;
  private boolean isDone;

  /** What stopped the query. A reader may catch it, but the query cannot go on behind it. */
  private @Nullable OrreryException failure;

  /** How many more rows the reader needs that is reading now. */
  private LongSupplier needed = () -> Long.MAX_VALUE;

  /**
   * The rows of a query, which starts when the first of them is read.
   *
   * @param start starts the query; takes what tells how many more rows are needed
   */
  public SharedRows(
      List<SqlType> types, ExecutionContext context, Function<LongSupplier, Operator> start) {
    this.context = context;
    this.rows = new RowStore(types);
    this.memory = context.shareOfExecution("A common table");
    this.start = start;
  }

  /** One more reader, from the first row on; {@code wanted} says how many more rows it needs. */
  public Operator reader(LongSupplier wanted) {
    return new Reader(wanted);
  }

  /** Whether there is a row of a number, which is computed now unless it has been. */
  private boolean has(int row, LongSupplier wanted) {
    while (!isDone && row >= rows.rowCount()) {
      context.checkCancelled();
      needed = wanted;
      if (failure != null) {
        throw failure;
      }
      try {
        readBatch();
      } catch (OrreryException e) {
        failure = e;
        throw e;
      }
    }
    return row < rows.rowCount();
  }

  private void readBatch() {
    source = source == null ? start.apply(() -> needed.getAsLong()) : source;
    Batch batch = source.next();
    if (batch == null) {
      source.close();
      source = null;
      isDone = true;
    } else {
      rows.append(batch);
      memory.hold(rows);
    }
  }

  @Override
  public void close() {
    if (source != null) {
      source.close();
      source = null;
    }
    rows.close();
  }

  private final class Reader implements Operator {
    private final LongSupplier wanted;
    private int[] selection = new int[0];
    private int next;

    Reader(LongSupplier wanted) {
      this.wanted = wanted;
    }

    @Override
    public @Nullable Batch next() {
      if (!has(next, wanted)) {
        return null;
      }
      int first = RowStore.positionOf(next);
      int count = Math.min(Batch.ROWS_MAX - first, rows.rowCount() - next);
      var batch = new Batch(rows.pageOf(next), first + count);
      if (first > 0) {
        selection = selection.length < count ? new int[count] : selection;
        for (int i = 0; i < count; i++) {
          selection[i] = first + i;
        }
        batch.select(selection, count);
      }
      next += count;
      return batch;
    }

    @Override
    public void close() {}
  }
}
