package org.orrery.cluster.shard;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.actor.Crew;
import org.orrery.base.error.OrreryException;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.list.Each;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.log.Proposals;
import org.orrery.cluster.log.ReplicatedLog;
import org.orrery.cluster.shard.SealingOrders.SegmentKey;
import org.orrery.cluster.tso.TimestampOracle;
import org.orrery.storage.api.cluster.Workshops;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.seal.FrozenHot;
import org.orrery.storage.chunk.seal.FrozenStaged;
import org.orrery.storage.chunk.seal.SealedHot;
import org.orrery.storage.chunk.seal.SealedStaged;
import org.orrery.storage.chunk.seal.ToSeal;
import org.orrery.storage.manifest.AtomicFiles;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.manifest.SegmentFile;

/**
 * Moves a shard's hot rows to segments and its log's start forward. Used by one thread at a time.
 * Order: segment durable, manifest durable, segment published, checkpoint durable, log purged.
 */
public final class ShardSealer {

  /** Smaller hot tables are not worth a segment even when memory is short. */
  private static final int TIGHT_ROWS_MIN = 65_536;

  /** Chunks whose states are written to the manifest at once. */
  private static final int GROUP_MAX = 256;

  /** Hot rows of a group, in bytes, unless it is one chunk. */
  private static final long GROUP_BYTES_MAX = 4L << 20;

  /** Files of dropped chunks are removed for so long in one round of housekeeping. */
  private static final long REMOVAL_NANOS_MAX = 200_000_000L;

  /** Threads that write segments of a group: nearly all of their time they wait for the disk. */
  private static final int WRITERS_MAX = 32;

  /** Heap for the buffers of those threads. Each needs them even for a single row. */
  private static final long WRITERS_BYTES_MAX = HeapGuard.divisibleBytes() / 16;

  private static final long WRITER_COLUMN_BYTES = 16 << 10;

  private final DataShard shard;
  private final HotMemory memory;
  private final ShardManifest manifest;
  private final SealingOrders orders;
  private final FileStore files;
  private final Path checkpoints;
  private final String checkpointName;
  private final TimestampOracle oracle;
  private final Clock clock;
  private final Scheduler scheduler;
  private final SealLimits limits;
  private final Attention attention;
  private long purgedIndex;

  /** Whether nobody has asked for the sealing that is under way. */
  private volatile boolean isRoutine;

  /** All chunks are looked at so many times while a hot table grows old. */
  private static final int WALKS = 64;

  /**
   * A sealer of {@code shard}.
   *
   * @param checkpoints directory of its checkpoint
   */
  public ShardSealer(
      DataShard shard,
      ShardManifest manifest,
      FileStore files,
      Path checkpoints,
      TimestampOracle oracle,
      Clock clock,
      HotMemory memory,
      Scheduler scheduler,
      SealLimits limits,
      Workshops workshops) {
    this.shard = shard;
    this.scheduler = scheduler;
    this.memory = memory;
    this.manifest = manifest;
    Crew crew = Crew.of(scheduler, () -> !isRoutine || memory.isTight());
    this.orders = new SealingOrders(workshops, manifest.segments(), oracle.horizon(), crew);
    this.files = files;
    this.checkpoints = checkpoints;
    this.checkpointName = checkpointName(shard.group().value());
    this.oracle = oracle;
    this.clock = clock;
    this.limits = limits;
    this.purgedIndex = shard.checkpoint().index();
    this.attention = new Attention(limits.hotNanosMax() / WALKS, shard.entries());
    shard.tell(attention);
  }

  /** The name of a shard's checkpoint. */
  public static String checkpointName(int shard) {
    return "shard-" + shard + ".checkpoint";
  }

  /** Seals the chunks whose hot tables are large or old; returns whether there were any. */
  public boolean sealFull() {
    isRoutine = true;
    try {
      return sealWhatIsFull();
    } finally {
      isRoutine = false;
    }
  }

  /** Whether {@link #sealFull} is at work on a chunk, or soon will be. Any thread. */
  public boolean isDue(Chunk chunk) {
    long rows = chunk.hotRows() + chunk.stagedRows();
    return chunk.version().isSealing()
        || limits.areReachedBy(
            (int) Math.min(rows, Integer.MAX_VALUE), chunk.hotBytes() + chunk.stagedBytes());
  }

  /** {@link #sealFull} for a statement that waits for it. */
  public boolean sealWhatIsFull() {
    List<ShardChunk> entries =
        memory.isTight()
            ? List.copyOf(shard.entries())
            : attention.next(shard.entries(), clock.nanos());
    Map<ShardChunk, Frozen> ordered = order(entries);
    ordered.forEach(this::publishFinished);
    boolean isAny = !ordered.isEmpty();
    List<ShardChunk> own =
        isAny ? Each.kept(entries, entry -> !ordered.containsKey(entry)) : entries;
    isAny |= sealStaged(own, this::isFull);
    List<ShardChunk> full = Each.kept(own, this::isFull);
    isAny |= !full.isEmpty();
    seal(full);
    if (!isAny && memory.isFull()) {
      sealAll();
      return true;
    }
    return isAny;
  }

  /** The rows of a chunk that wait to be sealed, oldest first. */
  private record Frozen(List<FrozenHot> hot, List<FrozenStaged> staged) {
    static final Frozen NONE = new Frozen(List.of(), List.of());

    boolean has(SegmentKey key) {
      return hot.stream().anyMatch(each -> SegmentKey.of(each).equals(key))
          || staged.stream().anyMatch(each -> SegmentKey.of(each).equals(key));
    }
  }

  private Frozen frozen(long chunkId) {
    shard.lock.lock();
    try {
      ShardChunk entry = shard.entry(chunkId);
      return entry == null
          ? Frozen.NONE
          : new Frozen(
              entry.frozen.stream().map(ShardChunk.Frozen::table).toList(),
              entry.chunk.upkeep().frozenStaged());
    } finally {
      shard.lock.unlock();
    }
  }

  /** Freezes what is full in large chunks and offers it to other nodes; all that waits there. */
  private Map<ShardChunk, Frozen> order(List<ShardChunk> entries) {
    long bytesMin = orders.bytesMin();
    shard.keepsBodies = bytesMin < Long.MAX_VALUE;
    orders.retain(key -> frozen(key.chunkId()).has(key));
    Set<Long> begun = orders.chunkIds();
    Map<ShardChunk, Frozen> ordered = new LinkedHashMap<>();
    for (ShardChunk entry : entries) {
      long chunkId = entry.chunk.info().chunkId();
      if (begun.contains(chunkId)
          || (shard.keepsBodies
              && entry.chunk.hotBytes() + entry.chunk.stagedBytes() >= bytesMin)) {
        // Open orders are about to free memory, so tight memory is no reason for small segments.
        freezeFull(entry, begun.contains(chunkId) ? limits::areReachedBy : this::isFull);
        Frozen rows = frozen(chunkId);
        rows.hot().forEach(orders::order);
        rows.staged().forEach(orders::order);
        if (!rows.hot().isEmpty() || !rows.staged().isEmpty()) {
          ordered.put(entry, rows);
        }
      }
    }
    return ordered;
  }

  private void freezeFull(ShardChunk entry, ToSeal wanted) {
    shard.lock.lock();
    try {
      if (shard.isPresent(entry)) {
        entry.chunk.upkeep().freezeStaged(shard.appliedIndex(), wanted);
        if (hasFullTable(entry, wanted)) {
          entry.rotate(shard.appliedIndex());
        }
      }
    } finally {
      shard.lock.unlock();
    }
  }

  /** Publishes rows in their order, up to the first rows that another node is still sealing. */
  private void publishFinished(ShardChunk entry, Frozen rows) {
    for (FrozenHot table : rows.hot()) {
      if (isLeftRunning(SegmentKey.of(table))) {
        break;
      }
      publish(Map.of(entry, orders.seal(table)));
    }
    Set<Long> waiting = new HashSet<>();
    for (FrozenStaged part : rows.staged()) {
      if (waiting.contains(part.transactionId()) || isLeftRunning(SegmentKey.of(part))) {
        waiting.add(part.transactionId());
      } else {
        sealStaged(Map.of(entry, new ArrayDeque<>(List.of(part))));
      }
    }
  }

  /** While writers wait for memory, the housekeeper waits for the other node. */
  private boolean isLeftRunning(SegmentKey key) {
    return orders.isRunning(key) && !memory.isFull();
  }

  private boolean isFull(int rows, long bytes) {
    return limits.areReachedBy(rows, bytes) || (rows >= TIGHT_ROWS_MIN && memory.isTight());
  }

  private boolean isFull(ShardChunk entry) {
    shard.lock.lock();
    try {
      if (!shard.isPresent(entry)) {
        // Its memory was given back, and must not be counted again.
        return false;
      }
      // Reads make indexes of hot rows, and only this place counts them.
      entry.count();
      return !entry.frozen.isEmpty() || hasFullTable(entry, this::isFull);
    } finally {
      shard.lock.unlock();
    }
  }

  private boolean hasFullTable(ShardChunk entry, ToSeal wanted) {
    int rows = entry.chunk.hotRows();
    return wanted.isWanted(rows, entry.chunk.hotBytes())
        || (rows > 0 && clock.nanos() - entry.hotSinceNanos >= limits.hotNanosMax());
  }

  /** Seals all rows and writes down all deletes, so that the log up to now is not needed. */
  public void sealAll() {
    List<ShardChunk> entries = List.copyOf(shard.entries());
    boolean _ = sealStaged(entries, (_, _) -> true);
    seal(entries.stream().filter(entry -> entry.dirtySince != ShardChunk.CLEAN).toList());
  }

  /** Seals a chunk's hot rows; false when it has none. */
  public boolean seal(long chunkId) {
    ShardChunk entry;
    shard.lock.lock();
    try {
      entry = shard.entry(chunkId);
      if (entry == null || (entry.chunk.hotRows() == 0 && entry.frozen.isEmpty())) {
        return false;
      }
    } finally {
      shard.lock.unlock();
    }
    seal(List.of(entry));
    return true;
  }

  /** Removes old row ids that nothing uses any more, and the files of undone transactions. */
  public void retireRowIds() {
    List<ShardChunk> changed = attention.changed();
    List<ShardChunk> retired =
        changed.stream().filter(entry -> entry.chunk.upkeep().hasRetiredIds()).toList();
    for (int from = 0; from < retired.size(); from += GROUP_MAX) {
      checkpoint(retired.subList(from, Math.min(retired.size(), from + GROUP_MAX)));
    }
    changed.forEach(this::settle);
  }

  /** Leaves a chunk alone until something happens to it, or its hot rows grow old. */
  private void settle(ShardChunk entry) {
    shard.lock.lock();
    try {
      boolean isSettled =
          !isFull(entry) && !entry.chunk.hasAnyIntents() && !entry.chunk.upkeep().hasFormerIds();
      if (isSettled || !shard.isPresent(entry)) {
        attention.remove(entry);
      }
    } finally {
      shard.lock.unlock();
    }
  }

  /** Seals rows of open transactions, in groups of chunks; returns whether there were any. */
  private boolean sealStaged(List<ShardChunk> entries, ToSeal wanted) {
    boolean isAny = false;
    Map<ShardChunk, Deque<FrozenStaged>> group = new LinkedHashMap<>();
    long bytes = 0;
    for (ShardChunk entry : entries) {
      List<FrozenStaged> parts = freezeStaged(entry, wanted);
      if (parts.isEmpty()) {
        continue;
      }
      isAny = true;
      group.put(entry, new ArrayDeque<>(parts));
      bytes += entry.chunk.stagedBytes();
      if (group.size() == GROUP_MAX || bytes >= GROUP_BYTES_MAX) {
        sealStaged(group);
        group.clear();
        bytes = 0;
      }
    }
    sealStaged(group);
    return isAny;
  }

  private List<FrozenStaged> freezeStaged(ShardChunk entry, ToSeal wanted) {
    shard.lock.lock();
    try {
      if (!shard.isPresent(entry)) {
        return List.of();
      }
      entry.chunk.upkeep().freezeStaged(shard.appliedIndex(), wanted);
      return entry.chunk.upkeep().frozenStaged();
    } finally {
      shard.lock.unlock();
    }
  }

  /**
   * Seals the parts of each chunk in their order, but for those whose transaction has ended; a part
   * again if it turns out that it needs its order.
   */
  private void sealStaged(Map<ShardChunk, Deque<FrozenStaged>> group) {
    for (var next = oldest(group); !next.isEmpty(); next = oldest(group)) {
      Map<ShardChunk, SealedStaged> written =
          write(next, orders::seal, each -> each.rows().discard());
      shard.lock.lock();
      try {
        long index = shard.appliedIndex();
        SealedStaged.publishBy(written.values(), () -> publishStaged(written, index));
      } finally {
        shard.lock.unlock();
      }
    }
  }

  /** The first part of each chunk that still waits; takes out those before it. */
  private Map<ShardChunk, FrozenStaged> oldest(Map<ShardChunk, Deque<FrozenStaged>> group) {
    Map<ShardChunk, FrozenStaged> oldest = new LinkedHashMap<>();
    group.forEach(
        (entry, parts) -> {
          for (; !parts.isEmpty(); parts.removeFirst()) {
            FrozenStaged now = present(parts.getFirst());
            if (now != null) {
              oldest.put(entry, now);
              break;
            }
          }
        });
    return oldest;
  }

  /** How a part is to be sealed now; null when it waits no more. */
  private @Nullable FrozenStaged present(FrozenStaged part) {
    return frozen(part.chunkId()).staged().stream()
        .filter(each -> each.part().equals(part.part()))
        .findFirst()
        .orElse(null);
  }

  /** The caller holds the lock while this writes the manifest: see {@code prepareStaged}. */
  private void publishStaged(Map<ShardChunk, SealedStaged> written, long index) {
    Map<ShardChunk, ChunkState> states = new LinkedHashMap<>();
    written.forEach(
        (entry, part) -> {
          ChunkState state =
              shard.isPresent(entry) && !part.isOutdated()
                  ? entry.chunk.upkeep().prepareStaged(part, index)
                  : null;
          if (state == null) {
            part.rows().discard();
          } else {
            states.put(entry, state);
          }
        });
    try {
      manifest.put(List.copyOf(states.values()));
    } catch (OrreryException e) {
      states.keySet().forEach(entry -> Objects.requireNonNull(written.get(entry)).rows().release());
      throw e;
    }
    states.forEach(
        (entry, state) -> {
          entry.chunk.upkeep().publishStaged(Objects.requireNonNull(written.get(entry)), state);
          entry.count();
          entry.isDurable(index);
          shard.changed(entry);
        });
  }

  /** Seals chunks in groups: what they wait for the disk is shared. */
  private void seal(List<ShardChunk> entries) {
    List<ShardChunk> group = new ArrayList<>();
    long bytes = 0;
    for (ShardChunk entry : entries) {
      long own = entry.chunk.hotBytes();
      if (group.size() == GROUP_MAX || (!group.isEmpty() && bytes + own > GROUP_BYTES_MAX)) {
        sealGroup(group);
        group.clear();
        bytes = 0;
      }
      group.add(entry);
      bytes += own;
    }
    sealGroup(group);
  }

  private void sealGroup(List<ShardChunk> group) {
    Map<ShardChunk, FrozenHot> tables = oldest(group, true);
    checkpoint(group.stream().filter(entry -> !tables.containsKey(entry)).toList());
    Map<ShardChunk, FrozenHot> next = tables;
    while (!next.isEmpty()) {
      publish(write(next, orders::seal, ShardSealer::release));
      next = oldest(next.keySet(), false);
    }
  }

  /**
   * The oldest hot tables to seal, of those chunks that have one.
   *
   * @param isRotated whether the active ones are taken out first
   */
  private Map<ShardChunk, FrozenHot> oldest(Collection<ShardChunk> entries, boolean isRotated) {
    Map<ShardChunk, FrozenHot> tables = new LinkedHashMap<>();
    shard.lock.lock();
    try {
      for (ShardChunk entry : entries) {
        if (isRotated && shard.isPresent(entry)) {
          entry.rotate(shard.appliedIndex());
        }
        ShardChunk.Frozen first = entry.frozen.peekFirst();
        if (first != null) {
          tables.put(entry, first.table());
        }
      }
      return tables;
    } finally {
      shard.lock.unlock();
    }
  }

  /** Writes segments, several at a time; when one fails, none is kept. */
  private <F, S> Map<ShardChunk, S> write(
      Map<ShardChunk, F> tables, Function<F, S> seal, Consumer<S> release) {
    Map<ShardChunk, S> sealed = new ConcurrentHashMap<>();
    var waiting = new ConcurrentLinkedQueue<>(tables.entrySet());
    Runnable writer =
        () -> {
          for (var next = waiting.poll(); next != null; next = waiting.poll()) {
            sealed.put(next.getKey(), seal.apply(next.getValue()));
          }
        };
    List<CompletableFuture<Void>> others = new ArrayList<>();
    int columns = 1;
    for (ShardChunk each : tables.keySet()) {
      columns = Math.max(columns, each.chunk.schema().columns().size());
    }
    long writers = Math.min(WRITERS_MAX, WRITERS_BYTES_MAX / (columns * WRITER_COLUMN_BYTES));
    for (int i = 1; i < Math.min(writers, tables.size()); i++) {
      others.add(CompletableFuture.runAsync(writer, body -> scheduler.spawn("seal", body)));
    }
    try {
      writer.run();
      others.forEach(Proposals::await);
      return sealed;
    } catch (RuntimeException e) {
      waiting.clear();
      others.forEach(each -> each.exceptionally(_ -> null).join());
      sealed.values().forEach(release);
      throw e;
    }
  }

  /** Puts segments into their chunks, unless these were dropped meanwhile. */
  private void publish(Map<ShardChunk, SealedHot> written) {
    Map<ShardChunk, SealedHot> sealed = new LinkedHashMap<>();
    List<ChunkState> states = new ArrayList<>();
    long index;
    shard.lock.lock();
    try {
      index = shard.appliedIndex();
      written.forEach(
          (entry, segment) -> {
            if (shard.isPresent(entry)) {
              states.add(entry.chunk.upkeep().prepareSeal(segment, index));
              sealed.put(entry, segment);
            } else {
              release(segment);
            }
          });
    } finally {
      shard.lock.unlock();
    }
    try {
      manifest.put(states);
    } catch (OrreryException e) {
      sealed.values().forEach(ShardSealer::release);
      throw e;
    }
    shard.lock.lock();
    try {
      sealed.forEach((entry, segment) -> publish(entry, segment, index));
    } finally {
      shard.lock.unlock();
    }
  }

  private void publish(ShardChunk entry, SealedHot segment, long index) {
    // A chunk that was dropped meanwhile is retired: it takes the segment along.
    entry.chunk.upkeep().publishSegment(segment, oracle::last);
    if (shard.isPresent(entry)) {
      entry.published();
      entry.isDurable(index);
      shard.changed(entry);
    }
  }

  /** Lets a segment go that is in no version of its chunk; its file may be written again. */
  private static void release(SealedHot sealed) {
    SealedRows rows = sealed.rows();
    if (rows != null) {
      rows.release();
    }
  }

  /** A chunk's state on its way to the manifest, with the files that it names no more. */
  private record Checkpoint(ShardChunk entry, ChunkState state, List<SealedRows> dropped) {}

  /** Writes down chunks as they are, but for their hot rows. */
  private void checkpoint(List<ShardChunk> entries) {
    List<Checkpoint> checkpoints = new ArrayList<>();
    long index;
    shard.lock.lock();
    try {
      index = shard.appliedIndex();
      for (ShardChunk entry : entries) {
        if (shard.isPresent(entry)) {
          ChunkState state = entry.chunk.upkeep().checkpoint(index);
          checkpoints.add(new Checkpoint(entry, state, entry.chunk.upkeep().dropped()));
        }
      }
    } finally {
      shard.lock.unlock();
    }
    manifest.put(checkpoints.stream().map(Checkpoint::state).toList());
    shard.lock.lock();
    try {
      for (Checkpoint each : checkpoints) {
        each.entry.chunk.upkeep().checkpointed(each.state);
        each.entry.chunk.upkeep().removeDropped(each.dropped);
        each.entry.isDurable(index);
      }
    } finally {
      shard.lock.unlock();
    }
  }

  /**
   * Removes the files of dropped chunks that nobody reads any more; of many only some, so that
   * nobody waits long for the rest of the round. The manifest has the others until their turn.
   */
  public void removeDropped() {
    List<Chunk> first = shard.takeRetired(oracle.horizon().timestamp(), GROUP_MAX);
    if (!first.isEmpty()) {
      manifest.segments().removingMany(() -> removeDropped(first));
    }
  }

  private void removeDropped(List<Chunk> first) {
    long begin = clock.nanos();
    List<Chunk> gone = first;
    while (!gone.isEmpty()) {
      manifest.drop(gone);
      gone.forEach(Chunk::drop);
      gone =
          clock.nanos() - begin < REMOVAL_NANOS_MAX
              ? shard.takeRetired(oracle.horizon().timestamp(), GROUP_MAX)
              : List.of();
    }
  }

  /** The log index of the shard's durable checkpoint. */
  public long checkpointIndex() {
    return purgedIndex;
  }

  /** The index of the shard's last entry that was applied. */
  public long appliedIndex() {
    shard.lock.lock();
    try {
      return shard.appliedIndex();
    } finally {
      shard.lock.unlock();
    }
  }

  /** The count of the manifest's durable edits. */
  public long editCount() {
    return manifest.editCount();
  }

  /** Lets the log go up to where nothing needs it. */
  public void purge(ReplicatedLog log) {
    ShardCheckpoint checkpoint = shard.checkpoint();
    if (checkpoint.index() > purgedIndex) {
      purge(log, checkpoint);
    }
  }

  private void purge(ReplicatedLog log, ShardCheckpoint checkpoint) {
    // A decision is let go once its participants know it; they must not forget it again.
    log.sync();
    checkpoint.write(files, checkpoints, checkpointName);
    purgedIndex = checkpoint.index();
    log.purge(shard.group(), purgedIndex);
  }

  /** Reads the checkpoint's file again; {@code XX001} when it is damaged, lost or an older one. */
  public void verifyCheckpoint() {
    if (ShardCheckpoint.read(files, checkpoints, checkpointName).index() < purgedIndex) {
      throw AtomicFiles.behind(checkpoints.resolve(checkpointName));
    }
  }

  /** A {@link #purge} even if nothing has changed, which replaces a damaged checkpoint. */
  public void writeCheckpointAnew(ReplicatedLog log) {
    purge(log, shard.checkpoint());
  }

  /** The manifest that this sealer writes. */
  public ShardManifest manifest() {
    return manifest;
  }

  /**
   * Replaces a segment's damaged map. Memory may have fewer old ids than the file had, so the chunk
   * is written down first: then a replay needs no others.
   */
  public void writeMapAnew(long chunkId, SegmentFile file) {
    ShardChunk entry = shard.entry(chunkId);
    if (entry != null) {
      checkpoint(List.of(entry));
    }
    Chunk chunk = shard.chunkOrRetired(chunkId);
    if (chunk != null) {
      manifest.writeMapAnew(chunk, file);
    }
  }
}
