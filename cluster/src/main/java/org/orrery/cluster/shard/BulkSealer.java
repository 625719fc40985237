package org.orrery.cluster.shard;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.orrery.base.actor.Crew;
import org.orrery.base.actor.Waits;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.log.Proposals;
import org.orrery.storage.api.cluster.Workshops;
import org.orrery.storage.chunk.BulkRows;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.remote.OrderedSegment;
import org.orrery.storage.chunk.seal.NewPending;
import org.orrery.storage.chunk.seal.SealedStaged;
import org.orrery.storage.chunk.seal.Sealer;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.mvcc.GcHorizon;

/**
 * Writes a transaction's rows to a pending segment of one of a shard's chunks, without the log. The
 * manifest makes the rows durable, and the transaction's commit record decides their fate as for
 * any pending segment. Any thread.
 */
public final class BulkSealer {
  private static final long CANCEL_POLL_NANOS = 50_000_000;

  private final DataShard shard;
  private final ShardManifest manifest;
  private final Sealer sealer;
  private final HotMemory memory;
  private final Workshops workshops;
  private final Scheduler scheduler;
  private final ManifestTurns turns;

  /** Lets one thread at a time change manifests. */
  @FunctionalInterface
  public interface ManifestTurns {
    /** Runs a change on this thread, and runs {@code checkCancel} while it waits for its turn. */
    void take(Runnable change, Runnable checkCancel);
  }

  /** A sealer for {@code shard}. */
  public BulkSealer(
      DataShard shard,
      ShardManifest manifest,
      GcHorizon horizon,
      HotMemory memory,
      Workshops workshops,
      Scheduler scheduler,
      ManifestTurns turns) {
    this.shard = shard;
    this.manifest = manifest;
    this.sealer = new Sealer(manifest.segments(), horizon, Crew.of(scheduler, memory::isTight));
    this.memory = memory;
    this.workshops = workshops;
    this.scheduler = scheduler;
    this.turns = turns;
  }

  /**
   * Begins to write a segment, on another thread or node. The transaction must have a step in the
   * chunk, so that its end is applied there, and stage no rows in it until the job has ended.
   *
   * @return null when the chunk takes these rows only through the log
   */
  public @Nullable Job begin(
      long chunkId, long transactionId, List<HotRows.Body> bodies, long decodedBytes) {
    BulkRows rows;
    ShardChunk entry;
    shard.lock.lock();
    try {
      entry = shard.entry(chunkId);
      if (entry == null || !BulkRows.areTakenBy(entry.chunk, transactionId)) {
        return null;
      }
      rows = BulkRows.of(entry.chunk, transactionId, shard.appliedIndex(), bodies, decodedBytes);
    } finally {
      shard.lock.unlock();
    }
    var job = new Job(entry, transactionId);
    var _ = job.written.completeAsync(() -> job.write(rows), body -> scheduler.spawn("seal", body));
    return job;
  }

  /** What has been written; it does not keep the decoded rows in the heap. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Written(SegmentFile file, SealedRows rows, int[] lastOrdinals) {}

  /** A segment in the making. Its transaction's thread ends it once, in one of two ways. */
  public final class Job {

    private final ShardChunk entry;
    private final long transactionId;
    private final CompletableFuture<Written> written = new CompletableFuture<>();
    private volatile boolean isAbandoned;

    /** Whether the manifest may name the segment. */
    private boolean mayBeNamed;

    private Job(ShardChunk entry, long transactionId) {
      this.entry = entry;
      this.transactionId = transactionId;
    }

    private Written write(BulkRows rows) {
      OrderedSegment<SealedStaged> order = OrderedSegment.of(rows, manifest.segments(), workshops);
      SealedStaged taken = order == null ? null : order.take(() -> isAbandoned);
      SealedStaged sealed = taken != null ? taken : writeHere(rows);
      return new Written(sealed.file(), sealed.rows(), sealed.lastOrdinals());
    }

    private SealedStaged writeHere(BulkRows rows) {
      requireWanted();
      memory.awaitRoom(this::requireWanted);
      memory.add(rows.decodedBytes());
      try {
        return sealer.sealStaged(rows.decoded());
      } finally {
        memory.add(-rows.decodedBytes());
      }
    }

    private void requireWanted() {
      if (isAbandoned) {
        throw OrreryException.of(SqlState.QUERY_CANCELED, "the rows were rolled back");
      }
    }

    /** Whether {@link #publish} would not wait for the segment. */
    public boolean isDone() {
      return written.isDone();
    }

    /**
     * Waits for the segment and gives it to its transaction.
     *
     * @param sub the sub-transaction that has written the rows
     * @param checkCancel run now and then; what it throws ends the wait
     * @throws OrreryException {@code 53100}, {@code 53200}, {@code 57014}, {@code 58030}; the rows
     *     are gone then
     */
    public void publish(int sub, Runnable checkCancel) {
      try {
        while (!Waits.isDone(written, CANCEL_POLL_NANOS, scheduler)) {
          checkCancel.run();
        }
        Written segment = Proposals.await(written);
        turns.take(() -> publish(segment, sub), checkCancel);
      } catch (OrreryException e) {
        if (mayBeNamed && e.state() != SqlState.DISK_FULL) {
          // If the manifest does not name the file, the next start removes it.
          written.join().rows().release();
        } else {
          abandon();
        }
        throw e;
      }
    }

    private void publish(Written segment, int sub) {
      mayBeNamed = true;
      shard.lock.lock();
      try {
        if (!shard.isPresent(entry)) {
          segment.rows().discard();
          return;
        }
        long index = shard.appliedIndex();
        var bulk =
            new NewPending.Bulk(
                transactionId, sub, index, segment.file(), segment.rows(), segment.lastOrdinals());
        ChunkState state = Objects.requireNonNull(entry.chunk.upkeep().prepareStaged(bulk, index));
        manifest.put(state);
        entry.chunk.upkeep().publishStaged(bulk, state);
        entry.isDurable(index);
        shard.changed(entry);
      } finally {
        shard.lock.unlock();
      }
    }

    /** Ends the work and removes its files. A job that has failed has left none that count. */
    public void abandon() {
      isAbandoned = true;
      var _ = written.thenAccept(segment -> segment.rows().discard()).handle((_, _) -> true).join();
    }
  }
}
