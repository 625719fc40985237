package org.orrery.cluster.owner;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.cluster.shard.HeldRows;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.container.DeleteConflict;
import org.orrery.storage.chunk.key.KeyEncoder;
import org.orrery.storage.chunk.row.RowIds;

/**
 * Decides which rows of one chunk a transaction may delete or lock, for the chunk's owner alone.
 */
final class RowGuard {

  /** Instead of a row id. */
  private static final long GONE = -1;

  /** Instead of a sub-transaction: rows with the same keys have replaced all deleted rows. */
  private static final int KEYS_KEPT = Integer.MAX_VALUE;

  private record InFlight(CompletableFuture<?> applied, long transactionId, long[] rowIds) {}

  private final Chunk chunk;
  private final RowLocks locks;
  private final KeyLocks keyLocks = new KeyLocks();

  /**
   * Transactions that have deleted rows, each with the first sub-transaction that has not replaced
   * them, or {@link #KEYS_KEPT}.
   */
  private final Map<Long, Integer> deleters = new HashMap<>();

  private final Deque<InFlight> inFlight = new ArrayDeque<>();

  RowGuard(Chunk chunk) {
    this.chunk = chunk;
    this.locks = new RowLocks(chunk);
  }

  /**
   * The present ids of the rows that the transaction has not deleted itself. When one is held by
   * another transaction, those before it are locked, so that they stay as they are meanwhile.
   *
   * @param isReplaced whether rows with the same keys of columns take their places
   * @throws OrreryException {@code 40001} caused by {@link HeldByOther} or {@link
   *     org.orrery.storage.api.ConcurrentChange}
   */
  long[] checkDelete(Snapshot snapshot, int sub, long[] rowIds, boolean isReplaced) {
    RowLock strength = strength(isReplaced);
    deleters.merge(
        snapshot.transactionId(), strength == RowLock.UPDATE ? sub : KEYS_KEPT, Math::min);
    Map<Long, Long> proposed = proposed();
    long[] allowed = new long[rowIds.length];
    int count = 0;
    for (long rowId : rowIds) {
      try {
        // FOR KEY SHARE is on the row itself if it is older than the identity, and would be lost.
        long name = free(rowId, snapshot, RowLock.UPDATE, proposed, true);
        if (name != GONE) {
          allowed[count++] = name;
        }
      } catch (OrreryException e) {
        take(allowed, count, snapshot, sub, strength);
        throw e;
      }
    }
    if (strength == RowLock.UPDATE) {
      checkKeys(allowed, count, snapshot, sub);
    }
    return distinct(Arrays.copyOf(allowed, count));
  }

  /** The lock that a deletion amounts to. Locks of rows without an identity cannot follow them. */
  private RowLock strength(boolean isReplaced) {
    return isReplaced && chunk.schema().identity() != null ? RowLock.NO_KEY_UPDATE : RowLock.UPDATE;
  }

  /** Lets proposed deletions stand in for their transaction's locks of the same rows. */
  void dropCoveredLocks(long[] deleted, long transactionId, int sub, boolean isReplaced) {
    if (!locks.isEmpty()) {
      locks.dropCovered(deleted, transactionId, sub, strength(isReplaced));
    }
  }

  private static long[] distinct(long[] ids) {
    for (int i = 1; i < ids.length; i++) {
      if (ids[i - 1] >= ids[i]) {
        return Arrays.stream(ids).distinct().toArray();
      }
    }
    return ids;
  }

  /**
   * Locks rows.
   *
   * @return which rows are locked
   * @throws OrreryException as {@link #checkDelete}; rows before the one in question are locked
   */
  boolean[] lock(RowLockRequest request) {
    Map<Long, Long> proposed = proposed();
    long[] rowIds = request.rowIds();
    Snapshot snapshot = request.ownSnapshot();
    boolean[] locked = new boolean[rowIds.length];
    for (int i = 0; i < rowIds.length; i++) {
      try {
        long name = free(rowIds[i], snapshot, request.lock(), proposed, !request.skipsHeld());
        if (name != GONE) {
          take(name, request);
          locked[i] = true;
        }
      } catch (OrreryException e) {
        if (!request.skips(e)) {
          throw e;
        }
      }
    }
    return locked;
  }

  /**
   * For each row the commit that has deleted it; 0 for none.
   *
   * @throws OrreryException {@code 40001} when that is not known
   */
  long[] deletingCommits(long[] rowIds, Snapshot snapshot) {
    long[] commits = new long[rowIds.length];
    for (int i = 0; i < rowIds.length; i++) {
      DeleteConflict conflict = chunk.version().checkDelete(rowIds[i], snapshot);
      while (conflict instanceof DeleteConflict.Moved(long now)) {
        conflict = chunk.version().checkDelete(now, snapshot);
      }
      if (conflict instanceof DeleteConflict.Deleted(long csn)) {
        if (csn == Long.MIN_VALUE) {
          throw OwnerErrors.changed(csn);
        }
        commits[i] = csn;
      }
    }
    return commits;
  }

  private void take(long[] ids, int count, Snapshot snapshot, int sub, RowLock lock) {
    for (int i = 0; i < count; i++) {
      locks.take(ids[i], snapshot.transactionId(), sub, lock);
    }
  }

  private void take(long name, RowLockRequest request) {
    long[] one = {name};
    if (request.lock() == RowLock.UPDATE) {
      checkKeys(one, 1, request.ownSnapshot(), request.sub());
    }
    UniqueKey key = request.lock() == RowLock.KEY_SHARE ? chunk.schema().identity() : null;
    if (key == null) {
      locks.take(name, request.transactionId(), request.sub(), request.lock());
    } else {
      long hash = hashes(key, one, 0, 1, request.transactionId())[0];
      keyLocks.take(key.indexOid(), hash, request.transactionId(), request.sub());
    }
  }

  /**
   * Locks rows that were just found among the current rows, in any mode but FOR KEY SHARE.
   *
   * @param ids row ids; negative ids and the transaction's own staged rows are passed over
   * @throws OrreryException {@code 40001} caused by {@link HeldByOther}; rows before the one in
   *     question are locked
   */
  void lockFound(long[] ids, long transactionId, int sub, RowLock lock) {
    Map<Long, Long> proposed = proposed();
    var newest = new Snapshot(Long.MAX_VALUE, transactionId);
    for (long name : ids) {
      if (name >= 0 && !RowIds.isStaged(name)) {
        long[] present = {free(name, newest, lock, proposed, true)};
        if (lock == RowLock.UPDATE) {
          checkKeys(present, 1, newest, sub);
        }
        locks.take(present[0], transactionId, sub, lock);
      }
    }
  }

  /**
   * Checks that rows just found among the current rows may be locked FOR KEY SHARE, which protects
   * their keys.
   *
   * @param ids row ids; negative ids and the transaction's own staged rows are passed over
   * @throws OrreryException {@code 40001} caused by {@link HeldByOther}
   */
  void checkShared(long[] ids, long transactionId) {
    Map<Long, Long> proposed = proposed();
    var newest = new Snapshot(Long.MAX_VALUE, transactionId);
    for (long name : ids) {
      if (name >= 0 && !RowIds.isStaged(name)) {
        long _ = free(name, newest, RowLock.KEY_SHARE, proposed, true);
      }
    }
  }

  /** The locks on keys. */
  KeyLocks keyLocks() {
    return keyLocks;
  }

  /** Refuses what takes keys of rows away while others count on them; locks those before. */
  private void checkKeys(long[] ids, int count, Snapshot snapshot, int sub) {
    if (keyLocks.isEmpty()) {
      return;
    }
    long transactionId = snapshot.transactionId();
    for (UniqueKey key : chunk.schema().uniqueKeys()) {
      for (int from = 0; from < count; from += Batch.ROWS_MAX) {
        int to = Math.min(count, from + Batch.ROWS_MAX);
        long[] hashes = hashes(key, ids, from, to, transactionId);
        for (int i = from; i < to; i++) {
          long holder = keyLocks.holder(key.indexOid(), hashes[i - from], transactionId);
          if (holder != 0) {
            take(ids, i, snapshot, sub, RowLock.UPDATE);
            // Others may replace the row meanwhile, so they must not queue behind this writer.
            throw OwnerErrors.held(holder, new LockTag.Row(chunk.info().chunkId(), ids[i]));
          }
        }
      }
    }
  }

  /** Hashes of a key of some rows, 0 for one with NULL. */
  private long[] hashes(UniqueKey key, long[] ids, int from, int to, long transactionId) {
    TableSchema schema = chunk.schema();
    List<ColumnSchema> columns = schema.columnsOf(key);
    int count = to - from;
    Batch rows = chunk.read(columns, transactionId, Arrays.copyOfRange(ids, from, to), count);
    var placed = new Vector[schema.columns().size()];
    for (int i = 0; i < columns.size(); i++) {
      placed[schema.indexOf(columns.get(i).columnId())] = rows.column(i);
    }
    var encoder = new KeyEncoder(schema, key);
    var all = new Batch(placed, count);
    long[] hashes = new long[count];
    for (int i = 0; i < count; i++) {
      hashes[i] = encoder.encode(all, i) ? encoder.hash64() : 0;
    }
    return hashes;
  }

  /** Rows that are being deleted and the transactions that do it. */
  private Map<Long, Long> proposed() {
    while (!inFlight.isEmpty() && inFlight.getFirst().applied.isDone()) {
      inFlight.removeFirst();
    }
    if (inFlight.isEmpty()) {
      return Map.of();
    }
    Map<Long, Long> proposed = new HashMap<>();
    for (InFlight each : inFlight) {
      for (long rowId : each.rowIds) {
        // The id of a staged row means another row to each transaction.
        if (!RowIds.isStaged(rowId)) {
          proposed.put(chunk.version().translate(rowId), each.transactionId);
        }
      }
    }
    return proposed;
  }

  /**
   * The present id of a row that no other transaction holds; {@link #GONE} when this transaction
   * has deleted it.
   *
   * @param mayWait whether the transaction would wait for a holder
   */
  private long free(
      long rowId, Snapshot snapshot, RowLock wanted, Map<Long, Long> proposed, boolean mayWait) {
    long name = rowId;
    DeleteConflict conflict = chunk.version().checkDelete(name, snapshot);
    while (conflict instanceof DeleteConflict.Moved(long now)) {
      name = now;
      conflict = chunk.version().checkDelete(name, snapshot);
    }
    long holder = 0;
    switch (conflict) {
      case DeleteConflict.None _ -> {}
      case DeleteConflict.DeletedBySelf _ -> {
        return GONE;
      }
      case DeleteConflict.Held(long deleting) -> holder = isShared(deleting, wanted) ? 0 : deleting;
      case DeleteConflict.Deleted(long csn) -> throw OwnerErrors.changed(csn);
      case DeleteConflict.Moved _ -> throw OwnerErrors.changed();
    }
    long own = snapshot.transactionId();
    if (holder == 0) {
      holder = locks.holder(name, own, wanted);
    }
    Long deleting = holder != 0 || proposed.isEmpty() ? null : proposed.get(name);
    if (deleting != null && deleting != own && !isShared(deleting, wanted)) {
      holder = deleting;
    }
    if (holder != 0) {
      throw OwnerErrors.held(holder, mayWait ? queue(name, own) : null);
    }
    return name;
  }

  /** Whether a row that a transaction is replacing may be locked: its keys stay. */
  private boolean isShared(long holder, RowLock wanted) {
    return wanted == RowLock.KEY_SHARE && chunk.schema().identity() != null && onlyReplaces(holder);
  }

  private boolean onlyReplaces(long transactionId) {
    return deleters.getOrDefault(transactionId, 0) == KEYS_KEPT;
  }

  /**
   * Where a transaction waits for a row. All versions of a row with an identity have one queue, or
   * each commit would wake all waiters to queue anew. Null for a transaction that strengthens its
   * own lock, since the head of the queue may be waiting for it.
   */
  private LockTag.@Nullable Row queue(long rowId, long transactionId) {
    if (locks.has(rowId, transactionId)) {
      return null;
    }
    UniqueKey key = chunk.schema().identity();
    long name = key == null ? rowId : hashes(key, new long[] {rowId}, 0, 1, transactionId)[0];
    return new LockTag.Row(chunk.info().chunkId(), name);
  }

  /** What a transaction holds beside the rows that it writes; null for nothing. */
  @Nullable HeldRows held(long transactionId) {
    List<HeldRows.Row> rows = locks.of(transactionId);
    List<HeldRows.Key> keys = keyLocks.of(transactionId);
    return !deleters.containsKey(transactionId) && rows.isEmpty() && keys.isEmpty()
        ? null
        : new HeldRows(chunk.info().chunkId(), onlyReplaces(transactionId), rows, keys);
  }

  /** Holds what a transaction held before the node's restart. */
  void hold(long transactionId, HeldRows held) {
    if (held.replacesOnly()) {
      deleters.put(transactionId, KEYS_KEPT);
    }
    held.rows().forEach(row -> locks.take(row.name(), transactionId, 0, row.lock()));
    held.keys().forEach(key -> keyLocks.take(key.indexOid(), key.hash(), transactionId, 0));
  }

  /** Whether there is anything for {@link #release}. */
  boolean hasLocks() {
    return !locks.isEmpty() || !keyLocks.isEmpty() || !deleters.isEmpty();
  }

  /** Whether nobody holds anything in the chunk. */
  boolean isIdle() {
    return !hasLocks() && inFlight.stream().allMatch(each -> each.applied.isDone());
  }

  /** The deletion is on its way. */
  void proposedDelete(CompletableFuture<?> applied, long transactionId, long[] rowIds) {
    if (!applied.isDone()) {
      inFlight.addLast(new InFlight(applied, transactionId, rowIds));
    }
  }

  /** Releases locks of a transaction that were taken from a sub-transaction on. */
  void release(long transactionId, int firstSub) {
    if (!locks.isEmpty()) {
      locks.release(transactionId, firstSub);
    }
    if (!keyLocks.isEmpty()) {
      keyLocks.release(transactionId, firstSub);
    }
    if (firstSub == 0) {
      deleters.remove(transactionId);
    } else {
      deleters.computeIfPresent(transactionId, (_, sub) -> sub >= firstSub ? KEYS_KEPT : sub);
    }
  }
}
