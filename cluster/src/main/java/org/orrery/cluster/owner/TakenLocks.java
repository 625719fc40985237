package org.orrery.cluster.owner;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The rows that each transaction has locked, by sub-transaction, so that a rollback to a savepoint
 * costs only by the locks that it releases. One thread.
 */
final class TakenLocks {

  private final Map<Long, SortedMap<Integer, List<Long>>> byTransaction = new HashMap<>();

  void add(long transactionId, int sub, Long locked) {
    byTransaction
        .computeIfAbsent(transactionId, _ -> new TreeMap<>())
        .computeIfAbsent(sub, _ -> new ArrayList<>(1))
        .add(locked);
  }

  /** Whether a transaction has locks, and no other has any. */
  boolean areAllOf(long transactionId) {
    return byTransaction.size() == 1 && byTransaction.containsKey(transactionId);
  }

  /** What a transaction has locked, each once. */
  List<Long> of(long transactionId) {
    SortedMap<Integer, List<Long>> bySub = byTransaction.get(transactionId);
    return bySub == null
        ? List.of()
        : bySub.values().stream().flatMap(List::stream).distinct().toList();
  }

  /** Shows and forgets what sub-transactions from {@code firstSub} on have locked. */
  void remove(long transactionId, int firstSub, Consumer<Long> removed) {
    SortedMap<Integer, List<Long>> bySub = byTransaction.get(transactionId);
    if (bySub == null) {
      return;
    }
    SortedMap<Integer, List<Long>> later = bySub.tailMap(firstSub);
    later.values().forEach(locked -> locked.forEach(removed));
    later.clear();
    if (bySub.isEmpty()) {
      byTransaction.remove(transactionId);
    }
  }

  void clear() {
    byTransaction.clear();
  }
}
