package org.orrery.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.actor.StackRoom;
import org.orrery.base.actor.Waits;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.log.GroupId;
import org.orrery.cluster.log.LogUsage;
import org.orrery.cluster.log.Proposals;
import org.orrery.cluster.log.ReplicatedLog;
import org.orrery.cluster.meta.MetaShard;
import org.orrery.cluster.shard.HotMemory;
import org.orrery.cluster.shard.ShardSealer;
import org.orrery.cluster.tso.TimestampOracle;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.resource.DiskWatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's housekeeper, one round after the other: syncs the log, moves the horizon, seals what is
 * large, old or keeps the log from being recycled, snapshots the meta group, purges, removes files
 * that nobody needs. A full disk or heap is tried again in the next round, other errors end the
 * node.
 */
final class Maintenance implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Maintenance.class);

  private static final long RELEASE_NANOS = 3_000_000_000L;
  private static final long TURN_POLL_NANOS = 1_000_000L;
  private static final long CANCEL_POLL_NANOS = 50_000_000L;

  /** For so long after writers have waited for memory, rounds come so many times as often. */
  private static final long HURRY_NANOS = 1_000_000_000L;

  private static final int HURRY_FACTOR = 10;

  /** What was refused for want of disk or heap is not tried again sooner. */
  static final long RETRY_NANOS = 1_000_000_000L;

  private final FileStore files;
  private final ReplicatedLog log;
  private final MetaShard meta;
  private final List<ShardSealer> sealers;
  private final TimestampOracle oracle;
  private final @Nullable DiskWatch disk;
  private final HotMemory memory;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Rounds rounds;
  private final long intervalNanos;
  private final Consumer<OrreryException> fatal;

  /** Held during a round. */
  private final ReentrantLock round = new ReentrantLock();

  /** Why nothing may be written any more; null while all is well. */
  @GuardedBy("round")
  private @Nullable OrreryException failure;

  @GuardedBy("round")
  private long nextReleaseNanos;

  @GuardedBy("round")
  private long hurryUntilNanos;

  @GuardedBy("round")
  private Watermarks written = Watermarks.NONE;

  /** Until then nothing is sealed or released; of {@code Clock.nanos()}. */
  private volatile long restUntilNanos;

  /**
   * A housekeeper that begins with {@link #start}.
   *
   * @param sealers of the data shards, shard 1 first
   * @param disk the volume; null when it is not watched
   * @param fatal told of errors after which the node must recover
   */
  Maintenance(
      FileStore files,
      ReplicatedLog log,
      MetaShard meta,
      List<ShardSealer> sealers,
      TimestampOracle oracle,
      @Nullable DiskWatch disk,
      HotMemory memory,
      Clock clock,
      Scheduler scheduler,
      long intervalNanos,
      Consumer<OrreryException> fatal) {
    this.files = files;
    this.log = log;
    this.meta = meta;
    this.sealers = List.copyOf(sealers);
    this.oracle = oracle;
    this.disk = disk;
    this.memory = memory;
    this.clock = clock;
    this.scheduler = scheduler;
    this.rounds = new Rounds(scheduler, "maintenance", round, this::run);
    this.intervalNanos = intervalNanos;
    this.nextReleaseNanos = clock.nanos();
    this.hurryUntilNanos = nextReleaseNanos;
    this.restUntilNanos = nextReleaseNanos;
    this.fatal = fatal;
  }

  /** Begins; leaves the chunks alone for {@code restNanos}. */
  void start(long restNanos) {
    restUntilNanos = clock.nanos() + restNanos;
    rounds.schedule(intervalNanos);
  }

  /** Bytes that are durable, of all that the log ever held. */
  long durableLsn() {
    return log.usage().durableLsn();
  }

  private void run() {
    long delayNanos = intervalNanos;
    round.lock();
    try {
      if (rounds.isClosed()) {
        return;
      }
      try {
        keepHouse();
        delayNanos /= clock.nanos() - hurryUntilNanos < 0 ? HURRY_FACTOR : 1;
      } catch (OrreryException e) {
        if (!isPassing(e)) {
          fail(e);
          return;
        }
        LOG.warn("maintenance.failed state={}", e.state(), e);
        delayNanos = Math.max(delayNanos, RETRY_NANOS);
      }
    } finally {
      round.unlock();
    }
    rounds.schedule(delayNanos);
  }

  @GuardedBy("round")
  private void keepHouse() {
    // Commits that did not wait for it become durable with the next round.
    syncAndMark();
    oracle.advanceHorizon();
    meta.dropped().forget(oracle.horizon().timestamp());
    // First of all: it makes the room that the rest may need.
    sealers.forEach(ShardSealer::removeDropped);
    if (disk != null) {
      disk.keepReserve();
      if (disk.isExhausted()) {
        // The files of an undone transaction may be what fills the disk.
        sealers.forEach(ShardSealer::retireRowIds);
        return;
      }
    }
    if (clock.nanos() - restUntilNanos < 0) {
      return;
    }
    boolean doWritersWait = !memory.hasRoom();
    for (ShardSealer sealer : sealers) {
      if (sealer.sealFull()) {
        sealer.purge(log);
      }
      sealer.retireRowIds();
    }
    hurryUntilNanos = doWritersWait ? clock.nanos() + HURRY_NANOS : hurryUntilNanos;
    LogUsage usage = log.usage();
    // Three quarters, so that the cap is kept while sealing takes its time. What open transactions
    // pin cannot be released: then it is tried again after a while.
    if (usage.totalBytes() > usage.capBytes() / 4 * 3 && clock.nanos() - nextReleaseNanos >= 0) {
      nextReleaseNanos = clock.nanos() + RELEASE_NANOS;
      for (GroupId group : usage.pinning()) {
        release(group);
      }
    }
  }

  /** Syncs the log and writes down how far all files are durable by that. */
  @GuardedBy("round")
  private void syncAndMark() {
    List<Watermarks.Mark> marks = new ArrayList<>();
    marks.add(new Watermarks.Mark(meta.snapshotIndex(), meta.appliedIndex(), 0));
    for (ShardSealer each : sealers) {
      marks.add(new Watermarks.Mark(each.checkpointIndex(), each.appliedIndex(), each.editCount()));
    }
    log.sync();
    var now = new Watermarks(marks);
    if (!now.equals(written) && now.write(files)) {
      written = now;
    }
  }

  @GuardedBy("round")
  private void release(GroupId group) {
    if (group.equals(MetaShard.GROUP)) {
      meta.checkpoint();
    } else {
      ShardSealer sealer = sealers.get(group.value() - 1);
      sealer.sealAll();
      sealer.purge(log);
    }
  }

  /** Gives back the values of sequences that were taken ahead, so that a stop leaves no gap. */
  void giveBackSequences() {
    meta.giveBackSequences();
  }

  /**
   * Seals everything now and lets the log go as far as open transactions allow.
   *
   * @throws OrreryException {@code 53100}; {@code 58030}, which ends the node
   */
  void sealAll() {
    boolean _ = exclusively(this::sealEverything);
  }

  /** {@link #sealAll()} for a statement, as {@link #aside}. */
  void sealAll(Runnable checkCancel) {
    boolean _ = aside(this::sealEverything, checkCancel);
  }

  @SuppressWarnings("GuardedBy") // Runs only within exclusively.
  private boolean sealEverything() {
    oracle.advanceHorizon();
    meta.checkpoint();
    sealers.forEach(ShardSealer::sealAll);
    oracle.advanceHorizon();
    for (ShardSealer sealer : sealers) {
      sealer.retireRowIds();
      sealer.purge(log);
    }
    syncAndMark();
    return true;
  }

  /** Whether rows of a chunk are being sealed, or will be in the next round. Any thread. */
  boolean isDue(Chunk chunk) {
    return sealers.getFirst().isDue(chunk);
  }

  /** Seals now what the next round would, as {@link #aside}. */
  void sealDue(Runnable checkCancel) {
    boolean _ =
        aside(
            () -> {
              oracle.advanceHorizon();
              for (ShardSealer sealer : sealers) {
                if (sealer.sealWhatIsFull()) {
                  sealer.purge(log);
                }
              }
              return true;
            },
            checkCancel);
  }

  /** Seals a chunk's hot rows now, as {@link #aside}; false when it has none. */
  boolean seal(int shard, long chunkId, Runnable checkCancel) {
    return aside(
        () -> {
          oracle.advanceHorizon();
          boolean isAny = sealers.get(shard).seal(chunkId);
          oracle.advanceHorizon();
          return isAny;
        },
        checkCancel);
  }

  /**
   * Whether what failed may be tried again: a full disk, a full heap, and keepers that do not
   * answer have changed nothing.
   */
  static boolean isPassing(OrreryException error) {
    return error.state() == SqlState.DISK_FULL
        || error.state() == SqlState.OUT_OF_MEMORY
        || DiskErrors.isUnreachable(error);
  }

  /**
   * Ends all housekeeping. Nobody knows what the manifest has: a segment that it may name must not
   * be written again.
   */
  @GuardedBy("round")
  private void fail(OrreryException error) {
    rounds.stop();
    failure = error;
    fatal.accept(error);
  }

  /**
   * Does something between rounds; an error other than a full disk or heap ends the node.
   *
   * @throws OrreryException {@code 54001} for a session whose stack could overflow halfway
   */
  <T extends @Nullable Object> T exclusively(Supplier<T> action) {
    requireStack();
    round.lock();
    try {
      if (failure != null) {
        throw failure;
      }
      return action.get();
    } catch (OrreryException e) {
      if (failure == null && !isPassing(e)) {
        fail(e);
      }
      throw e;
    } finally {
      round.unlock();
    }
  }

  /** {@link #exclusively} for a statement, which can be cancelled while a round is long. */
  <T extends @Nullable Object> T exclusively(Supplier<T> action, Runnable checkCancel) {
    requireStack();
    while (!round.tryLock()) {
      checkCancel.run();
      clock.pause(TURN_POLL_NANOS, "canceled while waiting for housekeeping");
    }
    try {
      return exclusively(action);
    } finally {
      round.unlock();
    }
  }

  /** As {@link #exclusively(Supplier, Runnable)}, without a result. */
  void betweenRounds(Runnable action, Runnable checkCancel) {
    exclusively(
        () -> {
          action.run();
          return null;
        },
        checkCancel);
  }

  /**
   * Does long work between rounds for a statement, on another thread. A statement that is cancelled
   * stops waiting; work that has begun by then goes on, since sealing cannot stop halfway.
   */
  private boolean aside(Supplier<Boolean> work, Runnable checkCancel) {
    var result = new CompletableFuture<Boolean>();
    Runnable requireWanted =
        () -> {
          if (result.isCancelled()) {
            throw new CancellationException();
          }
        };
    scheduler.spawn(
        "seal-now",
        () -> {
          try {
            result.complete(exclusively(() -> !result.isCancelled() && work.get(), requireWanted));
          } catch (RuntimeException | Error e) {
            if (!result.completeExceptionally(e) && !(e instanceof CancellationException)) {
              LOG.warn("maintenance.failed after its statement was cancelled", e);
            }
          }
        });
    try {
      while (!Waits.isDone(result, CANCEL_POLL_NANOS, scheduler)) {
        checkCancel.run();
      }
      if (result.isCompletedExceptionally() && result.exceptionNow() instanceof Error error) {
        // The session has its own answer to a full heap.
        throw error;
      }
      return Proposals.await(result);
    } finally {
      result.cancel(false);
    }
  }

  private static void requireStack() {
    if (!StackRoom.isAmple()) {
      throw OrreryException.tooDeep();
    }
  }

  /** Ends with the round at hand. */
  @Override
  public void close() {
    rounds.close();
  }
}
