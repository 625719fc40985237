package org.orrery.cluster.txn;

import java.util.BitSet;
import org.orrery.cluster.owner.ShardOwners;

/** The shards in which a transaction may hold locks of rows or keys. One thread. */
final class LockedShards {
  /** More locks are released at once, for the memory that they take. */
  private static final int FEW_LOCKS = 1024;

  private final ClusterContext context;
  private final BitSet shards = new BitSet();
  private long rowCount;

  LockedShards(ClusterContext context) {
    this.context = context;
  }

  /** The owners of a shard, who are about to be asked to lock or delete so many rows. */
  ShardOwners add(int shard, int rows) {
    shards.set(shard);
    rowCount += rows;
    return context.shard(shard);
  }

  /** Releases the locks from a sub-transaction on, before anyone learns that they are free. */
  void unlock(long transactionId, int firstSub) {
    for (int shard = shards.nextSetBit(0); shard >= 0; shard = shards.nextSetBit(shard + 1)) {
      context.shard(shard).unlock(transactionId, firstSub, rowCount > FEW_LOCKS);
    }
  }
}
