package org.orrery.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.shard.ShardCompactor;
import org.orrery.storage.api.MergeScope;
import org.orrery.storage.chunk.seal.MergedSegments;
import org.orrery.storage.resource.DiskWatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges segments of a node's chunks in the background, one merge at a time, and rests after each
 * as long as it took. While the disk is nearly full only what makes room.
 */
final class Compaction implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);

  private static final long TURN_POLL_NANOS = 1_000_000L;

  private final List<ShardCompactor> compactors;
  private final Maintenance maintenance;
  private final @Nullable DiskWatch disk;
  private final Clock clock;
  private final Rounds rounds;
  private final long intervalNanos;
  private final Consumer<OrreryException> fatal;

  /** Held during a merge. */
  private final ReentrantLock round = new ReentrantLock();

  /**
   * A compaction that begins with {@link #start}.
   *
   * @param disk the volume; null when it is not watched
   * @param intervalNanos how often to look for something to merge
   * @param fatal told of errors after which the node must recover
   */
  Compaction(
      List<ShardCompactor> compactors,
      Maintenance maintenance,
      @Nullable DiskWatch disk,
      Clock clock,
      Scheduler scheduler,
      long intervalNanos,
      Consumer<OrreryException> fatal) {
    this.compactors = List.copyOf(compactors);
    this.maintenance = maintenance;
    this.disk = disk;
    this.clock = clock;
    this.rounds = new Rounds(scheduler, "compaction", round, this::run);
    this.intervalNanos = intervalNanos;
    this.fatal = fatal;
  }

  /** Begins, after {@code restNanos} if that is longer than the interval. */
  void start(long restNanos) {
    rounds.schedule(Math.max(restNanos, intervalNanos));
  }

  private void run() {
    long begin = clock.nanos();
    long delayNanos = intervalNanos;
    round.lock();
    try {
      if (!rounds.isClosed()) {
        compactors.forEach(this::compact);
      }
    } catch (OrreryException e) {
      if (!Maintenance.isPassing(e)) {
        rounds.stop();
        fatal.accept(e);
        return;
      }
      LOG.warn("compaction.failed state={}", e.state(), e);
      delayNanos = Math.max(delayNanos, Maintenance.RETRY_NANOS);
    } finally {
      round.unlock();
    }
    rounds.schedule(Math.max(delayNanos, clock.nanos() - begin));
  }

  private boolean hasRoom() {
    return disk == null
        || switch (disk.level()) {
          case PLENTY, LOW -> true;
          case VERY_LOW, FULL -> false;
        };
  }

  @GuardedBy("round")
  private void compact(ShardCompactor compactor) {
    boolean hasRoom = hasRoom();
    if (hasRoom) {
      compactor.buildMissedIndexes(rounds::isClosed);
    }
    ShardCompactor.Merge merge = maintenance.exclusively(() -> compactor.plan(hasRoom));
    MergedSegments merged = merge == null ? null : compactor.merge(merge, rounds::isClosed);
    if (merge != null && merged != null) {
      maintenance.exclusively(
          () -> {
            compactor.publish(merge, merged);
            return null;
          });
    }
  }

  /**
   * Seals a chunk and merges its segments, in the table's order. Waits for the merge at hand.
   *
   * @param shard its shard, from 0
   * @param checkCancel called now and then, also during all waits
   * @return whether there was anything to do
   * @throws OrreryException {@code 53100} when the disk is too full, {@code XX001}
   */
  boolean compactNow(int shard, long chunkId, MergeScope scope, Runnable checkCancel) {
    ShardCompactor compactor = compactors.get(shard);
    while (!round.tryLock()) {
      checkCancel.run();
      clock.pause(TURN_POLL_NANOS, "canceled while waiting for a merge");
    }
    try {
      boolean onlyShrinks = scope == MergeScope.WITH_DELETED;
      if (!onlyShrinks && !hasRoom()) {
        throw OrreryException.of(SqlState.DISK_FULL, "too little disk space to merge segments");
      }
      boolean isAny = maintenance.seal(shard, chunkId, checkCancel);
      // Others may go on deleting rows for ever.
      int left = onlyShrinks ? compactor.segmentCount(chunkId) : Integer.MAX_VALUE;
      for (; left > 0 && mergeNext(compactor, chunkId, scope, checkCancel); left--) {
        isAny = true;
      }
      compactor.requireSound(chunkId);
      return isAny;
    } finally {
      round.unlock();
    }
  }

  /** One merge for a statement; false when none is left, or it was given up. */
  @GuardedBy("round")
  private boolean mergeNext(
      ShardCompactor compactor, long chunkId, MergeScope scope, Runnable checkCancel) {
    ShardCompactor.Merge merge =
        maintenance.exclusively(() -> compactor.planNow(chunkId, scope), checkCancel);
    if (merge == null) {
      return false;
    }
    MergedSegments merged =
        compactor.merge(
            merge,
            () -> {
              checkCancel.run();
              return rounds.isClosed();
            });
    if (merged == null) {
      return false;
    }
    var hasTurn = new AtomicBoolean();
    try {
      maintenance.betweenRounds(
          () -> {
            hasTurn.set(true);
            compactor.publish(merge, merged);
          },
          checkCancel);
    } finally {
      // Once it was offered to the manifest, that may name the file.
      if (!hasTurn.get()) {
        merged.discard();
      }
    }
    return true;
  }

  /** Stops the merge at hand. */
  @Override
  public void close() {
    rounds.close();
  }
}
