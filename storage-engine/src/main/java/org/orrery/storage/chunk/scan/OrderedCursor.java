package org.orrery.storage.chunk.scan;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.index.IndexPlace;
import org.orrery.storage.chunk.index.WantedRows;

/**
 * Rows of a {@link ChunkVersion} in the order of an index: sorted runs of all its containers,
 * merged as far as they are read. Blocks begin small and grow, since most readers want few rows.
 */
public final class OrderedCursor implements ScanCursor {

  private static final int BLOCK_ROWS_MIN = 16;

  private final ChunkVersion version;
  private final ScanRequest request;
  private final OrderedRuns runs;
  private final boolean isDescending;
  private final Iterator<IndexPlace.Window> windows;
  private final PriorityQueue<SortedRun> heads;
  private long[] rowIds = new long[BLOCK_ROWS_MIN];

  /** The block's columns that were read for all rows. */
  private final @Nullable Vector[] whole;

  private int rowCount;
  private int rowsWanted;

  private OrderedCursor(
      ChunkVersion version, ScanRequest request, IndexOrder order, OrderedRuns runs) {
    this.version = version;
    this.request = request;
    this.runs = runs;
    this.isDescending = order.isDescending();
    this.rowsWanted = Math.clamp(order.rowsExpected(), 1, WantedRows.FEW);
    this.whole = new @Nullable Vector[request.columns().length];
    this.windows = IndexPlace.windows(request, order).iterator();
    this.heads =
        new PriorityQueue<>(isDescending ? (a, b) -> b.compare(a) : (a, b) -> a.compare(b));
  }

  /** A cursor; null when a container has not the order at hand. */
  public static @Nullable OrderedCursor open(
      ChunkVersion version, ScanRequest request, IndexOrder order) {
    OrderedRuns runs = OrderedRuns.open(version, request, order);
    return runs == null ? null : new OrderedCursor(version, request, order, runs);
  }

  @Override
  public boolean next() {
    Arrays.fill(whole, null);
    rowCount = 0;
    if (rowIds.length < rowsWanted) {
      rowIds = new long[rowsWanted];
    }
    while (rowCount < rowsWanted) {
      SortedRun head = heads.poll();
      if (head == null) {
        if (!windows.hasNext()) {
          break;
        }
        begin(windows.next());
        continue;
      }
      rowIds[rowCount++] = head.name();
      if (head.next()) {
        heads.add(head);
      }
    }
    rowsWanted = Math.clamp(2L * rowsWanted, BLOCK_ROWS_MIN, Batch.ROWS_MAX);
    return rowCount > 0;
  }

  private void begin(IndexPlace.Window window) {
    for (SortedRun run : runs.all()) {
      if (run.begin(window, isDescending)) {
        heads.add(run);
      }
    }
  }

  @Override
  public int rowCount() {
    return rowCount;
  }

  @Override
  public int @Nullable [] visible() {
    return null;
  }

  @Override
  public int @Nullable [] gaps() {
    return new int[0];
  }

  @Override
  public int visibleCount() {
    return rowCount;
  }

  @Override
  public Vector column(int index) {
    return column(index, null);
  }

  @Override
  public Vector column(int index, @Nullable RowSelection wanted) {
    Vector known = whole[index];
    if (known == null) {
      known = read(index, wanted);
      whole[index] = wanted == null ? known : null;
    }
    return known;
  }

  private Vector read(int index, @Nullable RowSelection wanted) {
    ColumnSchema column = request.schema().columns().get(request.columns()[index]);
    long[] read = rowIds;
    int count = rowCount;
    if (wanted != null) {
      count = wanted.count();
      read = new long[count];
      for (int i = 0; i < count; i++) {
        read[i] = rowIds[wanted.positions()[i]];
      }
    }
    Batch rows =
        RowFetch.read(version, List.of(column), request.snapshot().transactionId(), read, count);
    if (rows == null) {
      throw Invariant.broken("a segment was let go while it is read");
    }
    if (wanted == null) {
      return rows.column(0);
    }
    Vector values = Vector.allocate(column.kind(), rowCount);
    for (int i = 0; i < count; i++) {
      values.copyFrom(rows.column(0), i, wanted.positions()[i]);
    }
    return values;
  }

  @Override
  public @Nullable BlockStatistics statistics(int index) {
    return null;
  }

  @Override
  public long[] rowIds() {
    return rowIds;
  }

  @Override
  public Object naming() {
    return version.translations();
  }

  @Override
  public void close() {
    runs.close();
    heads.clear();
  }
}
