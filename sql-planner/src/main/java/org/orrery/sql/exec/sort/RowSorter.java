package org.orrery.sql.exec.sort;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.PackedViews;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.LongRowSlices;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Takes rows and gives them sorted, through files if memory is short. Stable, so rows equal in the
 * keys keep their order. One thread.
 */
public final class RowSorter implements AutoCloseable {
  private final List<SqlType> types;
  private final RowOrder order;
  private final ExecutionContext context;
  private final QueryMemory.Share memory;
  private final LongRowSlices slices = new LongRowSlices();
  private RowStore rows;

  /** By column, the bytes of the strings that stay in their files while the rows are sorted. */
  private final long[] unreadBytes;

  private @Nullable SortedRuns runs;
  private @Nullable CopiedAhead copies;

  /** No rows yet. */
  public RowSorter(List<SqlType> types, List<SortKey> keys, ExecutionContext context) {
    this.types = types;
    this.order = new RowOrder(keys, types);
    this.context = context;
    this.memory = context.memory().share("A sort");
    this.rows = new RowStore(types);
    this.unreadBytes = new long[types.size()];
  }

  /** Adds the selected rows of a batch. */
  public void add(Batch batch) {
    rows.append(batch);
    for (int column = 0; column < unreadBytes.length; column++) {
      long own = PackedViews.unreadBytes(batch, column);
      if (rows.sharesStrings(column)) {
        unreadBytes[column] = 0;
      } else if (own > 0 && !isKey(column)) {
        unreadBytes[column] += own;
      }
    }
    count(SortedRows.SCRATCH_BYTES);
    if (memory.isTight()) {
      spill();
    }
  }

  /** Writes the first rows to a file. They come from a store that another share has counted. */
  public void begin(RowStore first) {
    Invariant.check(runs == null && rows.rowCount() == 0, "a sort begins once");
    rows = first;
    spill();
  }

  private boolean isKey(int column) {
    return order.keys().stream().anyMatch(key -> key.column() == column);
  }

  private void count(long scratchBytes) {
    long bytes = rows.retainedBytes();
    for (long unread : unreadBytes) {
      bytes -= unread;
    }
    // A string whose rows come in several batches is taken off for each.
    memory.set(Math.max(0, bytes) + scratchBytes * rows.rowCount());
  }

  private void spill() {
    runs = runs == null ? new SortedRuns(types, order, memory, context) : runs;
    RowStore full = rows;
    rows = new RowStore(types);
    Arrays.fill(unreadBytes, 0);
    runs.add(full);
  }

  /** Ends the input. Returns all rows if they fit into memory, else null. */
  public @Nullable SortedRows finish() {
    if (runs != null) {
      spill();
      return null;
    }
    SortedRows sorted = SortedRows.sort(rows, order, context);
    copies = new CopiedAhead(sorted, context);
    count(Integer.BYTES);
    return sorted;
  }

  /** The average bytes of a row, roughly; 0 if no row is in a file. */
  public long filedRowBytes() {
    return runs == null ? 0 : runs.rowBytes();
  }

  /** The next rows, after {@link #finish}; null at the end. */
  public @Nullable Batch next() {
    Batch slice = slices.next();
    if (slice != null) {
      return slice;
    }
    return slices.first(runs != null ? runs.next() : copies == null ? null : copies.next());
  }

  @Override
  public void close() {
    rows = new RowStore(types);
    copies = null;
    if (runs != null) {
      runs.close();
      runs = null;
    }
    memory.close();
  }
}
