package org.orrery.cluster.owner;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.cluster.shard.HeldRows;

/**
 * FOR KEY SHARE on keys of one chunk: whatever row has the key stays or gives way to one that has
 * it too. So they outlive updates of other columns. Keys are known by their hashes: two that share
 * one wait for each other in vain, no more. In memory only; for the chunk's owner alone.
 */
final class KeyLocks {

  private record Key(int indexOid, long hash) {}

  private final Map<Key, List<Long>> holders = new HashMap<>();
  private final TakenLocks<Key> taken = new TakenLocks<>();
  private int count;

  boolean isEmpty() {
    return count == 0;
  }

  /** Locks a key. */
  void take(int indexOid, long hash, long transactionId, int sub) {
    var key = new Key(indexOid, hash);
    List<Long> transactions = holders.computeIfAbsent(key, _ -> new ArrayList<>(1));
    if (transactions.contains(transactionId)) {
      return;
    }
    if (count >= RowLocks.ROW_LOCKS_MAX) {
      throw OrreryException.of(SqlState.OUT_OF_MEMORY, "out of shared memory")
          .withHint("A chunk has at most " + RowLocks.ROW_LOCKS_MAX + " locks on rows.");
    }
    transactions.add(transactionId);
    taken.add(transactionId, sub, key);
    count++;
  }

  /** Another transaction that has locked a key; 0 when there is none. */
  long holder(int indexOid, long hash, long transactionId) {
    for (long each : holders.getOrDefault(new Key(indexOid, hash), List.of())) {
      if (each != transactionId) {
        return each;
      }
    }
    return 0;
  }

  /** The keys that a transaction has locked. */
  List<HeldRows.Key> of(long transactionId) {
    return taken.of(transactionId).stream()
        .map(key -> new HeldRows.Key(key.indexOid, key.hash))
        .toList();
  }

  /** Releases what a transaction has locked under sub-transactions from {@code firstSub} on. */
  void release(long transactionId, int firstSub) {
    taken.remove(
        transactionId,
        firstSub,
        key -> {
          List<Long> transactions = Objects.requireNonNull(holders.get(key));
          transactions.remove(Long.valueOf(transactionId));
          count--;
          if (transactions.isEmpty()) {
            holders.remove(key);
          }
        });
  }
}
