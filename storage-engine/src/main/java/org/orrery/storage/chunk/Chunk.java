package org.orrery.storage.chunk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TableAccess.ChunkSize;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.container.BetterRows;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentOpener;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.row.Translation;
import org.orrery.storage.chunk.scan.ChunkScan;
import org.orrery.storage.chunk.scan.OrderedCursor;
import org.orrery.storage.chunk.scan.RowFetch;
import org.orrery.storage.chunk.scan.RowLookup;
import org.orrery.storage.chunk.seal.CompactionLimits;
import org.orrery.storage.chunk.seal.CompactionPolicy;
import org.orrery.storage.chunk.seal.FrozenHot;
import org.orrery.storage.chunk.seal.FrozenStaged;
import org.orrery.storage.chunk.seal.MergeInput;
import org.orrery.storage.chunk.seal.MergedSegments;
import org.orrery.storage.chunk.seal.NewPending;
import org.orrery.storage.chunk.seal.SealedHot;
import org.orrery.storage.chunk.seal.Sealing;
import org.orrery.storage.chunk.seal.ToSeal;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.mvcc.GcHorizon;
import org.orrery.storage.mvcc.StagedDeletes;
import org.orrery.storage.mvcc.StagedRows;

/**
 * The rows of one chunk. Methods named {@code apply…} and methods that seal run on the shard's
 * apply thread, in log order; all others on any thread, against the version published last.
 *
 * <p>Each apply method takes the index of its log entry. An entry may call several. On replay after
 * a restart all entries from {@link #minReplayIndex()} on are applied again: what the recovered
 * segments and delete sets hold already is skipped by index, intents are always staged again, and
 * the resolution of a transaction that the segments hold just drops its intents.
 *
 * <p>Sealing: {@link #rotate}, then {@code Sealer.seal} on another thread, {@link #prepareSeal},
 * write that state to the manifest, {@link #publishSegment}. In this order a row's new id is
 * durable before anyone can learn it. Chunks are sealed oldest hot table first. Compaction goes the
 * same way: {@link #planMerge}, {@code Compactor.merge} on another thread, {@link #prepareMerge},
 * manifest, {@link #publishMerge}.
 */
public final class Chunk implements AutoCloseable {

  private final ChunkInfo info;
  private final GcHorizon horizon;
  private final Deque<FrozenHot> frozen = new ArrayDeque<>(1);
  private final PendingRows pending = new PendingRows();
  private volatile ChunkVersion version;
  private final Coverage coverage;
  private volatile long firstCsn = Long.MAX_VALUE;
  private volatile long rowCount;
  private volatile long hotBytes;
  private final IndexNeeds indexes = new IndexNeeds();

  /** Whether the manifest has maps of row ids from before the last restart. */
  private volatile boolean hasRecoveredMaps;

  private int nextContainer = 1;

  /**
   * A new, empty chunk.
   *
   * @param index index of the log entry that creates it
   */
  public Chunk(ChunkInfo info, TableSchema schema, GcHorizon horizon, long index) {
    this.info = info;
    this.horizon = horizon;
    this.coverage = new Coverage(index);
    this.version = ChunkVersion.empty(schema, 0);
  }

  private Chunk(ChunkState state, GcHorizon horizon, SegmentOpener opener) {
    this.info = state.info();
    this.horizon = horizon;
    this.coverage = new Coverage(state);
    this.nextContainer = state.nextContainer();
    this.firstCsn = state.firstCsn();
    HotView active = HotView.empty(state.schema(), state.sealedArrivals());
    this.version = Sealing.recovered(state, active, opener);
    this.hasRecoveredMaps = version.translations().length > 0;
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
   * {@link #finishReplay}.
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
        <= (transactionId == 0
            ? coverage.rowsIndex()
            : version.begunBy(transactionId).sealedIndex());
  }

  /** Adds committed rows: the selected rows of a batch of {@link #schema()}. */
  public void applyAppend(long index, long csn, Batch rows) {
    if (isSealed(index, 0) || rows.size() == 0) {
      return;
    }
    HotView active = version.active();
    active.rows().append(rows);
    publishAppended(version, csn);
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
    long[] names = coverage.presentIds(version, info.chunkId(), index, rowIds, staged.sealedRows());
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
    if (index <= coverage.rowsIndex()) {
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
   * Builds the indexes of {@code schema} that the segments lack, and makes them durable.
   *
   * @throws OrreryException {@code 53100}, {@code 58030}; {@code XX001} when a segment is damaged
   */
  public void buildIndexes(TableSchema schema) {
    indexes.build(version, schema);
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

  // ---------------------------------------------------------------- sealing

  /**
   * Freezes the active hot table and starts a new one.
   *
   * @param index the log index applied last
   * @return what to seal; null when there are no rows
   */
  public @Nullable FrozenHot rotate(long index) {
    HotView active = version.active();
    if (active.rowCount() == 0) {
      return null;
    }
    TableSchema schema = version.schema();
    var table =
        new FrozenHot(
            info.chunkId(),
            nextContainer++,
            active,
            indexes.of(schema),
            index,
            version.replayFrom(index));
    frozen.add(table);
    HotView[] hot = Arrays.copyOf(version.hot(), version.hot().length + 1);
    hot[hot.length - 1] = HotView.empty(schema, active.firstArrival() + active.rowCount());
    version = version.withHot(hot);
    hotBytes = 0;
    return table;
  }

  /**
   * The chunk's state with {@code sealed} (of the oldest frozen hot table) in it, to be written to
   * the manifest before {@link #publishSegment}.
   *
   * @param index the log index applied last
   */
  public ChunkState prepareSeal(SealedHot sealed, long index) {
    FrozenHot source = requireOldest(sealed);
    ChunkVersion after = Sealing.replaceOldest(version, sealed, horizon.timestamp());
    return state(after, source.index(), index, source.replayFrom());
  }

  private FrozenHot requireOldest(SealedHot sealed) {
    FrozenHot oldest = frozen.peekFirst();
    Invariant.check(
        oldest != null && oldest.container() == sealed.source().container(),
        "hot tables are sealed oldest first");
    return sealed.source();
  }

  private ChunkState state(ChunkVersion of, long covered, long deletes, long replayFrom) {
    return new ChunkState(
        info,
        of.schema(),
        Sealing.segments(of),
        intents(of, replayFrom),
        covered,
        deletes,
        replayFrom,
        of.hot()[0].firstArrival(),
        nextContainer,
        firstCsn);
  }

  private List<ChunkState.Intents> intents(ChunkVersion of, long replayFrom) {
    var intents = new ArrayList<>(Sealing.intents(of));
    intents.addAll(pending.endedFrom(replayFrom));
    return intents;
  }

  /**
   * Puts a segment in the place of the hot table it was made from. The manifest must hold {@link
   * #prepareSeal}'s state durably.
   *
   * @param latest the newest timestamp that any snapshot may have; it is asked once the rows have
   *     their new ids, and the old ids are kept until the horizon has passed it
   */
  public void publishSegment(SealedHot sealed, LongSupplier latest) {
    FrozenHot source = requireOldest(sealed);
    long timestamp = horizon.timestamp();
    version = Sealing.replaceOldest(version, sealed, timestamp).fold(timestamp);
    // Asked only now, so that no reader of an old row id has a newer snapshot.
    version = version.withTranslations(Sealing.dated(version.translations(), latest.getAsLong()));
    hasRecoveredMaps = false;
    frozen.removeFirst();
    coverage.sealed(source);
    pending.forget(coverage.replayFrom());
  }

  /**
   * The chunk's state now, for the manifest: with it the log keeps less. Covers everything when no
   * row is hot.
   *
   * @param index the log index applied last
   */
  public ChunkState checkpoint(long index) {
    version =
        version
            .withTranslations(Sealing.live(version.translations(), horizon.timestamp()))
            .fold(horizon.timestamp());
    return checkpoint(version, index);
  }

  private ChunkState checkpoint(ChunkVersion of, long index) {
    boolean hasHotRows = of.hot().length > 1 || of.active().rowCount() > 0;
    return state(
        of,
        hasHotRows ? coverage.rowsIndex() : index,
        index,
        hasHotRows ? coverage.replayFrom() : of.replayFrom(index));
  }

  /** Called once {@link #checkpoint}'s state is durable. */
  public void checkpointed(ChunkState state) {
    hasRecoveredMaps = false;
    coverage.checkpointed(state);
    pending.forget(coverage.replayFrom());
  }

  /** Whether a {@link #checkpoint} would rid the manifest of unused row ids or files. */
  public boolean hasRetiredIds() {
    Translation[] known = version.translations();
    return hasRecoveredMaps
        || pending.hasDropped()
        || Sealing.live(known, horizon.timestamp()).length < known.length;
  }

  /** Whether there are old row ids, or files of undone transactions, to get rid of. */
  public boolean hasFormerIds() {
    return hasRecoveredMaps || version.translations().length > 0 || pending.hasDropped();
  }

  /** Called once the log was replayed: row ids from before the restart are not used any more. */
  public void finishReplay() {
    if (version.translations().length > 0) {
      version = version.withTranslations(new Translation[0]);
    }
  }

  // ---------------------------------------------------------------- sealing of staged rows

  /**
   * Takes rows out that open transactions have staged, for {@link #frozenStaged}.
   *
   * @param index the log index applied last
   */
  public void freezeStaged(long index, ToSeal toSeal) {
    version = PendingRows.freeze(version, index, toSeal);
  }

  /** The staged rows to seal. One transaction's rows are published in this order. */
  public List<FrozenStaged> frozenStaged() {
    return pending.frozen(version, info.chunkId(), this::takeContainer);
  }

  int takeContainer() {
    return nextContainer++;
  }

  /**
   * The chunk's state with staged rows in a pending segment, to be written to the manifest before
   * {@link #publishStaged}. Nothing may be applied between the two: a commit gives the rows ids
   * that depend on where they are.
   *
   * @param index the log index applied last
   * @return null when the transaction has ended
   */
  public @Nullable ChunkState prepareStaged(NewPending segment, long index) {
    ChunkVersion next = PendingRows.put(version, segment);
    return next == null ? null : checkpoint(next, index);
  }

  /** Puts a pending segment in the place of the rows in memory. */
  public void publishStaged(NewPending segment, ChunkState state) {
    version = Objects.requireNonNull(PendingRows.put(version, segment));
    checkpointed(state);
  }

  /** Heap that open transactions' rows take. */
  public long stagedBytes() {
    return version.stagedBytes();
  }

  /** Rows of open transactions that are in memory. */
  public long stagedRows() {
    return Arrays.stream(version.staged()).mapToLong(StagedRows::rowsInMemory).sum();
  }

  /** The files of transactions that were undone, which no state taken from now on names. */
  public List<SealedRows> dropped() {
    return pending.dropped();
  }

  /** Removes such files; the manifest must not name them any more. */
  public void removeDropped(List<SealedRows> rows) {
    rows.forEach(SealedRows::discard);
    pending.removed(rows);
  }

  // ---------------------------------------------------------------- compaction

  /**
   * Chooses segments to merge.
   *
   * @param isQuiet whether nothing was written for a while, so that few are worth it too
   * @return null when none are worth it
   */
  public @Nullable MergeInput planMerge(CompactionLimits limits, boolean isQuiet) {
    long timestamp = horizon.timestamp();
    if (Arrays.stream(version.segments()).anyMatch(each -> each.isOldBy(timestamp))) {
      version = version.fold(timestamp);
    }
    return mergeOf(new CompactionPolicy(limits, isQuiet).choose(version, timestamp), timestamp);
  }

  /**
   * Chooses segments to merge on the way to as few as the limits allow, in order throughout.
   *
   * @return null when there is nothing left to do, or snapshots are in the way
   */
  public @Nullable MergeInput planFullMerge(CompactionLimits limits) {
    long timestamp = horizon.timestamp();
    version = version.fold(horizon.timestamp());
    return mergeOf(new CompactionPolicy(limits, true).chooseAny(version, timestamp), timestamp);
  }

  private @Nullable MergeInput mergeOf(List<SegmentView> sources, long timestamp) {
    if (sources.isEmpty()) {
      return null;
    }
    TableSchema schema = version.schema();
    int container = nextContainer;
    nextContainer += 1 + MergeInput.scratchCount(sources, schema);
    Translation[] names = Sealing.live(version.translations(), timestamp);
    return new MergeInput(
        info.chunkId(), container, indexes.of(schema), sources, List.of(names), timestamp);
  }

  /**
   * The chunk's state with {@code merged} in the place of its sources, to be written to the
   * manifest before {@link #publishMerge}.
   *
   * @param index the log index applied last
   */
  public ChunkState prepareMerge(MergedSegments merged, long index) {
    return checkpoint(Sealing.replaceMerged(version, merged, horizon.timestamp()), index);
  }

  /**
   * Puts a merged segment in the place of its sources, whose files may be discarded then. The
   * manifest must hold {@code state}, of {@link #prepareMerge}, durably.
   *
   * @param latest as for {@link #publishSegment}
   */
  public void publishMerge(MergedSegments merged, ChunkState state, LongSupplier latest) {
    long timestamp = horizon.timestamp();
    version = Sealing.replaceMerged(version, merged, timestamp).fold(timestamp);
    version = version.withTranslations(Sealing.dated(version.translations(), latest.getAsLong()));
    checkpointed(state);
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
    return cursor;
  }

  /** See {@link org.orrery.storage.api.TableAccess#openInOrder}. */
  public @Nullable ScanCursor cursor(ScanRequest request, IndexOrder order) {
    ScanCursor cursor = OrderedCursor.open(StagedRowIds.lasting(this, request), request, order);
    if (cursor == null) {
      indexes.miss(request.schema());
    }
    return cursor;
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
    Batch rows = RowFetch.read(seen, columns, transactionId, rowIds, count);
    while (rows == null) {
      seen = version.newerThan(seen);
      rows = RowFetch.read(seen, columns, transactionId, rowIds, count);
    }
    return rows;
  }

  /** Whether a snapshot sees that a row, which exists, was committed or is its own. */
  public boolean isVisible(long rowId, Snapshot snapshot) {
    return RowFetch.isVisible(version, rowId, snapshot);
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

  /** Rows in the active hot table. */
  public int hotRows() {
    return version.active().rowCount();
  }

  /** Memory of the active hot table. */
  public long hotBytes() {
    return hotBytes + version.active().indexes().bytes();
  }

  /** The first log index this chunk needs after a restart. */
  public long minReplayIndex() {
    return coverage.replayFrom();
  }

  /** Removes the chunk's files once its readers are done; the manifest must have dropped it. */
  public void drop() {
    version.files().forEach(SealedRows::discard);
    removeDropped(dropped());
  }

  @Override
  public void close() {
    version.files().forEach(SealedRows::release);
    dropped().forEach(SealedRows::release);
  }
}
