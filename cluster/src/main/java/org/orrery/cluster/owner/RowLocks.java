package org.orrery.cluster.owner;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.cluster.shard.HeldRows;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.row.RowIds;

/**
 * Locks on rows of one chunk that are no intents: locks of SELECT … FOR, and of a write that waits
 * for some of its rows. Kept in memory only. A start takes the locks of prepared transactions anew.
 * Only the chunk's owner uses this class.
 */
final class RowLocks {

  /** Locks on rows of a chunk. */
  private static final int ROW_LOCKS_MAX = 4_000_000;

  /** How often the heap is looked at. */
  private static final int LOCKS_A_LOOK = 1024;

  /** What a lock costs, roughly. */
  private static final long LOCK_BYTES = 256;

  /** A transaction's lock of a row. */
  private record Grant(long transactionId, int sub, RowLock lock) {}

  private final Chunk chunk;
  private Map<Long, List<Grant>> byRow = new HashMap<>();
  private final TakenLocks taken = new TakenLocks();
  private Object naming;
  private int count;

  /** How many locks {@link #taken} still lists though they were dropped. */
  private int droppedCount;

  RowLocks(Chunk chunk) {
    this.chunk = chunk;
    this.naming = chunk.naming();
  }

  /** Follows rows that have other ids now. */
  @SuppressWarnings("ReferenceEquality") // the same object stands for the same names
  private void follow() {
    Object now = chunk.naming();
    if (naming == now || count == 0) {
      naming = now;
      return;
    }
    naming = now;
    relist(chunk.version()::translate);
  }

  /** Lists all locks anew, under the ids that their rows are given. */
  private void relist(LongUnaryOperator ids) {
    Map<Long, List<Grant>> renamed = new HashMap<>();
    taken.clear();
    droppedCount = 0;
    byRow.forEach(
        (row, grants) -> {
          long id = ids.applyAsLong(row);
          if (id < 0) {
            // Deleted, and nobody can see it any more.
            count -= grants.size();
            return;
          }
          renamed.put(id, grants);
          grants.forEach(each -> taken.add(each.transactionId, each.sub, id));
        });
    byRow = renamed;
  }

  boolean isEmpty() {
    return count == 0;
  }

  /** Another transaction whose lock of a row conflicts; 0 when there is none. */
  long holder(long rowId, long transactionId, RowLock wanted) {
    if (count == 0) {
      return 0;
    }
    follow();
    for (Grant each : byRow.getOrDefault(rowId, List.of())) {
      if (each.transactionId != transactionId && each.lock.conflictsWith(wanted)) {
        return each.transactionId;
      }
    }
    return 0;
  }

  /** Whether a transaction has any lock of a row. */
  boolean has(long rowId, long transactionId) {
    follow();
    for (Grant each : byRow.getOrDefault(rowId, List.of())) {
      if (each.transactionId == transactionId) {
        return true;
      }
    }
    return false;
  }

  /**
   * Locks a row whose holders do not conflict. A staged row gets no lock: nobody else can reach it,
   * and other transactions' staged rows have the same ids.
   */
  void take(long rowId, long transactionId, int sub, RowLock lock) {
    if (RowIds.isStaged(rowId)) {
      return;
    }
    follow();
    List<Grant> grants = byRow.computeIfAbsent(rowId, _ -> new ArrayList<>(1));
    for (Grant each : grants) {
      if (each.transactionId == transactionId && each.lock.compareTo(lock) >= 0) {
        return;
      }
    }
    if (count >= ROW_LOCKS_MAX) {
      throw OrreryException.of(SqlState.OUT_OF_MEMORY, "out of shared memory")
          .withHint("A chunk has at most " + ROW_LOCKS_MAX + " locks on rows.");
    }
    if (count % LOCKS_A_LOOK == 0) {
      HeapGuard.require(LOCKS_A_LOOK * LOCK_BYTES);
    }
    grants.add(new Grant(transactionId, sub, lock));
    taken.add(transactionId, sub, rowId);
    count++;
  }

  /**
   * Drops the locks that a deletion makes needless: those that are no stronger, and that the same
   * rollback would release. Else a statement that locks each row first would need memory for all.
   */
  void dropCovered(long[] deleted, long transactionId, int sub, RowLock strength) {
    follow();
    Predicate<Grant> isCovered =
        each ->
            each.transactionId == transactionId
                && each.sub == sub
                && each.lock.compareTo(strength) <= 0;
    int before = count;
    for (long rowId : deleted) {
      remove(rowId, isCovered);
    }
    droppedCount += before - count;
    if (droppedCount > count) {
      relist(LongUnaryOperator.identity());
    }
  }

  /** The rows that a transaction has locked. */
  List<HeldRows.Row> of(long transactionId) {
    follow();
    List<HeldRows.Row> rows = new ArrayList<>();
    for (long id : taken.of(transactionId)) {
      for (Grant each : byRow.getOrDefault(id, List.of())) {
        if (each.transactionId == transactionId) {
          rows.add(new HeldRows.Row(id, each.lock));
        }
      }
    }
    return rows;
  }

  /** Releases what a transaction has locked under sub-transactions from {@code firstSub} on. */
  void release(long transactionId, int firstSub) {
    // Most often no other transaction holds row locks, so all can go.
    if (firstSub == 0 && taken.areAllOf(transactionId)) {
      clear();
      return;
    }
    follow();
    Predicate<Grant> isReleased =
        each -> each.transactionId == transactionId && each.sub >= firstSub;
    taken.remove(transactionId, firstSub, row -> remove(row, isReleased));
    if (count == 0) {
      clear();
    }
  }

  private void clear() {
    taken.clear();
    byRow = new HashMap<>();
    count = 0;
    droppedCount = 0;
  }

  private void remove(Long row, Predicate<Grant> isRemoved) {
    List<Grant> grants = byRow.get(row);
    // A lock that was strengthened comes twice, and a dropped one is still listed.
    if (grants != null) {
      int before = grants.size();
      grants.removeIf(isRemoved);
      count -= before - grants.size();
      if (grants.isEmpty()) {
        byRow.remove(row);
      }
    }
  }
}
