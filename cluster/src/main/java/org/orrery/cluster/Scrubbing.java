package org.orrery.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.log.LocalLog;
import org.orrery.cluster.meta.MetaShard;
import org.orrery.cluster.shard.ShardManifest;
import org.orrery.cluster.shard.ShardSealer;
import org.orrery.storage.chunk.container.OpenSegments;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.manifest.SegmentFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for damage that nobody has met yet: reads all segment files, a little in each round, and
 * has blocks verified again that were sound when they were read first. It also reads the catalog's
 * snapshot, the manifests, the checkpoints, the maps and the log, which else only a start would:
 * too late to write them anew from memory, and after other nodes may have copied them.
 */
final class Scrubbing implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Scrubbing.class);

  private static final long ROUND_NANOS = 60_000_000_000L;

  /** About a megabyte a second: a terabyte takes eleven days. */
  private static final long ROUND_BYTES = 64L << 20;

  /** Of each manifest, of the maps and of the log in a round. */
  private static final long START_FILE_BYTES = 4L << 20;

  private final LocalLog log;
  private final MetaShard meta;
  private final List<ShardSealer> sealers;
  private final OpenSegments openSegments;
  private final Maintenance maintenance;
  private final Scheduler scheduler;
  private final Rounds rounds;

  /** Whether the files that a start reads are to be read whole the next time. */
  private final AtomicBoolean isAllWanted = new AtomicBoolean();

  /** Once between two rounds: a copy that fails begins again and again. */
  private final AtomicBoolean mayHurry = new AtomicBoolean(true);

  /** Held during a round. */
  private final ReentrantLock round = new ReentrantLock();

  @GuardedBy("round")
  private final Deque<Candidate> candidates = new ArrayDeque<>();

  /** The segments whose maps come next. */
  @GuardedBy("round")
  private final Deque<Candidate> mapped = new ArrayDeque<>();

  /** A segment that is to be read. */
  private record Candidate(ShardSealer sealer, long chunkId, SegmentFile file) {
    ShardManifest manifest() {
      return sealer.manifest();
    }
  }

  /** A scrubbing that begins with {@link #start}. */
  Scrubbing(
      LocalLog log,
      MetaShard meta,
      Collection<ShardSealer> sealers,
      OpenSegments openSegments,
      Maintenance maintenance,
      Scheduler scheduler) {
    this.log = log;
    this.meta = meta;
    this.sealers = List.copyOf(sealers);
    this.scheduler = scheduler;
    this.openSegments = openSegments;
    this.maintenance = maintenance;
    this.rounds = new Rounds(scheduler, "scrubbing", round, this::run);
  }

  void start() {
    rounds.schedule(ROUND_NANOS);
  }

  private void run() {
    round.lock();
    try {
      openSegments.refresh();
      mayHurry.set(true);
      mendStartFiles();
      if (candidates.isEmpty()) {
        candidates.addAll(maintenance.exclusively(() -> all(_ -> true)));
      }
      long bytes = 0;
      while (!candidates.isEmpty() && bytes < ROUND_BYTES && !rounds.isClosed()) {
        Candidate candidate = candidates.removeFirst();
        // Its keepers read a file that is away.
        if (!candidate.manifest().segments().isAway(candidate.file().fileName())) {
          bytes += candidate.file().bytes();
          verify(candidate);
        }
      }
    } catch (OrreryException e) {
      LOG.warn("scrubbing.failed state={}", e.state(), e);
    } finally {
      round.unlock();
    }
    start();
  }

  /** Reads all that a start would, on another thread or in the next round. Any thread. */
  void mendStartFilesSoon() {
    isAllWanted.set(true);
    if (!rounds.isClosed() && mayHurry.getAndSet(false)) {
      var _ = scheduler.spawn("scrubbing", this::hurry);
    }
  }

  private void hurry() {
    round.lock();
    try {
      mendStartFiles();
    } catch (OrreryException e) {
      LOG.warn("scrubbing.failed state={}", e.state(), e);
    } finally {
      round.unlock();
    }
  }

  @GuardedBy("round")
  private void mendStartFiles() {
    long bytes = isAllWanted.getAndSet(false) ? Long.MAX_VALUE : START_FILE_BYTES;
    mend(meta::verifySnapshot, meta::writeSnapshotAnew);
    sealers.forEach(each -> mend(() -> each.manifest().verify(bytes), each.manifest()::writeAnew));
    sealers.forEach(each -> mend(each::verifyCheckpoint, () -> each.writeCheckpointAnew(log)));
    mendMaps(bytes);
    // Housekeeping goes on meanwhile: an open transaction may have kept gigabytes.
    if (isDamaged(() -> log.verify(bytes, rounds::isClosed), Scrubbing::isCorruption)) {
      boolean _ = maintenance.exclusively(this::doWithoutLog);
    }
  }

  @GuardedBy("round")
  private void mendMaps(long bytesMax) {
    if (mapped.isEmpty() || bytesMax == Long.MAX_VALUE) {
      mapped.clear();
      mapped.addAll(maintenance.exclusively(() -> all(ChunkState.Segment::hasMap)));
    }
    for (long bytes = 0; bytes < bytesMax && !mapped.isEmpty(); ) {
      // It stays if its repair fails.
      Candidate next = mapped.getFirst();
      mend(
          () -> next.manifest().verifyMap(next.chunkId(), next.file()),
          () -> next.sealer().writeMapAnew(next.chunkId(), next.file()));
      bytes += (long) Integer.BYTES * mapped.removeFirst().file().rowCount();
    }
  }

  /** What the log's records say is in memory too. Once that is sealed, their files can go. */
  private boolean doWithoutLog() {
    log.leaveDamaged();
    maintenance.sealAll();
    return true;
  }

  private void mend(Runnable verify, Runnable writeAnew) {
    if (rounds.isClosed()) {
      return;
    }
    boolean _ =
        maintenance.exclusively(
            () -> {
              boolean isDamaged = isDamaged(verify, DiskErrors::isDamage);
              if (isDamaged) {
                writeAnew.run();
              }
              return isDamaged;
            });
  }

  private static boolean isCorruption(OrreryException error) {
    return error.state() == SqlState.DATA_CORRUPTED;
  }

  /** Other errors are no reason to end the node. */
  private static boolean isDamaged(Runnable verify, Predicate<OrreryException> isDamage) {
    try {
      verify.run();
      return false;
    } catch (OrreryException e) {
      if (!isDamage.test(e)) {
        LOG.warn("scrubbing.failed state={}", e.state(), e);
        return false;
      }
      LOG.warn("scrubbing.writing_anew: {}", e.message());
      return true;
    }
  }

  private List<Candidate> all(Predicate<ChunkState.Segment> isWanted) {
    var all = new ArrayList<Candidate>();
    for (ShardSealer sealer : sealers) {
      for (ChunkState chunk : sealer.manifest().chunks()) {
        for (ChunkState.Segment segment : chunk.segments()) {
          if (isWanted.test(segment)) {
            all.add(new Candidate(sealer, chunk.info().chunkId(), segment.file()));
          }
        }
      }
    }
    return all;
  }

  private void verify(Candidate candidate) {
    ShardManifest manifest = candidate.manifest();
    try {
      manifest.segments().verify(candidate.file());
    } catch (OrreryException e) {
      // A segment that was merged or dropped meanwhile may be gone.
      if (isCorruption(e)
          && maintenance.exclusively(() -> manifest.names(candidate.chunkId(), candidate.file()))
          && !manifest.segments().repair(candidate.file())) {
        manifest.segments().quarantine().add(candidate.chunkId(), candidate.file().fileName(), e);
      }
    }
  }

  /** Stops after the file at hand. */
  @Override
  public void close() {
    rounds.close();
  }
}
