package org.orrery.cluster.owner;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.cluster.shard.HeldRows;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.row.RowIds;

/**
 * Locks on rows of one chunk that are no intents: locks of SELECT … FOR, and of a write that waits
 * for some of its rows. Kept in memory only. A start takes the locks of prepared transactions anew.
 * Only the chunk's owner uses this class.
 *
 * <p>Rows whose ids differ only in the last six bits are a group. Equal locks of a group are one
 * grant with a bit for each row, so a statement that locks a whole table takes a few bytes a row.
 */
final class RowLocks {

  /** Grants of a chunk. */
  private static final int ROW_LOCKS_MAX = 4_000_000;

  /** How often the heap is looked at. */
  private static final int LOCKS_A_LOOK = 1024;

  /** What a grant costs, roughly. */
  private static final long LOCK_BYTES = 256;

  /** A transaction's equal locks of some rows of a group. */
  private static final class Grant {
    final long transactionId;
    final int sub;
    final RowLock lock;
    long rows;

    Grant(long transactionId, int sub, RowLock lock, long rows) {
      this.transactionId = transactionId;
      this.sub = sub;
      this.lock = lock;
      this.rows = rows;
    }

    boolean has(long rowId) {
      return (rows & bit(rowId)) != 0;
    }

    void forEachRow(long group, LongConsumer action) {
      for (long left = rows; left != 0; left &= left - 1) {
        action.accept(group | Long.numberOfTrailingZeros(left));
      }
    }
  }

  private final Chunk chunk;
  private Map<Long, List<Grant>> byGroup = new HashMap<>();
  private final TakenLocks taken = new TakenLocks();
  private Object naming;
  private int count;

  /** How many grants {@link #taken} still lists though they were dropped. */
  private int droppedCount;

  RowLocks(Chunk chunk) {
    this.chunk = chunk;
    this.naming = chunk.naming();
  }

  /** The first id of a row's group. */
  private static long group(long rowId) {
    return rowId & -Long.SIZE;
  }

  private static long bit(long rowId) {
    return 1L << (rowId - group(rowId));
  }

  private List<Grant> grants(long rowId) {
    return byGroup.getOrDefault(group(rowId), List.of());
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
    ChunkVersion version = chunk.version();
    List<Long> moved =
        byGroup.keySet().stream()
            .filter(group -> version.mayHaveMoved(group, group + Long.SIZE - 1))
            .toList();
    moved.forEach(group -> relist(group, version));
    compactTaken();
  }

  /** Lists the locks of a group anew, under the ids that their rows have now. */
  private void relist(Long group, ChunkVersion version) {
    List<Grant> grants = Objects.requireNonNull(byGroup.remove(group));
    count -= grants.size();
    droppedCount += grants.size();
    for (Grant each : grants) {
      each.forEachRow(
          group,
          row -> {
            long id = version.translate(row);
            // Else it is deleted, and nobody can see it any more.
            if (id >= 0 && !join(id, each.transactionId, each.sub, each.lock)) {
              add(id, each.transactionId, each.sub, each.lock);
            }
          });
    }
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
    for (Grant each : grants(rowId)) {
      if (each.has(rowId)
          && each.transactionId != transactionId
          && each.lock.conflictsWith(wanted)) {
        return each.transactionId;
      }
    }
    return 0;
  }

  /** Whether a transaction has any lock of a row. */
  boolean has(long rowId, long transactionId) {
    follow();
    for (Grant each : grants(rowId)) {
      if (each.has(rowId) && each.transactionId == transactionId) {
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
    for (Grant each : grants(rowId)) {
      if (each.has(rowId)
          && each.transactionId == transactionId
          && each.lock.compareTo(lock) >= 0) {
        return;
      }
    }
    if (join(rowId, transactionId, sub, lock)) {
      return;
    }
    if (count >= ROW_LOCKS_MAX) {
      throw OrreryException.of(SqlState.OUT_OF_MEMORY, "out of shared memory")
          .withHint("A chunk has at most " + ROW_LOCKS_MAX + " locks on rows.");
    }
    if (count % LOCKS_A_LOOK == 0) {
      HeapGuard.require(LOCKS_A_LOOK * LOCK_BYTES);
    }
    add(rowId, transactionId, sub, lock);
  }

  /** Adds a row to a grant of its group; false when there is none for such a lock. */
  private boolean join(long rowId, long transactionId, int sub, RowLock lock) {
    for (Grant each : grants(rowId)) {
      if (each.transactionId == transactionId && each.sub == sub && each.lock == lock) {
        each.rows |= bit(rowId);
        return true;
      }
    }
    return false;
  }

  private void add(long rowId, long transactionId, int sub, RowLock lock) {
    Long group = group(rowId);
    byGroup
        .computeIfAbsent(group, _ -> new ArrayList<>(1))
        .add(new Grant(transactionId, sub, lock, bit(rowId)));
    taken.add(transactionId, sub, group);
    count++;
  }

  /**
   * Drops the locks that a deletion makes needless: those that are no stronger, and that the same
   * rollback would release. Else a statement that locks each row first would need memory for all.
   */
  void dropCovered(long[] deleted, long transactionId, int sub, RowLock strength) {
    follow();
    int before = count;
    for (long rowId : deleted) {
      for (Grant each : grants(rowId)) {
        if (each.transactionId == transactionId
            && each.sub == sub
            && each.lock.compareTo(strength) <= 0) {
          each.rows &= ~bit(rowId);
        }
      }
      remove(group(rowId), each -> each.rows == 0);
    }
    droppedCount += before - count;
    compactTaken();
  }

  private void compactTaken() {
    if (droppedCount > count) {
      taken.clear();
      droppedCount = 0;
      byGroup.forEach(
          (group, grants) ->
              grants.forEach(each -> taken.add(each.transactionId, each.sub, group)));
    }
  }

  /** The rows that a transaction has locked. */
  List<HeldRows.Row> of(long transactionId) {
    follow();
    List<HeldRows.Row> rows = new ArrayList<>();
    for (long group : taken.of(transactionId)) {
      HeapGuard.require(Long.SIZE * LOCK_BYTES);
      for (Grant each : grants(group)) {
        if (each.transactionId == transactionId) {
          each.forEachRow(group, id -> rows.add(new HeldRows.Row(id, each.lock)));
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
    Predicate<Grant> isReleased =
        each -> each.transactionId == transactionId && each.sub >= firstSub;
    taken.remove(transactionId, firstSub, group -> remove(group, isReleased));
    if (count == 0) {
      clear();
    }
  }

  private void clear() {
    taken.clear();
    byGroup = new HashMap<>();
    count = 0;
    droppedCount = 0;
  }

  private void remove(Long group, Predicate<Grant> isRemoved) {
    List<Grant> grants = byGroup.get(group);
    // A lock that was strengthened comes twice, and a dropped one is still listed.
    if (grants != null) {
      int before = grants.size();
      grants.removeIf(isRemoved);
      count -= before - grants.size();
      if (grants.isEmpty()) {
        byGroup.remove(group);
      }
    }
  }
}
