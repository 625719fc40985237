package org.orrery.storage.chunk.container;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.Translation;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.mvcc.StagedRows;

/**
 * All of a chunk at one moment; immutable.
 *
 * @param schema its table
 * @param segments sealed rows, oldest first
 * @param hot frozen hot tables, oldest first, then the active one
 * @param staged open transactions' intents
 * @param pending segments of staged rows, in order for each transaction
 * @param translations old ids of sealed rows that may still be in use, oldest first
 */
public record ChunkVersion(
    TableSchema schema,
    SegmentView[] segments,
    HotView[] hot,
    StagedRows[] staged,
    PendingSegment[] pending,
    Translation[] translations) {

  // Shared by all chunks, of which there are many.
  private static final SegmentView[] NO_SEGMENTS = {};
  private static final StagedRows[] NO_INTENTS = {};
  private static final PendingSegment[] NO_PENDING = {};
  private static final Translation[] NO_NAMES = {};

  /** The version of a chunk without rows. */
  public static ChunkVersion empty(TableSchema schema, long arrivals) {
    return new ChunkVersion(
        schema,
        NO_SEGMENTS,
        new HotView[] {HotView.empty(schema, arrivals)},
        NO_INTENTS,
        NO_PENDING,
        NO_NAMES);
  }

  /** A version without the data that only snapshots before {@code timestamp} need. */
  @SuppressWarnings("ReferenceEquality") // a view that has nothing to fold gives itself
  public ChunkVersion fold(long timestamp) {
    SegmentView[] folded = segments;
    for (int i = 0; i < segments.length; i++) {
      SegmentView segment = segments[i].fold(timestamp);
      if (segment != segments[i]) {
        folded = folded == segments ? segments.clone() : folded;
        folded[i] = segment;
      }
    }
    HotView[] tables = hot;
    for (int i = 0; i < hot.length; i++) {
      HotView table = hot[i].fold(timestamp);
      if (table != hot[i]) {
        tables = tables == hot ? hot.clone() : tables;
        tables[i] = table;
      }
    }
    return new ChunkVersion(schema, folded, tables, staged, pending, translations);
  }

  /** The jobs that build the indexes of {@code schema} which the rows lack. */
  public List<Runnable> indexBuilds(TableSchema schema, IndexWork work) {
    Runnable ofHot = () -> HotIndexes.build(hot, schema);
    return Stream.concat(SegmentIndexes.builds(allSealed(), schema, work), Stream.of(ofHot))
        .toList();
  }

  /** The rows of all segments, also of pending ones. */
  public Stream<SealedRows> allSealed() {
    return Stream.concat(
        Arrays.stream(segments).map(SegmentView::rows),
        Arrays.stream(pending).map(PendingSegment::rows));
  }

  public HotView active() {
    return hot[hot.length - 1];
  }

  /** A transaction's intents; null when it has none. */
  public @Nullable StagedRows stagedOf(long transactionId) {
    if (transactionId != 0) {
      for (StagedRows each : staged) {
        if (each.transactionId() == transactionId) {
          return each;
        }
      }
    }
    return null;
  }

  /** A transaction's intents, to be added to. */
  public StagedRows begunBy(long transactionId) {
    StagedRows own = stagedOf(transactionId);
    return own == null ? StagedRows.begin(transactionId) : own;
  }

  /** What a snapshot sees of its transaction's intents; null when it has none. */
  public @Nullable StagedRows stagedOf(Snapshot snapshot) {
    StagedRows own = stagedOf(snapshot.transactionId());
    if (own != null && snapshot.isKept()) {
      own = own.withoutLate();
    }
    return own == null || snapshot.firstUnseen() == Integer.MAX_VALUE
        ? own
        : own.hide(snapshot.firstUnseen(), Long.MAX_VALUE);
  }

  /** A transaction's pending segments, in order. */
  public PendingSegment[] pendingOf(long transactionId) {
    if (pending.length == 0) {
      return pending;
    }
    return Arrays.stream(pending)
        .filter(each -> each.transactionId() == transactionId)
        .toArray(PendingSegment[]::new);
  }

  /** The pending segment with a row that a transaction staged. */
  public PendingSegment pendingOf(long transactionId, long row) {
    for (PendingSegment each : pending) {
      if (each.transactionId() == transactionId && each.contains(row)) {
        return each;
      }
    }
    throw Invariant.broken("a pending segment is gone");
  }

  /** The rows of all segments, pending ones too. */
  public List<SealedRows> files() {
    var files = new ArrayList<SealedRows>();
    for (SegmentView segment : segments) {
      files.add(segment.rows());
    }
    for (PendingSegment segment : pending) {
      files.add(segment.rows());
    }
    return files;
  }

  /** The row's present id: the same id, the id it got by sealing, or {@link RowIds#NONE}. */
  public long translate(long rowId) {
    long id = rowId;
    // Oldest first: a row that moved again did so by a later one.
    for (Translation each : translations) {
      if (each.contains(id)) {
        id = each.translate(id);
      }
    }
    return id;
  }

  /** Whether {@link #translate} may change the id of one of the rows {@code [first, last]}. */
  public boolean mayHaveMoved(long first, long last) {
    for (Translation each : translations) {
      if (each.meets(first, last)) {
        return true;
      }
    }
    return false;
  }

  /** Committed csn that deleted a row that is not staged; null when there is no such row. */
  private @Nullable Long deletedAt(long rowId) {
    if (RowIds.isHot(rowId)) {
      long arrival = RowIds.arrival(rowId);
      for (HotView table : hot) {
        if (table.contains(arrival)) {
          return table.deletes().deletedAt((int) (arrival - table.firstArrival()));
        }
      }
      return null;
    }
    for (SegmentView segment : segments) {
      if (segment.file().container() == RowIds.container(rowId)) {
        int ordinal = RowIds.ordinal(rowId);
        return ordinal < segment.rows().rowCount() ? segment.deletes().deletedAt(ordinal) : null;
      }
    }
    return null;
  }

  /** What stands in the way of deleting a row that {@code snapshot} saw. */
  public DeleteConflict checkDelete(long rowId, Snapshot snapshot) {
    StagedRows own = stagedOf(snapshot.transactionId());
    if (RowIds.isStaged(rowId)) {
      if (own != null && own.deletes().isLate(rowId)) {
        return new DeleteConflict.Deleted(Long.MIN_VALUE);
      }
      long row = RowIds.number(rowId);
      boolean isThere =
          own != null
              && row < own.rowCount()
              && !own.isHidden(row)
              && !own.deletes().contains(rowId);
      return isThere ? DeleteConflict.NONE : DeleteConflict.DELETED_BY_SELF;
    }
    long current = translate(rowId);
    if (current == RowIds.NONE) {
      return new DeleteConflict.Deleted(Long.MIN_VALUE);
    }
    if (current != rowId) {
      return new DeleteConflict.Moved(current);
    }
    for (StagedRows each : staged) {
      if (each.deletes().contains(rowId)) {
        return each == own
            ? DeleteConflict.DELETED_BY_SELF
            : new DeleteConflict.Held(each.transactionId());
      }
    }
    Long csn = deletedAt(rowId);
    if (csn == null) {
      return new DeleteConflict.Deleted(Long.MIN_VALUE);
    }
    return csn == DeleteSet.NOT_DELETED ? DeleteConflict.NONE : new DeleteConflict.Deleted(csn);
  }

  /** A version that takes batches of another schema, also for staging. */
  public ChunkVersion withSchema(TableSchema newSchema) {
    StagedRows[] next = staged.clone();
    Arrays.setAll(next, i -> staged[i].withSchema(newSchema));
    return new ChunkVersion(newSchema, segments, hot, next, pending, translations);
  }

  public ChunkVersion withSegments(SegmentView[] newSegments) {
    return new ChunkVersion(schema, newSegments, hot, staged, pending, translations);
  }

  public ChunkVersion withHot(HotView[] newHot) {
    return new ChunkVersion(schema, segments, newHot, staged, pending, translations);
  }

  /** With another active hot table. */
  public ChunkVersion withActive(HotView newActive) {
    HotView[] next = hot.clone();
    next[next.length - 1] = newActive;
    return withHot(next);
  }

  public ChunkVersion withStaged(StagedRows[] newStaged) {
    return new ChunkVersion(schema, segments, hot, newStaged, pending, translations);
  }

  /** A version with a transaction's intents in place of its earlier intents. */
  public ChunkVersion with(StagedRows intents) {
    StagedRows[] next = staged.clone();
    int at = 0;
    while (at < next.length && next[at].transactionId() != intents.transactionId()) {
      at++;
    }
    if (at == next.length) {
      next = Arrays.copyOf(next, at + 1);
    }
    next[at] = intents;
    return withStaged(next);
  }

  /** With another pending segment. */
  public ChunkVersion with(PendingSegment segment) {
    PendingSegment[] next = Arrays.copyOf(pending, pending.length + 1);
    next[pending.length] = segment;
    return new ChunkVersion(schema, segments, hot, staged, next, translations);
  }

  /** This version without a transaction's intents and pending segments. */
  public ChunkVersion without(long transactionId) {
    var others = new StagedRows[staged.length];
    int count = 0;
    for (StagedRows each : staged) {
      if (each.transactionId() != transactionId) {
        others[count++] = each;
      }
    }
    return new ChunkVersion(
        schema,
        segments,
        hot,
        count == 0 ? NO_INTENTS : Arrays.copyOf(others, count),
        pending.length == 0 ? pending : pendingOfOthers(transactionId),
        translations);
  }

  private PendingSegment[] pendingOfOthers(long transactionId) {
    return Arrays.stream(pending)
        .filter(each -> each.transactionId() != transactionId)
        .toArray(PendingSegment[]::new);
  }

  public ChunkVersion withTranslations(Translation[] newTranslations) {
    return new ChunkVersion(schema, segments, hot, staged, pending, newTranslations);
  }

  /** Committed rows that were deleted since, and are still held. */
  public long deletedRows() {
    long deleted = 0;
    for (SegmentView segment : segments) {
      deleted += segment.deletes().cardinality();
    }
    for (HotView table : hot) {
      deleted += table.deletes().cardinality();
    }
    return deleted;
  }

  /** Heap that open transactions' rows take. */
  public long stagedBytes() {
    long bytes = 0;
    for (StagedRows each : staged) {
      bytes += each.bytes();
    }
    return bytes;
  }

  /** Bytes of the segments' files. */
  public long segmentBytes() {
    long bytes = 0;
    for (SegmentView each : segments) {
      bytes += each.file().bytes();
    }
    return bytes;
  }

  /**
   * This version, for a reader that found a segment of {@code seen} closed.
   *
   * @throws OrreryException {@code 55000} when there is no newer version: the chunk was dropped
   */
  public ChunkVersion newerThan(ChunkVersion seen) {
    if (equals(seen)) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "chunk was dropped by another transaction");
    }
    return this;
  }

  /** Whether rows are on their way to a segment, whose indexes are decided already. */
  public boolean isSealing() {
    return hot.length > 1;
  }

  /** See {@link org.orrery.storage.api.TableAccess#indexBytes}. */
  public long indexBytes(List<Integer> columnIds) {
    long bytes = 0;
    for (SegmentView segment : segments) {
      bytes += segment.rows().indexBytes(columnIds);
    }
    return bytes;
  }

  /** Whether a commit that a snapshot does not see may have added a row. */
  public boolean hasRowsAfter(long readTimestamp) {
    for (HotView table : hot) {
      if (table.rowCount() > 0 && !table.runs().allVisible(readTimestamp, 0, table.rowCount())) {
        return true;
      }
    }
    return Arrays.stream(segments).anyMatch(each -> each.file().maxCsn() > readTimestamp);
  }

  /** Whether a commit that a snapshot does not see has deleted a row. */
  public boolean hasDeletesAfter(long readTimestamp) {
    for (HotView table : hot) {
      if (table.deletes().hasAfter(readTimestamp)) {
        return true;
      }
    }
    for (SegmentView segment : segments) {
      if (segment.deletes().hasAfter(readTimestamp)) {
        return true;
      }
    }
    return false;
  }

  /** What replay needs when all rows up to {@code index} are sealed. */
  public long replayFrom(long index) {
    long from = index + 1;
    for (StagedRows each : staged()) {
      from = Math.min(from, each.firstIndex());
    }
    return from;
  }
}
