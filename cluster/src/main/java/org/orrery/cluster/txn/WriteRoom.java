package org.orrery.cluster.txn;

import org.orrery.base.error.OrreryException;
import org.orrery.cluster.shard.HotMemory;
import org.orrery.data.Batch;
import org.orrery.storage.api.lock.SessionLocks;
import org.orrery.storage.chunk.BatchEntryCodec;
import org.orrery.storage.resource.DiskWatch;

/** Holds a transaction up while the node lacks memory or disk for its rows. One thread. */
final class WriteRoom {
  /** A transaction with more rows is one of those that fill the memory. */
  private static final int SMALL_ROWS_MAX = 256;

  /** Shorter waits are not worth one. */
  private static final long PAUSE_NANOS_MIN = 1_000_000;

  private final ClusterContext context;
  private final SessionLocks session;
  private long rowCount;

  WriteRoom(ClusterContext context, SessionLocks session) {
    this.context = context;
    this.session = session;
  }

  /**
   * To be called before rows are written: waits until there is memory for them, and for a while
   * when there is little disk left.
   *
   * @throws OrreryException {@code 53100} or {@code 53200} when there is none, {@code 57014} when
   *     cancelled
   */
  void await(Batch rows) {
    rowCount += rows.size();
    DiskWatch disk = context.disk();
    long pauseNanos = disk == null ? 0 : disk.requireRoom(rows.size());
    if (pauseNanos >= PAUSE_NANOS_MIN) {
      context.clock().pause(pauseNanos, "canceled while waiting for disk space");
    }
    if (!context.hotMemory().hasRoom()) {
      awaitMemory(BatchEntryCodec.sizeMax(rows));
    }
  }

  /**
   * Waits until there is memory for rows that are about to be applied.
   *
   * @throws OrreryException {@code 53200} when there is none, {@code 57014} when cancelled
   */
  void awaitMemory(long bytes) {
    HotMemory memory = context.hotMemory();
    if (!memory.hasRoom() && (rowCount > SMALL_ROWS_MAX || !memory.letsPass(bytes))) {
      memory.awaitRoom(session::checkCancelled);
    }
  }
}
