package org.orrery.storage.chunk;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.api.OrderedScan;
import org.orrery.storage.api.RowChanges;
import org.orrery.storage.api.RowSieve;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TableAccess.ChunkSize;
import org.orrery.storage.api.TimeSpan;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.container.BetterRows;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.IndexWork;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentIndexes;
import org.orrery.storage.chunk.container.SegmentOpener;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.container.TimeIndex;
import org.orrery.storage.chunk.scan.ChangedRows;
import org.orrery.storage.chunk.scan.ChunkScan;
import org.orrery.storage.chunk.scan.OrderedCursor;
import org.orrery.storage.chunk.scan.RowFetch;
import org.orrery.storage.chunk.scan.RowLookup;
import org.orrery.storage.chunk.scan.SiftedCursor;
import org.orrery.storage.chunk.seal.Sealing;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.mvcc.GcHorizon;
import org.orrery.storage.mvcc.StagedDeletes;
import org.orrery.storage.mvcc.StagedRows;

/**
 * The rows of one chunk. Methods named {@code apply…} run on the shard's apply thread, in log
 * order; all others on any thread, against the version published last.
 *
 * <p>Each apply method takes the index of its log entry. An entry may call several. On replay after
 * a restart all entries from {@link #minReplayIndex()} on are applied again: what the recovered
 * segments and delete sets hold already is skipped by index, intents are always staged again, and
 * the resolution of a transaction that the segments hold just drops its intents.
 *
 * <p>{@link ChunkUpkeep} moves the rows into segments.
 */
public final class Chunk implements AutoCloseable {

  private final ChunkInfo info;
  private final GcHorizon horizon;
  private final PendingRows pending = new PendingRows();
  private volatile ChunkVersion version;
  private final ReplayBounds replay;
  private volatile long firstCsn = Long.MAX_VALUE;
  private volatile long rowCount;
  private volatile long hotBytes;
  private final IndexNeeds indexes = new IndexNeeds();

  private final ChunkUpkeep upkeep;

  /**
   * A new, empty chunk.
   *
   * @param index index of the log entry that creates it
   */
  public Chunk(ChunkInfo info, TableSchema schema, GcHorizon horizon, long index) {
    this.info = info;
    this.horizon = horizon;
    this.replay = new ReplayBounds(index);
    this.version = ChunkVersion.empty(schema, 0);
    this.upkeep = new ChunkUpkeep(this, horizon, replay, pending, indexes, 1);
  }

  private Chunk(ChunkState state, GcHorizon horizon, SegmentOpener opener) {
    this.info = state.info();
    this.horizon = horizon;
    this.replay = new ReplayBounds(state);
    this.firstCsn = state.firstCsn();
    HotView active = HotView.empty(state.schema(), state.sealedArrivals());
    this.version = Sealing.recovered(state, active, opener);
    this.upkeep = new ChunkUpkeep(this, horizon, replay, pending, indexes, state.nextContainer());
    for (ChunkState.Intents each : state.intents()) {
      if (each.endIndex() != ChunkState.Intents.OPEN) {
        pending.ended(version.begunBy(each.transactionId()), each.endIndex());
      }
    }
    for (ChunkState.Segment segment : state.segments()) {
      addRows(segment.file().rowCount() - segment.deletes().cardinality());
    }
  }

  /**
   * A chunk as the manifest has it. Apply the log from {@link #minReplayIndex()} on, then call
   * {@link ChunkUpkeep#finishReplay}.
   *
   * @throws OrreryException {@code XX001} when former row ids are missing or damaged
   */
  public static Chunk recover(ChunkState state, GcHorizon horizon, SegmentOpener opener) {
    return new Chunk(state, horizon, opener);
  }

  /** Identity and range. */
  public ChunkInfo info() {
    return info;
  }

  /** The schema that batches must have now. */
  public TableSchema schema() {
    return version.schema();
  }

  // ---------------------------------------------------------------- apply: rows

  /**
   * Whether segments hold the rows of a log entry: a transaction's staged rows, or committed rows
   * for transaction 0.
   */
  public boolean isSealed(long index, long transactionId) {
    return index
        <= (transactionId == 0 ? replay.rowsIndex() : version.begunBy(transactionId).sealedIndex());
  }

  /** Adds committed rows: the selected rows of a batch of {@link #schema()}. */
  public void applyAppend(long index, long csn, Batch rows) {
    if (isSealed(index, 0) || rows.size() == 0) {
      return;
    }
    HotView active = version.active();
    ChunkVersion base = version;
    if (rows.lacking() != null && active.rowCount() == 0) {
      // A table that readers know may have made its columns already.
      active = HotView.empty(base.schema(), active.firstArrival());
      base = base.withActive(active);
    }
    active.rows().append(rows);
    publishAppended(base, csn);
  }

  /** Written by the apply thread alone. */
  private void addRows(long more) {
    long count = rowCount;
    rowCount = count + more;
  }

  /** Makes rows that were appended to the active slabs visible. */
  private void publishAppended(ChunkVersion base, long csn) {
    HotView active = base.active();
    int count = active.rows().rowCount();
    addRows(count - active.rowCount());
    firstCsn = Math.min(firstCsn, csn);
    version = base.withActive(active.appended(count, csn).fold(horizon.timestamp()));
    hotBytes = active.rows().bytes();
  }

  private ChunkVersion deleted(ChunkVersion base, StagedDeletes deletes, long csn) {
    ChunkVersion next = DeleteBatch.apply(base, info.chunkId(), deletes, csn);
    addRows(-DeleteBatch.count(deletes));
    return next.fold(horizon.timestamp());
  }

  // ---------------------------------------------------------------- apply: intents

  /** Stages the selected rows of a batch of {@link #schema()} for a transaction. */
  public void applyStage(long index, long transactionId, int sub, Batch rows) {
    StagedRows staged = version.begunBy(transactionId);
    if (index > staged.sealedIndex()) {
      version = version.with(staged.with(sub, index, rows, version.schema()));
    }
  }

  /** Stages deletions, also of rows that the transaction itself has staged. */
  public void applyStageDelete(long index, long transactionId, int sub, long[] rowIds) {
    StagedRows staged = version.begunBy(transactionId);
    long[] names = replay.presentIds(version, info.chunkId(), index, rowIds, staged.sealedRows());
    version = version.with(staged.withDeletes(sub, index, names));
  }

  /** Changes what a transaction staged, if there is anything. */
  public void applyToStaged(long transactionId, UnaryOperator<StagedRows> change) {
    StagedRows staged = version.stagedOf(transactionId);
    if (staged != null) {
      version = version.with(change.apply(staged));
    }
  }

  /** Commits a transaction's intents in this chunk, all at once. */
  public void applyResolve(long index, long transactionId, long csn) {
    StagedRows staged = version.stagedOf(transactionId);
    if (staged == null) {
      return;
    }
    pending.ended(staged, index);
    ChunkVersion next = version.without(transactionId);
    if (index <= replay.rowsIndex()) {
      version = next;
      return;
    }
    if (!staged.isUndone()) {
      firstCsn = Math.min(firstCsn, csn);
    }
    next = next.withSegments(StagedCommit.segments(version, staged, csn));
    for (int i = version.segments().length; i < next.segments().length; i++) {
      addRows(next.segments()[i].remaining());
    }
    next = next.withActive(StagedCommit.adopt(staged, version.schema(), next.active()));
    if (DeleteBatch.count(staged.deletes()) > 0) {
      next = deleted(next, staged.deletes(), csn);
    }
    if (next.active().rows().rowCount() > next.active().rowCount()) {
      publishAppended(next, csn);
    } else {
      version = next;
    }
  }

  /** Drops a transaction's intents. */
  public void applyAbort(long index, long transactionId) {
    StagedRows staged = version.stagedOf(transactionId);
    if (staged != null) {
      pending.ended(staged, index);
      pending.drop(version.pendingOf(transactionId));
      version = version.without(transactionId);
    }
  }

  /** Changes the schema to a newer one, or the order of the rows; all else is ignored. */
  public void applySchema(TableSchema given) {
    if (!given.isNewTo(version.schema())) {
      return;
    }
    TableSchema schema = version.schema().followedBy(given);
    version.active().rows().setSchema(schema);
    version = version.withSchema(schema);
  }

  // ---------------------------------------------------------------- indexes

  /**
   * The jobs that build the indexes of {@code schema} which the segments lack, and make them
   * durable. They may run side by side, and fail with {@code 53100}, {@code 58030}, or {@code
   * XX001} when a segment is damaged.
   */
  public List<Runnable> indexBuilds(TableSchema schema, IndexWork work) {
    return indexes.builds(version, schema, work);
  }

  /** Such jobs that write anew the files which the segments have of these indexes. */
  public List<Runnable> indexRenewals(TableSchema schema, IndexWork work) {
    return SegmentIndexes.renewals(version.allSealed(), schema, work).toList();
  }

  /** Notes that segments lack an index of {@code schema} that is needed. */
  public void missIndexes(TableSchema schema) {
    indexes.miss(schema);
  }

  /** Builds the indexes that scans and probes of keys have missed. */
  public void buildMissedIndexes() {
    indexes.buildMissed(version);
  }

  /** Removes the index by some columns. */
  public void dropIndex(List<Integer> columnIds) {
    indexes.drop(version, columnIds);
  }

  // ---------------------------------------------------------------- upkeep

  /** What seals and merges its rows. */
  public ChunkUpkeep upkeep() {
    return upkeep;
  }

  /** Shows readers a version with the same rows in other places. */
  void publish(ChunkVersion next) {
    version = next;
  }

  /** The same for a version whose active hot table is new. */
  void publishRotated(ChunkVersion next) {
    version = next;
    hotBytes = 0;
  }

  /** The timestamp of the first commit of rows. */
  public long firstCsn() {
    return firstCsn;
  }

  // ---------------------------------------------------------------- reading

  /** Opens a scan of the rows that the request's snapshot sees now. */
  public ScanCursor cursor(ScanRequest request) {
    return cursor(request, List.of());
  }

  ScanCursor cursor(ScanRequest request, List<BetterRows> rivals) {
    ChunkVersion seen = StagedRowIds.lasting(this, request);
    RowLookup lookup = RowLookup.of(request);
    ScanCursor cursor = ChunkScan.open(seen, request, lookup, rivals);
    while (cursor == null) {
      seen = version.newerThan(seen);
      cursor = ChunkScan.open(seen, request, lookup, rivals);
    }
    if (lookup != null && lookup.hasMissedKey()) {
      indexes.miss(request.schema().withKeysIndexed());
    } else if (lookup != null && lookup.hasMissed()) {
      indexes.miss(request.schema());
    }
    RowSieve sieve = request.snapshot().sieve();
    LongPredicate isWanted = sieve == null ? null : sieve.of(info.chunkId());
    return isWanted == null ? cursor : new SiftedCursor(cursor, isWanted);
  }

  /** See {@link org.orrery.storage.api.TableAccess#openInOrder}. */
  public static @Nullable OrderedScan inOrder(
      List<Chunk> chunks, ScanRequest request, IndexOrder order) {
    if (request.snapshot().sieve() != null) {
      return null;
    }
    var cursor = new OrderedCursor(request, order);
    boolean isOpen = false;
    try {
      boolean hasAll = true;
      for (Chunk chunk : chunks) {
        if (!cursor.add(chunk.info().chunkId(), StagedRowIds.lasting(chunk, request))) {
          chunk.indexes.miss(request.schema());
          hasAll = false;
        }
      }
      isOpen = hasAll;
    } finally {
      if (!isOpen) {
        cursor.close();
      }
    }
    return isOpen ? cursor : null;
  }

  /** See {@link org.orrery.storage.api.TableAccess#timeSpan}. */
  public @Nullable TimeSpan timeSpan() {
    TimeSpan all = null;
    for (SegmentView segment : version.segments()) {
      try (SealedRows.Reader reader = segment.rows().open()) {
        TimeIndex times = reader == null ? null : reader.times();
        if (times == null) {
          return null;
        }
        all = all == null ? times.span() : all.with(times.span());
      }
    }
    for (HotView table : version.hot()) {
      TimeSpan span = table.rows().timeSpan(table.rowCount());
      if (span != null) {
        all = all == null ? span : all.with(span);
      }
    }
    return all;
  }

  /** A token that changes whenever rows may have got other ids. */
  public Object naming() {
    return version.translations();
  }

  /**
   * Reads rows by the first {@code count} ids, in the ids' order, whatever a snapshot sees. None of
   * the rows may have gone for good.
   *
   * @param transactionId whose staged rows may be among them, 0 for none
   */
  public Batch read(List<ColumnSchema> columns, long transactionId, long[] rowIds, int count) {
    ChunkVersion seen = version;
    Batch rows = RowFetch.read(seen, columns, transactionId, rowIds, count, null);
    while (rows == null) {
      seen = version.newerThan(seen);
      rows = RowFetch.read(seen, columns, transactionId, rowIds, count, null);
    }
    return rows;
  }

  /** Whether a snapshot sees that a row, which exists, was committed or is its own. */
  public boolean isVisible(long rowId, Snapshot snapshot) {
    return RowFetch.isVisible(version, rowId, snapshot);
  }

  /** See {@link org.orrery.storage.api.Transaction#changes}. */
  public RowChanges changes(long earlier, long later) {
    return ChangedRows.between(info.chunkId(), version, earlier, later);
  }

  /** The ids of the rows that a commit has added. An older snapshot must be open. */
  public long[] addedBy(long csn) {
    return ChangedRows.addedBy(version, csn);
  }

  /** The version to look at; one per operation. */
  public ChunkVersion version() {
    return version;
  }

  /** Whether any row was committed that a snapshot at {@code readTimestamp} may see. */
  public boolean hasCommittedRows(long readTimestamp) {
    return firstCsn <= readTimestamp;
  }

  /** Whether a transaction has intents here that it has not undone. */
  public boolean hasIntents(long transactionId) {
    StagedRows staged = version.stagedOf(transactionId);
    return staged != null && !staged.isUndone();
  }

  /** Whether any transaction has intents here. */
  public boolean hasAnyIntents() {
    return version.staged().length > 0;
  }

  /** How big it is. */
  public ChunkSize size() {
    ChunkVersion seen = version;
    return new ChunkSize(rowCount, seen.deletedRows(), hotBytes, seen.segmentBytes());
  }

  /** The rows of {@link #size()}, without a look at each segment. */
  public long rowCount() {
    return rowCount;
  }

  /** Rows in the active hot table. */
  public int hotRows() {
    return version.active().rowCount();
  }

  /** Heap that open transactions' rows take. */
  public long stagedBytes() {
    return version.stagedBytes();
  }

  /** {@link #rowCount} with the rows by which an open transaction makes it grow. */
  public long rowCount(long transactionId) {
    StagedRows own = version.stagedOf(transactionId);
    return rowCount + (own == null ? 0 : own.growth());
  }

  /** Rows of open transactions that are in memory. */
  public long stagedRows() {
    return Arrays.stream(version.staged()).mapToLong(StagedRows::rowsInMemory).sum();
  }

  /** Memory of the active hot table. */
  public long hotBytes() {
    return hotBytes + version.active().indexes().bytes();
  }

  /** The first log index this chunk needs after a restart. */
  public long minReplayIndex() {
    return replay.replayFrom();
  }

  /** Removes the chunk's files once its readers are done; the manifest must have dropped it. */
  public void drop() {
    version.files().forEach(SealedRows::discard);
    upkeep.removeDropped(upkeep.dropped());
  }

  @Override
  public void close() {
    version.files().forEach(SealedRows::release);
    upkeep.dropped().forEach(SealedRows::release);
  }
}
