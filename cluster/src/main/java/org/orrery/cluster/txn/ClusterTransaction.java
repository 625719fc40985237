package org.orrery.cluster.txn;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.cluster.owner.OwnerErrors;
import org.orrery.cluster.owner.OwnerWrite;
import org.orrery.cluster.owner.ShardOwners;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.cluster.serial.SerialTransaction;
import org.orrery.cluster.tso.TimestampOracle;
import org.orrery.data.Batch;
import org.orrery.data.system.TransactionSnapshot;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.KeyConflicts;
import org.orrery.storage.api.PlacedChunk;
import org.orrery.storage.api.PreparedTransaction;
import org.orrery.storage.api.RowChanges;
import org.orrery.storage.api.RowClaims;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.RowWait;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.lock.SessionLocks;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.StagedRowIds;

/**
 * A transaction on this node. Rows are encoded into one buffer per chunk; a full buffer is staged
 * without waiting. What never filled a buffer, of one shard, commits in a single log entry; the
 * rest by {@link CommitProtocol}, as its {@link WriteSet} decides.
 */
public final class ClusterTransaction implements Transaction {

  private final ClusterContext context;
  private final Isolation isolation;
  private final SessionLocks locks;

  /** What a serializable transaction reads and writes; null for any other. */
  private final @Nullable SerialTransaction serial;

  private final BatchRouter router;
  private final WriteSet writeSet;
  private final WriteBuffers buffers;
  private final HolderWaits waits;
  private final UnseenCommits unseen;
  private final StagingWindow window;
  private final WriteRoom room;
  private final Savepoints savepoints = new Savepoints();
  private final OwnChunks ownChunks;
  private final List<LongConsumer> commitActions = new ArrayList<>();
  private final LockedShards lockedShards;
  private final OwnerRequests requests;

  /** For each storage that it has moved rows into, the sub-transaction that began afterwards. */
  private Map<Long, Integer> afterMoves = Map.of();

  private UnaryOperator<TableSchema> settled = UnaryOperator.identity();
  private volatile long transactionId;
  private volatile long number;
  private volatile boolean isDone;
  private boolean skipsKeys;
  private final HeldSnapshots snapshots;

  /** Starts a transaction, which costs nothing. */
  public ClusterTransaction(ClusterContext context, Isolation isolation, SessionLocks locks) {
    this.context = context;
    this.isolation = isolation;
    this.locks = locks;
    SerialTransaction notes = context.conflicts().begin(isolation);
    this.serial = notes;
    this.lockedShards = new LockedShards(context);
    this.room = new WriteRoom(context, locks);
    this.unseen = new UnseenCommits(context);
    this.waits =
        new HolderWaits(context, locks, unseen, notes == null ? error -> error : notes::explain);
    this.window = new StagingWindow(WriteBuffers.WINDOW_BYTES, context.writeMemory(), waits);
    this.buffers =
        new WriteBuffers(
            context,
            this::stage,
            () -> new BulkWrites.Owner(this::stage, window, locks, this::id, savepoints::sub));
    this.ownChunks = new OwnChunks(context, this::change);
    this.router = new BatchRouter(context, locks, ownChunks);
    this.writeSet = new WriteSet(context, savepoints, notes);
    TimestampOracle oracle = context.oracle();
    this.snapshots =
        new HeldSnapshots(
            oracle,
            context.numbers(),
            isolation,
            notes == null ? oracle::openSnapshot : () -> openSnapshot(notes));
    this.requests =
        new OwnerRequests(
            context,
            isolation,
            this::id,
            savepoints,
            snapshots,
            router,
            window,
            waits,
            unseen,
            lockedShards);
  }

  private long openSnapshot(SerialTransaction notes) {
    return notes.openSnapshot(locks, writerId(notes));
  }

  private long writerId(SerialTransaction notes) {
    return notes.isReadOnly() ? 0 : id();
  }

  @Override
  public Snapshot snapshot() {
    requireOpen();
    buffers.stage();
    window.awaitAll();
    return snapshotToAppend();
  }

  @Override
  public Snapshot snapshotToAppend() {
    requireOpen();
    unseen.beforeSnapshot();
    return watched(snapshots.next(), isolation.isRepeatable());
  }

  /** A snapshot of this transaction, whose reads are noted if need be. */
  private Snapshot watched(long readTimestamp, boolean isKept) {
    SerialTransaction watch = serial == null || serial.isSafe() ? null : serial;
    return new Snapshot(readTimestamp, transactionId, Integer.MAX_VALUE, watch, isKept, null);
  }

  @Override
  public long share() {
    var _ = snapshot();
    if (serial != null) {
      serial.share();
    }
    return snapshots.share();
  }

  @Override
  public boolean join(long readTimestamp) {
    requireOpen();
    SerialTransaction notes = serial;
    return snapshots.join(
        readTimestamp,
        notes == null ? context.oracle()::joinSnapshot : at -> notes.join(at, writerId(notes)));
  }

  private void requireOpen() {
    if (isDone) {
      throw Invariant.broken("the transaction has ended");
    }
  }

  @Override
  public long id() {
    if (transactionId == 0) {
      transactionId = context.oracle().next();
      locks.begin(transactionId);
    }
    return transactionId;
  }

  @Override
  public long number() {
    if (number == 0) {
      requireOpen();
      number = context.numbers().next();
    }
    return number;
  }

  @Override
  public Numbers numbers() {
    return isDone ? Numbers.NONE : new Numbers(transactionId, number, snapshots.oldestUnseen());
  }

  @Override
  public TransactionSnapshot seenBy(Snapshot snapshot) {
    return context.numbers().at(snapshot.readTimestamp());
  }

  @Override
  public @Nullable Boolean hasCommitted(long other) {
    return context.numbers().hasCommitted(other);
  }

  // ---------------------------------------------------------------- writing

  @Override
  public void append(TableSchema schema, Batch rows) {
    append(writable(schema), rows, skipsKeys);
  }

  @Override
  public void appendSuccessors(TableSchema schema, Batch rows) {
    append(writable(schema), rows, true);
  }

  private void append(TableSchema schema, Batch rows, boolean areSuccessors) {
    if (rows.size() == 0) {
      return;
    }
    admit(schema, rows);
    router.route(schema, rows, (place, part) -> buffers.add(place, schema, areSuccessors, part));
    buffers.stageLarge();
  }

  /** What precedes the writing of any new rows. */
  private void admit(TableSchema schema, Batch rows) {
    room.await(rows);
    BatchRouter.requireNotNull(schema, rows);
    if (serial != null) {
      serial.wrote(schema, rows);
    }
    writeSet.addTable(schema);
  }

  /**
   * The schema to write with. A function that a statement calls may have moved the table's rows.
   * Most commands refuse that before they begin; this catches the rest, whose rows would be lost.
   */
  private TableSchema writable(TableSchema schema) {
    requireOpen();
    if (writeSet.edits().drops(schema.storageId())) {
      throw OrreryException.of(
          SqlState.OBJECT_IN_USE, "table was rewritten or dropped while a statement writes it");
    }
    return settled.apply(schema);
  }

  private void stage(int shard, List<OwnerWrite> writes) {
    // Buffered rows are small; once applied they may take twenty times as much.
    long bytes = WriteBuffers.weight(writes);
    room.awaitMemory(bytes);
    window.reserve(bytes);
    writes.forEach(unseen::staging);
    writeSet.addShard(shard);
    long transaction = id();
    int stagedSub = savepoints.sub();
    ShardOwners owners = context.shard(shard);
    window.propose(() -> owners.stage(transaction, stagedSub, writes), bytes);
  }

  @Override
  public KeyConflicts insert(
      TableSchema given, Batch rows, List<UniqueKey> arbiters, @Nullable RowLock lock) {
    TableSchema schema = writable(given);
    var conflicts = new KeyConflicts(rows.size());
    if (rows.size() == 0) {
      return conflicts;
    }
    admit(schema, rows);
    buffers.stage();
    List<Integer> oids = new ArrayList<>(arbiters.size());
    arbiters.forEach(each -> oids.add(each.indexOid()));
    router.routeByTime(
        schema,
        rows,
        (place, part) -> {
          var _ = id();
          writeSet.addShard(place.shard());
          long[] ids = requests.insert(place, schema, part, oids, lock);
          conflicts.set(rows, part, place.info().chunkId(), ids);
        });
    if (serial != null && conflicts.count() > 0) {
      serial.foundKeys(schema, arbiters, rows);
    }
    return conflicts;
  }

  @Override
  public long[] chunkIds(TableSchema schema, Batch rows) {
    requireOpen();
    return rows.size() == 0 ? new long[0] : router.chunkIds(settled.apply(schema), rows);
  }

  @Override
  public Batch read(TableSchema schema, long chunkId, int[] columns, long[] rowIds, int count) {
    requireOpen();
    List<ColumnSchema> wanted = new ArrayList<>(columns.length);
    for (int column : columns) {
      wanted.add(schema.columns().get(column));
    }
    return requests.chunk(chunkId).read(wanted, transactionId, rowIds, count);
  }

  @Override
  public long[] lastStaged(long chunkId, int count) {
    requireOpen();
    buffers.stage();
    window.awaitAll();
    return StagedRowIds.last(requests.chunk(chunkId), transactionId, count);
  }

  @Override
  public boolean isAppendedSince(int savepoint, long chunkId, long rowId) {
    return StagedRowIds.isSince(requests.chunk(chunkId), transactionId, rowId, savepoint);
  }

  @Override
  public int delete(TableSchema schema, Snapshot snapshot, long chunkId, long[] rowIds, int count) {
    return delete(writable(schema), snapshot, chunkId, Arrays.copyOf(rowIds, count), false);
  }

  @Override
  public int replace(
      TableSchema schema, Snapshot snapshot, long chunkId, long[] rowIds, int count) {
    return delete(writable(schema), snapshot, chunkId, Arrays.copyOf(rowIds, count), true);
  }

  @Override
  public boolean replaceRow(
      TableSchema given, Snapshot snapshot, long chunkId, long rowId, Batch successor) {
    TableSchema schema = writable(given);
    if (!OwnerRequests.isShort(successor) || !staysIn(chunkId, schema, successor)) {
      return Transaction.super.replaceRow(given, snapshot, chunkId, rowId, successor);
    }
    ChunkPlace place = placeOfDeleted(schema, chunkId, new long[] {rowId});
    admit(schema, successor);
    buffers.stage();
    room.awaitMemory(0);
    return requests.replace(place, schema, snapshot, rowId, successor);
  }

  private boolean staysIn(long chunkId, TableSchema schema, Batch row) {
    if (schema.partitioning() == null) {
      return true;
    }
    BatchRouter.requireNotNull(schema, row);
    return router.chunkIds(schema, row)[0] == chunkId;
  }

  private int delete(
      TableSchema schema, Snapshot snapshot, long chunkId, long[] ids, boolean isReplaced) {
    ChunkPlace place = placeOfDeleted(schema, chunkId, ids);
    return requests.delete(place, schema, snapshot, ids, isReplaced);
  }

  /** What precedes the deletion of any rows; returns where their chunk is. */
  private ChunkPlace placeOfDeleted(TableSchema schema, long chunkId, long[] ids) {
    ChunkPlace place = requests.lockedPlace(schema, chunkId);
    writeSet.addTable(schema);
    writeSet.addShard(place.shard());
    var _ = id();
    if (serial != null) {
      serial.deleted(
          schema, place.info(), ids.length, keys -> read(schema, chunkId, keys, ids, ids.length));
    }
    return place;
  }

  @Override
  public boolean[] lock(
      TableSchema schema,
      Snapshot snapshot,
      long chunkId,
      long[] rowIds,
      int count,
      RowLock lock,
      RowWait wait) {
    requireOpen();
    long[] ids = Arrays.copyOf(rowIds, count);
    return requests.lock(settled.apply(schema), snapshot, chunkId, ids, lock, wait);
  }

  @Override
  public RowClaims claims(Snapshot snapshot, boolean keepsOrder) {
    requireOpen();
    return new OwnerClaims(requests, unseen, settled, snapshot, keepsOrder);
  }

  @Override
  public boolean[] lockKeys(TableSchema given, UniqueKey key, Batch keys) {
    requireOpen();
    TableSchema schema = settled.apply(given);
    if (isolation.isRepeatable()
        && !context.meta().dropped().former(schema.storageId(), snapshots.next()).isEmpty()) {
      // The rows that the snapshot sees cannot be locked any more.
      throw OwnerErrors.concurrentUpdate();
    }
    boolean[] isThere = new boolean[keys.size()];
    if (serial != null) {
      serial.readKeys(schema, key, key.columnIds(), keys);
    }
    router
        .placesOf(schema, key, keys)
        .forEach((place, wanted) -> requests.lockKeys(schema, key, keys, place, wanted, isThere));
    return isThere;
  }

  @Override
  public Snapshot newest() {
    return newestOf(snapshot());
  }

  @Override
  public Snapshot newest(TableSchema schema) {
    if (buffers.mayHaveRowsOf(schema)) {
      return newest();
    }
    window.awaitAll();
    return newestOf(snapshotToAppend());
  }

  private Snapshot newestOf(Snapshot own) {
    return !isolation.isRepeatable() ? own : watched(context.oracle().visibleTimestamp(), false);
  }

  @Override
  public void flush() {
    requireOpen();
    if (buffers.haveKeys()
        || buffers.singleShard() == 0
        || buffers.wouldDoubleChunk(transactionId)) {
      buffers.stage();
    }
    // Else nothing but the log can refuse the rows. They go with the rows of further INSERTs, or
    // with the commit in one entry.
    window.awaitAll();
    if (serial != null) {
      serial.checkWrites();
    }
  }

  @Override
  public void change(CatalogEdit edit) {
    add(edit, false);
  }

  @Override
  public void changeTemporary(CatalogEdit edit) {
    add(edit, true);
  }

  @Override
  public void bequeath(long storageId, long heirId, boolean isReadable) {
    onRollback(context.meta().dropped().bequeath(storageId, heirId, isReadable));
    if (isReadable) {
      if (afterMoves.isEmpty()) {
        afterMoves = new HashMap<>();
      }
      afterMoves.put(heirId, savepoint());
    }
  }

  @Override
  public void copyRows(long storageId, TableSchema heir, Consumer<Snapshot> copy) {
    if (isolation.isRepeatable()) {
      new TableCopy(context, this, buffers, savepoints, copy).run(storageId, heir);
    } else {
      copy.accept(newest());
    }
  }

  @Override
  public RowChanges changes(long storageId, long earlier, long later) {
    List<Chunk> chunks = TableCopy.chunksOf(context, id(), storageId);
    Invariant.check(chunks.size() <= 1, "a plain table has one chunk");
    return chunks.isEmpty() ? RowChanges.NONE : chunks.getFirst().changes(earlier, later);
  }

  /** Appends rows without a look at their unique keys; they must be deleted before any other. */
  void stageUnchecked(Runnable appends) {
    skipsKeys = true;
    try {
      appends.run();
    } finally {
      skipsKeys = false;
    }
  }

  @Override
  public Snapshot withMovedRows(long storageId, Snapshot snapshot) {
    Integer after = afterMoves.isEmpty() ? null : afterMoves.get(storageId);
    return after == null || (snapshot.transactionId() != 0 && snapshot.firstUnseen() >= after)
        ? snapshot
        : new Snapshot(
            snapshot.readTimestamp(),
            transactionId,
            after,
            snapshot.watch(),
            snapshot.isKept(),
            null);
  }

  @Override
  public void settleSchemas(UnaryOperator<TableSchema> newSettled) {
    settled = newSettled;
  }

  @Override
  public boolean isYoungerThan(long storageId, Snapshot snapshot) {
    return context.meta().dropped().isHeirSince(storageId, snapshot.readTimestamp());
  }

  private void add(CatalogEdit edit, boolean isTemporary) {
    requireOpen();
    writeSet.addEdit(savepoints.undoing(), edit, isTemporary);
    if (!edit.droppedChunks().isEmpty() || !edit.placedChunks().isEmpty()) {
      ownChunks.follow(id(), writeSet.edits());
    }
  }

  @Override
  public List<ChunkInfo> place(List<PlacedChunk> wanted) {
    requireOpen();
    return ownChunks.place(wanted);
  }

  // ---------------------------------------------------------------- savepoints

  @Override
  public int savepoint() {
    requireOpen();
    buffers.stage();
    // A rollback forgets the writes under way with their errors, so none may be older than it.
    window.awaitAll();
    return savepoints.add();
  }

  @Override
  public void release(int savepoint) {
    if (savepoints.release(savepoint) && !isDone) {
      writeSet.joinSubs(transactionId, savepoints.innermost());
    }
  }

  @Override
  public int fence() {
    requireOpen();
    buffers.stage();
    return savepoints.addFence();
  }

  @Override
  public void removeFence(int fence) {
    if (savepoints.removeFence(fence) && !isDone) {
      writeSet.joinSubs(transactionId, savepoints.innermost());
    }
  }

  @Override
  public void rollbackTo(int savepoint) {
    requireOpen();
    savepoints.returnTo(savepoint);
    buffers.clear();
    window.abandon();
    writeSet.edits().rollbackTo(savepoint);
    if (!ownChunks.view().isNone()) {
      ownChunks.follow(id(), writeSet.edits());
    }
    writeSet.hideSubs(transactionId, savepoint);
    savepoints.runUndos(savepoint);
    lockedShards.unlock(transactionId, savepoint);
    locks.undone();
  }

  @Override
  public @Nullable Snapshot restart() {
    return !isolation.isRepeatable() ? snapshot() : null;
  }

  @Override
  public <T extends @Nullable Object> T keepingTurn(Supplier<T> runs) {
    int around = savepoints.beginStatement();
    try {
      return waits.keepingTurn(runs);
    } finally {
      savepoints.endStatement(around);
    }
  }

  // ---------------------------------------------------------------- ending

  @Override
  public void commit(boolean isDurable) {
    requireOpen();
    long timestamp;
    try {
      int shard = buffers.singleShard();
      if (shard != 0 && writeSet.allowsSingleEntry()) {
        timestamp = writeSet.commitRows(shard, buffers.take(), waits, isDurable);
      } else {
        buffers.stage();
        window.awaitAll();
        timestamp = writeSet.commit(this::id, isDurable);
      }
    } catch (RuntimeException e) {
      rollbackAfter(e);
      throw e;
    }
    end(timestamp);
    commitActions.forEach(action -> action.accept(timestamp));
  }

  @Override
  public void prepare(PreparedTransaction label, int countMax) {
    requireOpen();
    try {
      buffers.stage();
      window.awaitAll();
      writeSet.prepare(id(), label, countMax, locks, this::endPrepared);
    } catch (RuntimeException e) {
      rollbackAfter(e);
      throw e;
    }
    isDone = true;
    writeSet.close();
    ownChunks.end(transactionId);
    snapshots.close();
  }

  /** What others have done with this transaction, which was prepared. */
  private void endPrepared(long timestamp) {
    if (timestamp == 0) {
      savepoints.runUndos(0);
    } else {
      commitActions.forEach(action -> action.accept(timestamp));
    }
  }

  /** A commit of unknown fate is left to the recovery, all others are undone. */
  private void rollbackAfter(RuntimeException error) {
    boolean isUnknown =
        error instanceof OrreryException known
            && known.state() == SqlState.TRANSACTION_RESOLUTION_UNKNOWN;
    if (isUnknown) {
      end(0);
    } else {
      rollback();
    }
  }

  @Override
  public void rollback() {
    if (isDone) {
      return;
    }
    buffers.clear();
    window.abandon();
    writeSet.abort(transactionId);
    if (number != 0) {
      context.numbers().noteRollback(number);
    }
    end(0);
    savepoints.runUndos(0);
    AbandonedChunks.drop(context, router.made());
  }

  /** Lets everything go; {@code timestamp} of the commit, 0 without. */
  private void end(long timestamp) {
    isDone = true;
    writeSet.close();
    if (serial != null) {
      serial.end(timestamp != 0);
    }
    if (number != 0) {
      context.numbers().end(number, timestamp);
    }
    ownChunks.end(transactionId);
    lockedShards.unlock(transactionId, 0);
    locks.releaseTransaction();
    snapshots.close();
  }

  @Override
  public void onCommit(LongConsumer action) {
    commitActions.add(action);
  }

  @Override
  public void onRollback(Runnable action) {
    savepoints.onRollback(action);
  }
}
