package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.ChunkLookup;
import org.orrery.storage.api.PlacedChunk;
import org.orrery.storage.api.schema.Slice;

/**
 * What a transaction has done to chunks that all others see as they were until it commits.
 *
 * @param dropped the chunks that no name or OID finds any more
 * @param placed chunks with another range, or with the number of a dropped one; the last counts
 */
public record PendingChunks(Set<Long> dropped, List<PlacedChunk> placed) {

  static final PendingChunks NONE = new PendingChunks(Set.of(), List.of());

  public PendingChunks {
    dropped = Set.copyOf(dropped);
    placed = List.copyOf(placed);
  }

  /** These changes and later ones. */
  PendingChunks and(PendingChunks later) {
    if (later.equals(NONE)) {
      return this;
    }
    var allDropped = new HashSet<>(dropped);
    allDropped.addAll(later.dropped);
    var allPlaced = new ArrayList<>(placed);
    allPlaced.addAll(later.placed);
    return new PendingChunks(allDropped, allPlaced);
  }

  /** See {@link ChunkLookup#chunk}. */
  @Nullable ChunkInfo chunk(ChunkLookup shared, long chunkId) {
    PlacedChunk own = find(chunkId);
    return dropped.contains(chunkId) ? null : own == null ? shared.chunk(chunkId) : own.info();
  }

  /** See {@link ChunkLookup#numbered}. */
  @Nullable ChunkInfo numbered(ChunkLookup shared, long storageId, long number) {
    for (PlacedChunk own : placed.reversed()) {
      if (own.info().storageId() == storageId && own.info().number() == number) {
        return chunk(shared, own.info().chunkId());
      }
    }
    ChunkInfo info = shared.numbered(storageId, number);
    return info == null || dropped.contains(info.chunkId()) ? null : info;
  }

  /** See {@link ChunkLookup#slices}. */
  List<Slice> slices(ChunkLookup shared, long chunkId) {
    PlacedChunk own = find(chunkId);
    return own == null ? shared.slices(chunkId) : own.slices();
  }

  private @Nullable PlacedChunk find(long chunkId) {
    for (PlacedChunk own : placed.reversed()) {
      if (own.info().chunkId() == chunkId) {
        return own;
      }
    }
    return null;
  }
}
