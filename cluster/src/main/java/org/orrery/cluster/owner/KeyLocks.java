package org.orrery.cluster.owner;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.orrery.cluster.shard.HeldRows;

/**
 * FOR KEY SHARE on keys of one chunk: whatever row has the key stays or gives way to one that has
 * it too. So they outlive updates of other columns. Keys are known by their hashes: two that share
 * one wait for each other in vain, no more. In memory only; for the chunk's owner alone.
 */
final class KeyLocks {

  private record Holder(long transactionId, int indexOid) {}

  private final Map<Holder, KeyStack> held = new LinkedHashMap<>();

  boolean isEmpty() {
    return held.isEmpty();
  }

  /**
   * Locks a key.
   *
   * @throws org.orrery.base.error.OrreryException {@code 53200}
   */
  void take(int indexOid, long hash, long transactionId, int sub) {
    held.computeIfAbsent(new Holder(transactionId, indexOid), _ -> new KeyStack()).add(hash, sub);
  }

  /** Another transaction that has locked a key; 0 when there is none. */
  long holder(int indexOid, long hash, long transactionId) {
    for (Map.Entry<Holder, KeyStack> each : held.entrySet()) {
      Holder holder = each.getKey();
      if (holder.transactionId != transactionId
          && holder.indexOid == indexOid
          && each.getValue().contains(hash)) {
        return holder.transactionId;
      }
    }
    return 0;
  }

  /** The keys that a transaction has locked. */
  List<HeldRows.Key> of(long transactionId) {
    List<HeldRows.Key> keys = new ArrayList<>();
    held.forEach(
        (holder, stack) -> {
          if (holder.transactionId == transactionId) {
            stack.hashes().forEach(hash -> keys.add(new HeldRows.Key(holder.indexOid, hash)));
          }
        });
    return keys;
  }

  /** Releases what a transaction has locked under sub-transactions from {@code firstSub} on. */
  void release(long transactionId, int firstSub) {
    for (var all = held.entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<Holder, KeyStack> each = all.next();
      if (each.getKey().transactionId != transactionId) {
        continue;
      }
      if (firstSub > 0) {
        each.getValue().removeFrom(firstSub);
      }
      if (firstSub == 0 || each.getValue().isEmpty()) {
        all.remove();
      }
    }
  }
}
