package org.orrery.storage.chunk.scan;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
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
import org.orrery.storage.api.OrderedScan;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.UnreadValues;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.index.IndexPlace;
import org.orrery.storage.chunk.index.IndexWindows;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.segment.StoredOrder;

/**
 * Rows of {@link ChunkVersion}s in the order of an index: sorted runs of all their containers,
 * merged as far as they are read. Blocks begin small and grow, since most readers want few rows.
 */
public final class OrderedCursor implements OrderedScan {

  private static final int BLOCK_ROWS_MIN = 16;

  private final ScanRequest request;
  private final IndexOrder order;
  private final List<Source> sources = new ArrayList<>(1);
  private final Iterator<IndexPlace.Window> windows;

  /** For each of the index's columns, whether its greatest values come first. */
  private final boolean[] descending;

  /** The runs that have entries left, but for {@link #first}. */
  private final PriorityQueue<Head> heads = new PriorityQueue<>(this::compare);

  /** The run that has the next row; null when a window is to be begun. */
  private @Nullable Head first;

  /** The chunk of the block. */
  private @Nullable Source source;

  private long[] rowIds = new long[BLOCK_ROWS_MIN];

  /** The block's columns that were read for all rows. */
  private final @Nullable Vector[] whole;

  private int rowCount;
  private int rowsWanted;

  /** The first column of the last row, where its repeats are skipped; else null. */
  private Vector @Nullable [] skipped;

  private long passedCount;
  private @Nullable UnreadValues unread;

  private record Source(long chunkId, ChunkVersion version, OrderedRuns runs) {}

  private record Head(Source source, SortedRun run) {}

  /** A cursor without chunks. */
  public OrderedCursor(ScanRequest request, IndexOrder order) {
    this.request = request;
    this.order = order;
    this.rowsWanted = Math.clamp(order.rowsExpected(), 1, WantedRows.FEW);
    this.whole = new @Nullable Vector[request.columns().length];
    this.windows = IndexWindows.of(request, order).iterator();
    this.descending = new boolean[order.columnIds().size()];
    for (int i = 0; i < descending.length; i++) {
      descending[i] = i == 0 ? order.isDescending() : descending[i - 1] ^ order.turns().contains(i);
    }
  }

  /** Adds a chunk before any row is read; false when a container has not the order at hand. */
  public boolean add(long chunkId, ChunkVersion version) {
    OrderedRuns runs = OrderedRuns.open(version, request, order);
    return runs != null && sources.add(new Source(chunkId, version, runs));
  }

  private int compare(Head a, Head b) {
    return a.run.compare(b.run, descending);
  }

  @Override
  public boolean next() {
    Arrays.fill(whole, null);
    rowCount = 0;
    if (rowIds.length < rowsWanted) {
      rowIds = new long[rowsWanted];
    }
    while (rowCount < rowsWanted) {
      Head head = first;
      if (head == null && windows.hasNext()) {
        begin(windows.next());
      } else if (head == null || (rowCount > 0 && head.source.chunkId != chunkId())) {
        return rowCount > 0;
      } else {
        source = head.source;
        rowIds[rowCount++] = head.run.name();
        if (skipped == null) {
          advance(head);
        } else {
          passValue(head, skipped);
        }
      }
    }
    if (skipped == null) {
      rowsWanted = Math.clamp(2L * rowsWanted, BLOCK_ROWS_MIN, Batch.ROWS_MAX);
    }
    return true;
  }

  @Override
  public void skipRepeats() {
    skipped = new Vector[1];
    rowsWanted = 1;
  }

  @Override
  public long passedCount() {
    return passedCount;
  }

  /** Takes all runs past the first column's value in the row that was given last. */
  private void passValue(Head given, Vector[] value) {
    Head head = given;
    do {
      passedCount += 1 + head.run.passGroup(value);
      advance(head);
      head = first;
    } while (head != null
        && StoredOrder.compare(IndexPlace.ASCENDING, head.run.keys[0], head.run.keyRow, value[0], 0)
            == 0);
  }

  /** A run stays the first among equal entries, so that blocks seldom end at another chunk. */
  private void advance(Head head) {
    if (!head.run.next()) {
      first = heads.poll();
    } else if (!heads.isEmpty() && compare(heads.element(), head) < 0) {
      first = heads.remove();
      heads.add(head);
    }
  }

  private void begin(IndexPlace.Window window) {
    for (Source each : sources) {
      for (SortedRun run : each.runs.all()) {
        if (run.begin(window, order)) {
          heads.add(new Head(each, run));
        }
      }
    }
    first = heads.poll();
  }

  @Override
  public long chunkId() {
    return requireNonNull(source).chunkId;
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
        RowFetch.read(
            requireNonNull(source).version,
            List.of(column),
            request.snapshot().transactionId(),
            read,
            count,
            unread);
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
  public void leaveUnread(UnreadValues values) {
    unread = values;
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
    return requireNonNull(source).version.translations();
  }

  @Override
  public void close() {
    sources.forEach(each -> each.runs.close());
    first = null;
    heads.clear();
  }
}
