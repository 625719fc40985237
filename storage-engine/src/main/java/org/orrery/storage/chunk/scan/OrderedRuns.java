package org.orrery.storage.chunk.scan;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.HotIndex;
import org.orrery.storage.chunk.container.HotIndexes;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.PendingSegment;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SeenRows;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.index.SegmentIndex;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.mvcc.StagedDeletes;
import org.orrery.storage.mvcc.StagedRows;
import org.orrery.storage.segment.SortColumn;

/** The rows of all containers of a {@link ChunkVersion} in sorted runs. Keeps their files open. */
final class OrderedRuns implements AutoCloseable {

  private final List<ColumnSchema> columns = new ArrayList<>();
  private final List<Integer> columnIds;
  private final long readTimestamp;
  private final StagedDeletes ownDeletes;
  private final List<SortedRun> all = new ArrayList<>();
  private final List<AutoCloseable> files = new ArrayList<>();

  private OrderedRuns(ScanRequest request, IndexOrder order, StagedDeletes ownDeletes) {
    TableSchema schema = request.schema();
    for (int columnId : order.columnIds()) {
      columns.add(schema.columns().get(schema.indexOf(columnId)));
    }
    this.columnIds = order.columnIds();
    this.readTimestamp = request.snapshot().readTimestamp();
    this.ownDeletes = ownDeletes;
  }

  /** The runs; null when a container has not the order at hand, or was let go. */
  static @Nullable OrderedRuns open(ChunkVersion version, ScanRequest request, IndexOrder order) {
    StagedRows own = version.stagedOf(request.snapshot());
    var runs = new OrderedRuns(request, order, own == null ? StagedDeletes.EMPTY : own.deletes());
    boolean isKnown = false;
    try {
      isKnown = runs.addSealed(version) && runs.addHot(version) && runs.addOwn(version, own);
    } finally {
      if (!isKnown) {
        runs.close();
      }
    }
    return isKnown ? runs : null;
  }

  List<SortedRun> all() {
    return all;
  }

  private boolean addSealed(ChunkVersion version) {
    for (SegmentView segment : version.segments()) {
      if (segment.versions() == null && readTimestamp < segment.file().maxCsn()) {
        throw OrreryException.of(SqlState.SNAPSHOT_TOO_OLD, "snapshot too old");
      }
      if (!addSealed(segment.rows(), SeenRows.of(segment, readTimestamp, ownDeletes))) {
        return false;
      }
    }
    return true;
  }

  private boolean addSealed(SealedRows rows, SeenRows seen) {
    SealedRows.Reader reader = rows.open();
    if (reader == null) {
      return false;
    }
    files.add(reader);
    if (!isSorted(rows)) {
      return addIndex(rows, seen);
    }
    all.add(SealedRun.of(rows, reader, seen, columns));
    return true;
  }

  /** Whether the rows themselves are in the order. */
  private boolean isSorted(SealedRows rows) {
    List<SortColumn> order = rows.meta().sortColumns();
    if (order.size() < columnIds.size()) {
      return false;
    }
    for (int i = 0; i < columnIds.size(); i++) {
      SortColumn column = order.get(i);
      boolean isPlain = !column.isDescending() && !column.isNullsFirst();
      if (column.columnId() != columnIds.get(i) || !isPlain || !rows.hasColumn(columnIds.get(i))) {
        return false;
      }
    }
    return true;
  }

  private boolean addIndex(SealedRows rows, SeenRows seen) {
    SegmentIndex index = rows.indexes().by(columnIds);
    SegmentIndex.Opened opened =
        index == null
            ? null
            : index.open(damage -> rows.indexes().damaged(columnIds, index, damage));
    if (opened == null) {
      return false;
    }
    files.add(opened);
    try {
      int[] runs = opened.runs(columns);
      for (int i = 1; i < runs.length; i++) {
        all.add(SealedRun.of(opened, seen, columns, runs[i - 1], runs[i]));
      }
      return true;
    } catch (OrreryException e) {
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      return false;
    }
  }

  private boolean addHot(ChunkVersion version) {
    for (HotView table : version.hot()) {
      if (table.rowCount() > 0 && !addHot(table)) {
        return false;
      }
    }
    return true;
  }

  private boolean addHot(HotView table) {
    SeenRows seen = SeenRows.of(table, readTimestamp, ownDeletes);
    for (int columnId : columnIds) {
      if (table.rows().column(columnId) == null) {
        return false;
      }
    }
    add(
        table.rows(),
        seen,
        table.indexes().by(columnIds).seenBy(table.rowCount(), table.deletes(), readTimestamp));
    return true;
  }

  /** Adds the runs of an index of rows in memory. */
  private void add(HotRows rows, SeenRows seen, HotIndex index) {
    for (int[] run : index.runs(seen.rowCount()).sorted()) {
      all.add(HotRun.of(rows, seen, index, run));
    }
  }

  private boolean addOwn(ChunkVersion version, @Nullable StagedRows own) {
    if (own == null) {
      return true;
    }
    for (PendingSegment pending : version.pendingOf(own.transactionId())) {
      if (!addSealed(pending.rows(), SeenRows.of(own, pending))) {
        return false;
      }
    }
    for (StagedRows.Part part : own.parts()) {
      for (int columnId : columnIds) {
        if (part.rows().column(columnId) == null) {
          return false;
        }
      }
      add(part.rows(), SeenRows.of(own, part), HotIndexes.of(part.rows()).by(columnIds));
    }
    return true;
  }

  @Override
  public void close() {
    for (AutoCloseable each : files) {
      switch (each) {
        case SealedRows.Reader reader -> reader.close();
        case SegmentIndex.Opened index -> index.close();
        default -> throw new IllegalStateException("not a file");
      }
    }
    files.clear();
  }
}
