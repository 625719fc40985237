package org.orrery.cluster.txn;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.cluster.log.Proposals;
import org.orrery.cluster.owner.HeldByOther;
import org.orrery.cluster.owner.OwnerErrors;
import org.orrery.cluster.owner.OwnerWrite;
import org.orrery.cluster.owner.RowLockRequest;
import org.orrery.cluster.owner.ShardOwners;
import org.orrery.cluster.owner.StagedInsert;
import org.orrery.cluster.owner.Successors;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.data.Batch;
import org.orrery.storage.api.RowClaim;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.RowWait;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Transaction.Isolation;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.chunk.BatchEntryCodec;
import org.orrery.storage.chunk.Chunk;

/**
 * A transaction's upserts, deletions and row locks. Unlike buffered rows they need the answer of a
 * chunk's owner at once, and may wait for other transactions. Thread: the session's.
 */
final class OwnerRequests {

  /** A longer row is staged by itself, in an entry that its writer does not wait for. */
  private static final int SHORT_ROW_BYTES_MAX = 16 << 10;

  /** So many rows of an upsert are looked up to tell whether most of them are stored already. */
  private static final int SAMPLE_ROWS = 4;

  /** Fewer rows, or rows of fewer columns, are encoded in about the time that a sample takes. */
  private static final int SAMPLED_ROWS_MIN = 64;

  private static final int SAMPLED_COLUMNS_MIN = 6;

  private final ClusterContext context;
  private final Isolation isolation;
  private final LongSupplier transactionId;
  private final Savepoints savepoints;
  private final HeldSnapshots snapshots;
  private final BatchRouter router;
  private final StagingWindow window;
  private final HolderWaits waits;
  private final UnseenCommits unseen;
  private final LockedShards lockedShards;

  OwnerRequests(
      ClusterContext context,
      Isolation isolation,
      LongSupplier transactionId,
      Savepoints savepoints,
      HeldSnapshots snapshots,
      BatchRouter router,
      StagingWindow window,
      HolderWaits waits,
      UnseenCommits unseen,
      LockedShards lockedShards) {
    this.context = context;
    this.isolation = isolation;
    this.transactionId = transactionId;
    this.savepoints = savepoints;
    this.snapshots = snapshots;
    this.router = router;
    this.window = window;
    this.waits = waits;
    this.unseen = unseen;
    this.lockedShards = lockedShards;
  }

  /** For each row the id of the row that has its key; negative for staged rows. */
  long[] insert(
      ChunkPlace place,
      TableSchema schema,
      Batch rows,
      List<Integer> arbiters,
      @Nullable RowLock lock) {
    ShardOwners owners =
        lock == null ? context.shard(place.shard()) : lockedShards.add(place.shard(), rows.size());
    var request = new Insertion(owners, place, schema, arbiters, lock);
    long[] ids = request.areLikelyThere(rows) ? request.keysFirst(rows) : request.propose(rows);
    unseen.conflicted(place, ids, request.transaction);
    if (isolation.isRepeatable()) {
      requireVisible(place, ids);
    }
    return ids;
  }

  /** An upsert's rows for one chunk. Those that are stored already need not be encoded. */
  private final class Insertion {
    private final long transaction = transactionId.getAsLong();
    private final ShardOwners owners;
    private final ChunkPlace place;
    private final TableSchema schema;
    private final List<Integer> arbiters;
    private final @Nullable RowLock lock;

    Insertion(
        ShardOwners owners,
        ChunkPlace place,
        TableSchema schema,
        List<Integer> arbiters,
        @Nullable RowLock lock) {
      this.owners = owners;
      this.place = place;
      this.schema = schema;
      this.arbiters = arbiters;
      this.lock = lock;
    }

    /** Whether a sample says that {@link #keysFirst} pays. */
    boolean areLikelyThere(Batch rows) {
      if (rows.size() < SAMPLED_ROWS_MIN || schema.columns().size() < SAMPLED_COLUMNS_MIN) {
        return false;
      }
      int[] sample = new int[SAMPLE_ROWS];
      Arrays.setAll(sample, i -> rows.position(i * (rows.size() - 1) / (SAMPLE_ROWS - 1)));
      int free = ShardOwners.freeCount(conflicts(rows.at(sample, SAMPLE_ROWS), null));
      return free <= (lock == null ? SAMPLE_ROWS / 2 : 0);
    }

    /** Looks up all keys, and proposes only the rows that this does not settle. */
    long[] keysFirst(Batch rows) {
      long[] ids = conflicts(rows, lock);
      int[] free = new int[ShardOwners.freeCount(ids)];
      if (free.length == 0) {
        return ids;
      }
      if (lock != null) {
        return propose(rows);
      }
      for (int i = 0, next = 0; i < ids.length; i++) {
        if (ids[i] == ShardOwners.NO_ROW) {
          free[next++] = rows.position(i);
        }
      }
      long[] later = propose(rows.at(free, free.length));
      for (int i = 0, next = 0; i < ids.length; i++) {
        if (ids[i] == ShardOwners.NO_ROW) {
          ids[i] = later[next++];
        }
      }
      return ids;
    }

    private long[] conflicts(Batch rows, @Nullable RowLock taken) {
      int sub = savepoints.sub();
      return waits.await(
          () -> owners.conflicts(transaction, sub, schema, place, rows, arbiters, taken));
    }

    long[] propose(Batch rows) {
      List<OwnerWrite> writes = encoded(place, schema, false, rows);
      writes.forEach(unseen::staging);
      long[] ids = new long[rows.size()];
      int done = 0;
      for (OwnerWrite write : writes) {
        window.reserve(write.decodedBytes());
        StagedInsert answer =
            waits.await(() -> owners.insert(transaction, savepoints.sub(), write, arbiters, lock));
        window.propose(answer::applied, write.decodedBytes());
        System.arraycopy(answer.conflicts(), 0, ids, done, answer.conflicts().length);
        done += answer.conflicts().length;
      }
      return ids;
    }
  }

  private List<OwnerWrite> encoded(
      ChunkPlace place, TableSchema schema, boolean areSuccessors, Batch rows) {
    List<OwnerWrite> writes = new ArrayList<>(1);
    var buffer = new OwnerBuffer(place, schema, areSuccessors, context.writers());
    try {
      buffer.add(rows, writes::add);
      writes.add(buffer.take());
    } finally {
      buffer.close();
    }
    return writes;
  }

  /** Deletes rows; returns how many the transaction had not deleted before. */
  int delete(
      ChunkPlace place, TableSchema schema, Snapshot snapshot, long[] ids, boolean isReplaced) {
    long transaction = transactionId.getAsLong();
    ShardOwners owners = lockedShards.add(place.shard(), ids.length);
    return waits.await(
        () ->
            owners.delete(transaction, savepoints.sub(), snapshot, schema, place, ids, isReplaced));
  }

  /** Whether {@link #replace} takes a row. */
  static boolean isShort(Batch row) {
    return BatchEntryCodec.sizeMax(row) <= SHORT_ROW_BYTES_MAX;
  }

  /** Deletes a row and stages its successor; false when the transaction had deleted the row. */
  boolean replace(
      ChunkPlace place, TableSchema schema, Snapshot snapshot, long rowId, Batch successor) {
    OwnerWrite write = encoded(place, schema, true, successor).getFirst();
    long transaction = transactionId.getAsLong();
    ShardOwners owners = lockedShards.add(place.shard(), 1);
    return waits.await(() -> owners.replace(transaction, savepoints.sub(), snapshot, rowId, write));
  }

  /** Throws {@code 40001} when a row found is newer than what the transaction may know. */
  private void requireVisible(ChunkPlace place, long[] ids) {
    Chunk chunk = chunk(place.info().chunkId());
    var snapshot = oldest();
    for (long rowId : ids) {
      if (rowId >= 0 && !chunk.isVisible(rowId, snapshot)) {
        throw OwnerErrors.concurrentUpdate();
      }
    }
  }

  private Snapshot oldest() {
    return new Snapshot(
        snapshots.oldest(), transactionId.getAsLong(), Integer.MAX_VALUE, null, true, null);
  }

  /** Locks rows by their ids; for each, whether it was locked. */
  boolean[] lock(
      TableSchema schema,
      Snapshot snapshot,
      long chunkId,
      long[] rowIds,
      RowLock lock,
      RowWait wait) {
    ChunkPlace place = lockedPlace(schema, chunkId);
    var request =
        new RowLockRequest(
            transactionId.getAsLong(),
            savepoints.sub(),
            snapshot,
            rowIds,
            lock,
            wait == RowWait.SKIP_CHANGED && isolation.isRepeatable() ? RowWait.SKIP_LOCKED : wait);
    ShardOwners owners = lockedShards.add(place.shard(), rowIds.length);
    if (wait == RowWait.BLOCK) {
      return waits.await(() -> owners.lock(schema, place, request));
    }
    try {
      return Proposals.await(owners.lock(schema, place, request));
    } catch (OrreryException e) {
      if (e.getCause() instanceof HeldByOther) {
        throw OwnerErrors.rowNotAvailable(schema);
      }
      unseen.await();
      throw e;
    }
  }

  /** Claims rows by their ids. */
  RowClaim[] claim(
      OwnerClaims.Target target, Snapshot snapshot, long[] rowIds, Successors successors) {
    ChunkPlace place = lockedPlace(target.schema(), target.chunkId());
    var request =
        new RowLockRequest(
            transactionId.getAsLong(),
            savepoints.ofStatement(),
            snapshot,
            rowIds,
            target.lock(),
            RowWait.BLOCK);
    ShardOwners owners = lockedShards.add(place.shard(), rowIds.length);
    return waits.await(() -> owners.claim(target.schema(), place, request, successors));
  }

  /** Locks the rows of one chunk that have the wanted keys, and notes which keys are there. */
  void lockKeys(
      TableSchema schema,
      UniqueKey key,
      Batch keys,
      ChunkPlace place,
      List<Integer> wanted,
      boolean[] isThere) {
    long transaction = transactionId.getAsLong();
    ShardOwners owners = lockedShards.add(place.shard(), wanted.size());
    Batch part = keys.at(wanted.stream().mapToInt(keys::position).toArray(), wanted.size());
    long[] ids =
        waits.await(() -> owners.lockKeys(schema, place, key, part, transaction, savepoints.sub()));
    Chunk chunk = chunk(place.info().chunkId());
    var oldest = oldest();
    unseen.lookedUp(chunk, ids, transaction);
    for (int i = 0; i < ids.length; i++) {
      isThere[wanted.get(i)] =
          ids[i] != ShardOwners.NO_ROW
              && (!isolation.isRepeatable() || chunk.isVisible(ids[i], oldest));
    }
  }

  /** Where a chunk is whose rows are to be changed. */
  ChunkPlace lockedPlace(TableSchema schema, long chunkId) {
    boolean isThere = schema.partitioning() == null || router.lock(chunkId);
    ChunkPlace place = isThere ? context.meta().place(chunkId) : null;
    if (place == null) {
      // It was dropped, and its rows with it as if each was deleted.
      throw OwnerErrors.changed();
    }
    return place;
  }

  /** A chunk that the transaction has found rows in; if it is gone, its rows count as deleted. */
  Chunk chunk(long chunkId) {
    ChunkPlace place = context.meta().place(chunkId);
    Chunk chunk = place == null ? null : context.shard(place.shard()).shard().chunk(chunkId);
    if (chunk == null) {
      throw OwnerErrors.changed();
    }
    return chunk;
  }
}
