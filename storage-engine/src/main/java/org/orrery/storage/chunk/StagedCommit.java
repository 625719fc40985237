package org.orrery.storage.chunk;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.HotIndexes;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.PendingSegment;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.RowVersions;
import org.orrery.storage.chunk.scan.ChunkScan;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.hot.VersionRuns;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.mvcc.StagedRows;
import org.roaringbitmap.RoaringBitmap;

/** Applies a commit to a transaction's intents in a chunk. */
final class StagedCommit {

  /** So many rows are copied value by value in less time than a cursor takes to open. */
  private static final int SINGLY_MAX = 8;

  private StagedCommit() {}

  /**
   * The segments of a chunk and the segments that a commit makes of a transaction's pending ones.
   */
  static SegmentView[] segments(ChunkVersion version, StagedRows staged, long csn) {
    PendingSegment[] pending = version.pendingOf(staged.transactionId());
    if (pending.length == 0) {
      return version.segments();
    }
    SegmentView[] segments =
        Arrays.copyOf(version.segments(), version.segments().length + pending.length);
    for (int i = 0; i < pending.length; i++) {
      PendingSegment each = pending[i];
      RoaringBitmap gone = gone(each, staged);
      segments[version.segments().length + i] =
          new SegmentView(
              each.file().committed(csn),
              each.rows(),
              RowVersions.of(csn, each.rows().rowCount()),
              gone.isEmpty() ? DeleteSet.EMPTY : DeleteSet.EMPTY.with(csn, gone));
    }
    return segments;
  }

  /** Rows that the transaction has undone or deleted itself, by ordinal. */
  private static RoaringBitmap gone(PendingSegment segment, StagedRows staged) {
    var gone = new RoaringBitmap();
    long first = segment.first();
    staged.forHidden(
        (from, to) -> {
          long low = Math.max(from, first);
          long high = Math.min(to, segment.end());
          if (low < high) {
            gone.add(low - first, high - first);
          }
        });
    gone.or(staged.deletes().within(RowIds.staged(first), segment.rows().rowCount()));
    return gone;
  }

  /**
   * The active hot table with the rows in memory that are neither hidden nor deleted, yet to be
   * published. An empty table takes the slabs over as they are, so that large commits and their
   * replay copy nothing.
   */
  static HotView adopt(StagedRows staged, TableSchema schema, HotView active) {
    StagedRows.Part[] parts = staged.parts();
    if (parts.length == 1 && active.rowCount() == 0 && isWhole(staged, parts[0], schema)) {
      HotRows rows = parts[0].rows();
      return new HotView(
          rows, HotIndexes.of(rows), active.firstArrival(), 0, VersionRuns.EMPTY, DeleteSet.EMPTY);
    }
    if (parts.length == 1 && parts[0].count() <= SINGLY_MAX && isWhole(staged, parts[0], schema)) {
      active.rows().append(parts[0].rows(), parts[0].count());
    } else if (parts.length > 0) {
      int before = active.rows().rowCount();
      // A table that readers know may have made its columns already.
      boolean isRenewed = before == 0 && parts[0].rows().lacking(schema, 1) != null;
      HotView target = isRenewed ? HotView.empty(schema, active.firstArrival()) : active;
      copy(staged, schema, target.rows());
      if (target.rows().rowCount() - before == staged.rowsInMemory() && areOf(parts, schema)) {
        LogBodies.copy(parts, target.rows(), before);
      }
      return target;
    }
    return active;
  }

  private static boolean areOf(StagedRows.Part[] parts, TableSchema schema) {
    for (StagedRows.Part part : parts) {
      if (!part.schema().hasLayoutOf(schema)) {
        return false;
      }
    }
    return true;
  }

  /** Whether all rows of a part, and there are some, are in the table as soon as they commit. */
  private static boolean isWhole(StagedRows staged, StagedRows.Part part, TableSchema schema) {
    boolean[] isHidden = {false};
    staged.forHidden((_, _) -> isHidden[0] = true);
    return part.count() > 0
        && !isHidden[0]
        && part.schema().hasLayoutOf(schema)
        && (DeleteBatch.count(staged.deletes()) == staged.deletes().size()
            || staged.deletes().within(RowIds.staged(part.first()), part.count()).isEmpty());
  }

  private static void copy(StagedRows staged, TableSchema schema, HotRows target) {
    var vectors = new Vector[schema.columns().size()];
    var batch = new Batch(vectors, 0);
    ScanCursor cursor = ChunkScan.staged(staged, schema);
    while (cursor.next()) {
      for (int i = 0; i < vectors.length; i++) {
        vectors[i] = cursor.column(i);
      }
      batch.reset(cursor.rowCount());
      batch.select(cursor.visible(), cursor.visibleCount());
      if (batch.size() > 0) {
        append(staged, schema, batch, cursor.rowIds(), target);
      }
    }
  }

  /** Appends a block of staged rows, and tells which columns are younger than they are. */
  private static void append(
      StagedRows staged, TableSchema schema, Batch batch, long[] rowIds, HotRows target) {
    if (lacking(staged, schema, rowIds[batch.position(0)]) == null) {
      target.append(batch.lacking(null));
      return;
    }
    // Later rows only lack less, so the last one tells whether the rest are alike.
    BitSet last = lacking(staged, schema, rowIds[batch.position(batch.size() - 1)]);
    int from = 0;
    while (from < batch.size()) {
      BitSet lacking = lacking(staged, schema, rowIds[batch.position(from)]);
      int count = Objects.equals(lacking, last) ? batch.size() - from : 1;
      target.append(batch.lacking(lacking), from, count);
      from += count;
    }
  }

  private static @Nullable BitSet lacking(StagedRows staged, TableSchema schema, long rowId) {
    long row = RowIds.number(rowId);
    StagedRows.Part part = Objects.requireNonNull(staged.partOf(row));
    return part.rows().lacking(schema, (int) (row + 1 - part.first()));
  }
}
