package org.orrery.cluster.txn;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.seam.Clock;
import org.orrery.cluster.log.ReplicatedLog;
import org.orrery.cluster.meta.MetaShard;
import org.orrery.cluster.owner.ShardOwners;
import org.orrery.cluster.serial.SerialConflicts;
import org.orrery.cluster.shard.HotMemory;
import org.orrery.cluster.tso.TimestampOracle;
import org.orrery.cluster.tso.TransactionNumbers;
import org.orrery.storage.resource.DiskWatch;

/**
 * The parts of the node that transactions need.
 *
 * @param shards the data shards' owners, shard 1 first
 * @param numbers what users know transactions by
 * @param writers encoders
 * @param locks the locks, and which sessions wait for them
 * @param conflicts whether serializable transactions may commit
 * @param preparedRests what prepared transactions hold
 * @param chunkViews how open transactions see chunks
 * @param hotMemory holds writers up while too much is hot
 * @param writeMemory what transactions hold before it is hot
 * @param bulk lets large statements skip the log
 * @param disk slows writes down and refuses them when the volume is full; null for no such check
 */
public record ClusterContext(
    ReplicatedLog log,
    MetaShard meta,
    List<ShardOwners> shards,
    TimestampOracle oracle,
    TransactionNumbers numbers,
    Clock clock,
    WriterPool writers,
    LockTable locks,
    SerialConflicts conflicts,
    PreparedRests preparedRests,
    ChunkViews chunkViews,
    HotMemory hotMemory,
    WriteMemory writeMemory,
    BulkContext bulk,
    @Nullable DiskWatch disk) {

  public ClusterContext {
    shards = List.copyOf(shards);
  }

  /** The owners of a shard, by its number. */
  public ShardOwners shard(int number) {
    Invariant.check(number >= 1 && number <= shards.size(), "number of a shard");
    return shards.get(number - 1);
  }
}
