package org.orrery.cluster.txn;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;
import org.orrery.cluster.log.ReplicatedLog;
import org.orrery.cluster.meta.MetaShard;
import org.orrery.cluster.owner.ShardOwners;
import org.orrery.cluster.serial.SerialConflicts;
import org.orrery.cluster.shard.HotMemory;
import org.orrery.cluster.tso.TimestampOracle;
import org.orrery.cluster.tso.TransactionNumbers;
import org.orrery.storage.api.lock.SessionLocks;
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

  /** Shorter waits are not worth one. */
  private static final long PAUSE_NANOS_MIN = 1_000_000;

  public ClusterContext {
    shards = List.copyOf(shards);
  }

  /** The owners of a shard, by its number. */
  public ShardOwners shard(int number) {
    Invariant.check(number >= 1 && number <= shards.size(), "number of a shard");
    return shards.get(number - 1);
  }

  /**
   * To be called before rows are written: waits until there is memory for them, and for a while
   * when there is little disk left.
   *
   * @throws OrreryException {@code 53100} or {@code 53200} when there is none, {@code 57014} when
   *     cancelled
   */
  void awaitRoom(int rows, SessionLocks session) {
    DiskWatch watch = disk;
    long pauseNanos = watch == null ? 0 : watch.requireRoom(rows);
    if (pauseNanos >= PAUSE_NANOS_MIN) {
      clock.pause(pauseNanos, "canceled while waiting for disk space");
    }
    awaitMemory(session);
  }

  /**
   * Waits until there is memory for rows that are about to be applied.
   *
   * @throws OrreryException {@code 53200} when there is none, {@code 57014} when cancelled
   */
  void awaitMemory(SessionLocks session) {
    hotMemory.awaitRoom(session::checkCancelled);
  }
}
