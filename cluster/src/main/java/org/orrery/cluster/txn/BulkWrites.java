package org.orrery.cluster.txn;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.owner.OwnerWrite;
import org.orrery.cluster.shard.BulkSealer;
import org.orrery.storage.api.lock.SessionLocks;

/**
 * Keeps a large statement's rows out of the log of a cluster, where every byte goes to every node.
 * The encoded rows of each chunk are held until they fill a segment ({@link BulkSealer}). Rows that
 * turn out too few for one are staged as usual. One thread.
 */
final class BulkWrites {

  /** Segments of one transaction that are written at the same time. */
  private static final int JOBS_MAX = 2;

  /** Longer rows need the log's path, which keeps their blocks small enough to read. */
  private static final long ROW_BYTES_MAX = 16 << 10;

  /** A load has moved on from a chunk when each other chunk has got so many writes since. */
  private static final int IDLE_WRITES = 3;

  /** The transaction whose rows these are. */
  record Owner(
      WriteBuffers.Stage stage,
      StagingWindow window,
      SessionLocks session,
      LongSupplier id,
      IntSupplier sub) {}

  /** The held rows of one chunk. */
  private static final class Load {

    private final WaitingRows rows = new WaitingRows();
    private long lastWrite;
  }

  private record Running(long chunkId, BulkSealer.Job job, WaitingRows rows) {}

  private final BulkContext context;
  private final Owner owner;

  /** By chunk; the one that was written last is at the end. */
  private final SequencedMap<Long, Load> loads = new LinkedHashMap<>();

  private final Deque<Running> running = new ArrayDeque<>();
  private long writeCount;
  private boolean isLarge;

  BulkWrites(BulkContext context, Owner owner) {
    this.context = context;
    this.owner = owner;
  }

  /** Whether all rows have been staged or are in pending segments. */
  boolean isEmpty() {
    return loads.isEmpty() && running.isEmpty();
  }

  /** Whether rows of a chunk are held. */
  boolean holds(long chunkId) {
    return loads.containsKey(chunkId);
  }

  /** Whether the statement has had enough rows for a segment, so that its next rows will too. */
  boolean isLarge() {
    return isLarge;
  }

  /** A chunk whose rows are held although no more seem to come; null for none. */
  @Nullable Long idleChunk() {
    Map.Entry<Long, Load> oldest = loads.firstEntry();
    return oldest != null
            && writeCount - oldest.getValue().lastWrite >= (long) IDLE_WRITES * loads.size()
        ? oldest.getKey()
        : null;
  }

  /** Holds rows, or stages them after the rows that came earlier. */
  void add(OwnerWrite write) {
    long chunkId = write.place().info().chunkId();
    if (!isFit(write)) {
      release(chunkId);
      stage(List.of(write));
      return;
    }
    Load load = Objects.requireNonNullElseGet(loads.remove(chunkId), Load::new);
    loads.put(chunkId, load);
    load.rows.add(write);
    load.lastWrite = ++writeCount;
    isLarge |= context.isWorthASegment(load.rows.decodedBytes(), load.rows.bytes());
    context.memory().add(write.rows().length);
    // Segments in the making free their memory first. If the few rows that are held went to the log
    // instead, all later rows of their chunks would have to follow them there.
    while (!running.isEmpty() && (running.getFirst().job().isDone() || context.memory().isFull())) {
      publishOldest();
    }
    if (context.memory().isFull()) {
      finish();
    } else if (context.limits().areReachedBy(load.rows.rowCount(), load.rows.decodedBytes())) {
      release(chunkId);
    }
  }

  private boolean isFit(OwnerWrite write) {
    return !write.areSuccessors()
        && write.schema().uniqueKeys().isEmpty()
        && write.decodedBytes() / ROW_BYTES_MAX <= write.rowCount()
        && context.workshops().bytesMin() < Long.MAX_VALUE;
  }

  /** Sends the held rows of a chunk on their way. */
  void release(long chunkId) {
    Load load = loads.get(chunkId);
    if (load == null) {
      return;
    }
    WaitingRows rows = load.rows;
    BulkSealer.Job job =
        context.isWorthASegment(rows.decodedBytes(), rows.bytes()) ? begin(rows) : null;
    if (job != null) {
      loads.remove(chunkId);
      running.addLast(new Running(chunkId, job, rows));
    } else {
      List<OwnerWrite> writes = rows.writes();
      loads.remove(chunkId);
      free(rows);
      stage(writes);
    }
  }

  private void free(WaitingRows rows) {
    context.memory().add(-rows.bytes());
    rows.close();
  }

  private BulkSealer.@Nullable Job begin(WaitingRows rows) {
    while (running.size() >= JOBS_MAX) {
      publishOldest();
    }
    OwnerWrite first = rows.head();
    int shard = first.place().shard();
    // A step without rows makes the chunk, gives it the schema, and has it await the outcome.
    owner.stage().accept(shard, List.of(first));
    owner.window().awaitAll();
    return context
        .sealers()
        .get(shard - 1)
        .begin(
            first.place().info().chunkId(),
            owner.id().getAsLong(),
            rows.bodies(),
            rows.decodedBytes());
  }

  /** In a chunk, staged rows come after all pending segments. */
  private void stage(List<OwnerWrite> writes) {
    long chunkId = writes.getFirst().place().info().chunkId();
    while (running.stream().anyMatch(each -> each.chunkId() == chunkId)) {
      publishOldest();
    }
    writes.forEach(write -> owner.stage().accept(write.place().shard(), List.of(write)));
  }

  private void publishOldest() {
    Running oldest = running.removeFirst();
    try {
      oldest.job().publish(owner.sub().getAsInt(), owner.session()::checkCancelled);
    } finally {
      free(oldest.rows());
    }
  }

  /** Hands all rows over to their chunks. */
  void finish() {
    isLarge = false;
    List.copyOf(loads.keySet()).forEach(this::release);
    while (!running.isEmpty()) {
      publishOldest();
    }
  }

  /** Drops the rows that no chunk has yet. */
  void clear() {
    isLarge = false;
    loads.values().forEach(load -> free(load.rows));
    loads.clear();
    for (Running each : running) {
      each.job().abandon();
      free(each.rows());
    }
    running.clear();
  }
}
