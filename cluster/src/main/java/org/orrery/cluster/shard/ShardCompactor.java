package org.orrery.cluster.shard;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.cluster.tso.TimestampOracle;
import org.orrery.storage.api.MergeScope;
import org.orrery.storage.api.cluster.Workshops;
import org.orrery.storage.chunk.remote.OrderedSegment;
import org.orrery.storage.chunk.seal.CompactionLimits;
import org.orrery.storage.chunk.seal.Compactor;
import org.orrery.storage.chunk.seal.MergeInput;
import org.orrery.storage.chunk.seal.MergedSegments;
import org.orrery.storage.manifest.ChunkState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges segments of a shard's chunks. The manifest's writer calls {@link #plan} and {@link
 * #publish}. One other thread calls {@link #merge}, which takes long. Order: segment durable,
 * manifest durable, segment published, sources removed after their last reader.
 */
public final class ShardCompactor {

  private static final Logger LOG = LoggerFactory.getLogger(ShardCompactor.class);

  /** All chunks are looked at so many times while one becomes quiet. */
  private static final int WALKS = 8;

  private final DataShard shard;
  private final Attention attention;
  private final ShardManifest manifest;
  private final Compactor compactor;
  private final TimestampOracle oracle;
  private final Clock clock;
  private final CompactionLimits limits;
  private final Workshops workshops;

  public ShardCompactor(
      DataShard shard,
      ShardManifest manifest,
      TimestampOracle oracle,
      Clock clock,
      CompactionLimits limits,
      Workshops workshops) {
    this.shard = shard;
    this.manifest = manifest;
    this.compactor = new Compactor(manifest.segments(), limits.bytesMax());
    this.oracle = oracle;
    this.clock = clock;
    this.limits = limits;
    this.workshops = workshops;
    this.attention = new Attention(limits.quietNanos() / WALKS, shard.entries());
    shard.tell(attention);
  }

  /** A merge that was begun: of which chunk, what, and when. */
  public static final class Merge {
    private final ShardChunk entry;
    private final MergeInput input;
    private final long beginNanos;

    private Merge(ShardChunk entry, MergeInput input, long beginNanos) {
      this.entry = entry;
      this.input = input;
      this.beginNanos = beginNanos;
    }
  }

  /**
   * Looks for something to merge; null when there is nothing.
   *
   * @param hasRoom whether the result may take space for long; else only a segment with many
   *     deleted rows is written anew
   */
  public @Nullable Merge plan(boolean hasRoom) {
    int segmentsMax = hasRoom ? limits.segmentsMax() : 1;
    for (ShardChunk entry : attention.next(shard.entries(), clock.nanos())) {
      shard.lock.lock();
      try {
        if (shard.isPresent(entry) && canMerge(entry)) {
          MergeInput input =
              entry.chunk.upkeep().planMerge(limitsOf(entry, segmentsMax), isQuiet(entry));
          if (input != null) {
            attention.add(entry);
            attention.restart();
            return new Merge(entry, input, clock.nanos());
          }
        }
        attention.remove(entry);
      } finally {
        shard.lock.unlock();
      }
    }
    return null;
  }

  /**
   * What to merge next of a chunk that a statement waits for; null when there is nothing left to
   * do, or a segment is known to be damaged.
   */
  public @Nullable Merge planNow(long chunkId, MergeScope scope) {
    shard.lock.lock();
    try {
      ShardChunk entry = shard.entry(chunkId);
      MergeInput input =
          entry == null || !canMerge(entry)
              ? null
              : entry.chunk.upkeep().planMergeNow(limitsOf(entry, limits.segmentsMax()), scope);
      return entry == null || input == null ? null : new Merge(entry, input, clock.nanos());
    } finally {
      shard.lock.unlock();
    }
  }

  /** How many segments a chunk has. */
  public int segmentCount(long chunkId) {
    shard.lock.lock();
    try {
      ShardChunk entry = shard.entry(chunkId);
      return entry == null ? 0 : entry.chunk.version().segments().length;
    } finally {
      shard.lock.unlock();
    }
  }

  private boolean canMerge(ShardChunk entry) {
    return !entry.isDamaged && entry.mergeWidth.segmentsMax(clock.nanos()) > 0;
  }

  private CompactionLimits limitsOf(ShardChunk entry, int segmentsMax) {
    return limits.withSegmentsMax(
        Math.min(segmentsMax, entry.mergeWidth.segmentsMax(clock.nanos())));
  }

  /**
   * Does nothing, unless a segment of a chunk is known to be damaged.
   *
   * @throws OrreryException {@code XX001}
   */
  public void requireSound(long chunkId) {
    shard.lock.lock();
    try {
      ShardChunk entry = shard.entry(chunkId);
      if (entry != null && entry.isDamaged) {
        throw OrreryException.of(
            SqlState.DATA_CORRUPTED, "a segment of chunk %d is damaged", chunkId);
      }
    } finally {
      shard.lock.unlock();
    }
  }

  /** Builds the indexes that scans have missed. */
  public void buildMissedIndexes(BooleanSupplier isStopped) {
    if (!attention.isWalkDue(clock.nanos())) {
      return;
    }
    for (ShardChunk entry : List.copyOf(shard.entries())) {
      if (isStopped.getAsBoolean()) {
        return;
      }
      if (!entry.isDamaged && shard.isPresent(entry)) {
        try {
          entry.chunk.buildMissedIndexes();
        } catch (OrreryException e) {
          if (e.state() != SqlState.DATA_CORRUPTED) {
            throw e;
          }
          LOG.error("chunk.damaged chunk={}", entry.chunk.info().chunkId(), e);
          entry.isDamaged = true;
        }
      }
    }
  }

  private boolean isQuiet(ShardChunk entry) {
    return entry.chunk.hotRows() == 0
        && entry.frozen.isEmpty()
        && clock.nanos() - entry.touchedNanos >= limits.quietNanos();
  }

  /**
   * Has another node do the work, or does it here.
   *
   * @param isStopped asked now and then whether to give up
   * @return null when it was stopped, the chunk was dropped, memory was short, after which fewer of
   *     its segments are merged at once, or a segment is damaged, which is logged; when it is not
   *     known which, the merges of the chunk end
   * @throws OrreryException {@code 53100}, {@code 58030}
   */
  public @Nullable MergedSegments merge(Merge merge, BooleanSupplier isStopped) {
    BooleanSupplier isOver = () -> isStopped.getAsBoolean() || isGone(merge.entry);
    try {
      OrderedSegment<MergedSegments> order =
          OrderedSegment.of(merge.input, manifest.segments(), workshops);
      MergedSegments taken = order == null ? null : order.take(isOver);
      MergedSegments merged = taken != null ? taken : compactor.merge(merge.input, isOver);
      if (merged != null) {
        merge.entry.chunk.upkeep().completeIndexes(merged, manifest.segments());
      }
      return merged;
    } catch (OrreryException e) {
      if (isGone(merge.entry)) {
        return null;
      }
      if (e.state() == SqlState.OUT_OF_MEMORY || e.state() == SqlState.PROGRAM_LIMIT_EXCEEDED) {
        merge.entry.mergeWidth.narrow(merge.input.sources().size(), clock.nanos());
        LOG.warn(
            "chunk.large chunk={} segments={}",
            merge.input.chunkId(),
            merge.input.sources().size(),
            e);
        return null;
      }
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      LOG.error("chunk.damaged chunk={}", merge.entry.chunk.info().chunkId(), e);
      merge.entry.isDamaged =
          merge.input.sources().stream().noneMatch(each -> each.rows().isDamaged());
      return null;
    }
  }

  private boolean isGone(ShardChunk entry) {
    return !shard.isPresent(entry);
  }

  /** Puts the result in the place of what was merged. */
  public void publish(Merge merge, MergedSegments merged) {
    ShardChunk entry = merge.entry;
    ChunkState state;
    long index;
    shard.lock.lock();
    try {
      if (!shard.isPresent(entry)) {
        merged.discard();
        return;
      }
      index = shard.appliedIndex();
      state = entry.chunk.upkeep().prepareMerge(merged, index);
    } finally {
      shard.lock.unlock();
    }
    manifest.put(state);
    shard.lock.lock();
    try {
      // A chunk that was dropped meanwhile is retired: it takes the segment along.
      entry.chunk.upkeep().publishMerge(merged, state, oracle::last);
      entry.isDurable(index);
      shard.changed(entry);
    } finally {
      shard.lock.unlock();
    }
    merged.discardSources();
    log(merge, merged);
  }

  private void log(Merge merge, MergedSegments merged) {
    LOG.info(
        "chunk.compacted chunk={} segments={} rows={} bytes={} micros={}",
        merge.input.chunkId(),
        merge.input.sources().size(),
        merged.file() == null ? 0 : merged.file().rowCount(),
        merged.file() == null ? 0 : merged.file().bytes(),
        (clock.nanos() - merge.beginNanos) / 1000);
  }
}
