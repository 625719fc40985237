package org.orrery.cluster.shard;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.log.ReplicatedLog;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.manifest.Manifest;
import org.orrery.storage.manifest.ManifestEdit;
import org.orrery.storage.manifest.SegmentFile;

/** A shard's manifest and the files it names. Used by one thread at a time. */
public final class ShardManifest implements AutoCloseable {

  private final Manifest manifest;
  private final SegmentFiles segments;
  private final ReplicatedLog log;

  /**
   * A manifest that is never ahead of {@code log}, and is written to as long as that is intact: a
   * transaction whose last entry the log refused has ended here, and may not have for the recovery.
   */
  public ShardManifest(Manifest manifest, SegmentFiles segments, ReplicatedLog log) {
    this.manifest = manifest;
    this.segments = segments;
    this.log = log;
  }

  /** The chunks, by id. */
  public Collection<ChunkState> chunks() {
    return manifest.chunks();
  }

  long editCount() {
    return manifest.editCount();
  }

  /** Whether a file belongs to a chunk. */
  public boolean names(long chunkId, SegmentFile file) {
    ChunkState state = manifest.chunk(chunkId);
    return state != null
        && state.segments().stream().anyMatch(segment -> segment.file().equals(file));
  }

  /** A segment as it is now, if it has a file of old row ids; else null. */
  private ChunkState.@Nullable Segment withMap(long chunkId, SegmentFile file) {
    ChunkState state = manifest.chunk(chunkId);
    return state == null
        ? null
        : state.segments().stream()
            .filter(segment -> segment.hasMap() && segment.file().equals(file))
            .findFirst()
            .orElse(null);
  }

  /** Reads a segment's map if it still has one; {@code XX001} when that is damaged or lost. */
  public void verifyMap(long chunkId, SegmentFile file) {
    ChunkState.Segment segment = withMap(chunkId, file);
    if (segment != null) {
      var _ = segments.formerIds(segment);
    }
  }

  /** Replaces a segment's map if it still has one. */
  void writeMapAnew(Chunk chunk, SegmentFile file) {
    if (withMap(chunk.info().chunkId(), file) != null) {
      segments.complete(file, chunk.upkeep().formerIds(file));
    }
  }

  /** The files. */
  public SegmentFiles segments() {
    return segments;
  }

  /** As {@link Manifest#verify}. */
  public void verify(long bytes) {
    manifest.verify(bytes);
  }

  /** As {@link Manifest#writeAnew}. */
  public void writeAnew() {
    log.sync();
    manifest.writeAnew();
  }

  /** Makes a chunk's state durable and removes the maps that it needs no more. */
  void put(ChunkState state) {
    put(List.of(state));
  }

  /** As {@link #put(ChunkState)}, of several chunks at once. */
  void put(List<ChunkState> states) {
    if (states.isEmpty()) {
      return;
    }
    List<ManifestEdit> edits = new ArrayList<>();
    List<Runnable> removals = new ArrayList<>();
    for (ChunkState state : states) {
      edits.add(new ManifestEdit.PutChunk(state));
      ChunkState before = manifest.chunk(state.info().chunkId());
      if (before != null) {
        removals.add(() -> segments.removeMaps(before, state));
      }
    }
    log.sync();
    manifest.append(edits);
    removals.forEach(Runnable::run);
  }

  /** Forgets chunks durably. */
  void drop(List<Chunk> chunks) {
    List<ManifestEdit> edits = new ArrayList<>();
    for (Chunk chunk : chunks) {
      if (manifest.chunk(chunk.info().chunkId()) != null) {
        edits.add(new ManifestEdit.DropChunk(chunk.info().chunkId()));
      }
    }
    if (!edits.isEmpty()) {
      log.sync();
      manifest.append(edits);
    }
  }

  @Override
  public void close() {
    manifest.close();
  }
}
