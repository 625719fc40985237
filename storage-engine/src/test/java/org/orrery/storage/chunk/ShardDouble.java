package org.orrery.storage.chunk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.FileStore;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.MergeScope;
import org.orrery.storage.chunk.check.OrphanSweeper;
import org.orrery.storage.chunk.container.OpenSegments;
import org.orrery.storage.chunk.container.Quarantine;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.chunk.seal.CompactionLimits;
import org.orrery.storage.chunk.seal.Compactor;
import org.orrery.storage.chunk.seal.FrozenHot;
import org.orrery.storage.chunk.seal.FrozenStaged;
import org.orrery.storage.chunk.seal.MergeInput;
import org.orrery.storage.chunk.seal.MergedSegments;
import org.orrery.storage.chunk.seal.SealedHot;
import org.orrery.storage.chunk.seal.SealedStaged;
import org.orrery.storage.chunk.seal.Sealer;
import org.orrery.storage.chunk.seal.ToSeal;
import org.orrery.storage.manifest.AtomicFiles;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.manifest.Manifest;
import org.orrery.storage.manifest.ManifestEdit;
import org.orrery.storage.mvcc.GcHorizon;

/** What a shard does with one chunk: a log in memory, files, sealing, recovery. */
public final class ShardDouble {

  public static final Path SEGMENTS = Path.of("segments");
  public static final Path MANIFEST = Path.of("manifest");

  /** The log; survives crashes. */
  public final NavigableMap<Long, Consumer<Chunk>> log;

  public final GcHorizon horizon = new GcHorizon();
  public final SegmentFiles files;
  final Sealer sealer;
  public final Manifest manifest;
  public final Chunk chunk;
  long index;

  /** Starts over from what is in {@code store}, replaying {@code log}. */
  public ShardDouble(FileStore store, NavigableMap<Long, Consumer<Chunk>> log) {
    this(store, log, 64);
  }

  /** As the other, with {@code openMax} segments open when nobody reads them. */
  public ShardDouble(FileStore store, NavigableMap<Long, Consumer<Chunk>> log, int openMax) {
    this(store, log, openMax, Tables.INFO);
  }

  /** As the other, with these limits for open segments. */
  public ShardDouble(FileStore store, OpenSegments open) {
    this(store, new TreeMap<>(), open, Tables.INFO);
  }

  /** As the other, of any chunk. */
  ShardDouble(
      FileStore store, NavigableMap<Long, Consumer<Chunk>> log, int openMax, ChunkInfo info) {
    this(store, log, new OpenSegments(openMax, 1 << 20), info);
  }

  private ShardDouble(
      FileStore store, NavigableMap<Long, Consumer<Chunk>> log, OpenSegments open, ChunkInfo info) {
    this.log = log;
    files = new SegmentFiles(store, SEGMENTS, open, new Quarantine(() -> 0));
    sealer = new Sealer(files, horizon);
    createDirectories(store);
    manifest = Manifest.open(store, MANIFEST.resolve("shard"));
    OrphanSweeper.sweep(store, SEGMENTS, manifest.chunks());
    List<ChunkState> known = new ArrayList<>(manifest.chunks());
    chunk =
        known.isEmpty()
            ? new Chunk(info, Tables.CPU, horizon, 1)
            : Chunk.recover(known.getFirst(), horizon, files);
    log.tailMap(chunk.minReplayIndex(), true)
        .forEach(
            (at, entry) -> {
              entry.accept(chunk);
              index = at;
            });
    // A log that was purged to its end goes on where it ended.
    index = Math.max(index, chunk.minReplayIndex() - 1);
    chunk.upkeep().finishReplay();
  }

  private static void createDirectories(FileStore store) {
    try {
      store.createDirectories(SEGMENTS);
      store.createDirectories(MANIFEST);
    } catch (IOException e) {
      throw AtomicFiles.error("create", e);
    }
  }

  /** Logs an entry and applies it. */
  public long apply(Entry entry) {
    long at = ++index;
    log.put(at, target -> entry.apply(target, at));
    entry.apply(chunk, at);
    return at;
  }

  /** A log entry. */
  public interface Entry {
    void apply(Chunk chunk, long index);
  }

  public void seal(long now) {
    FrozenHot frozen = chunk.upkeep().rotate(index);
    if (frozen != null) {
      publish(sealer.seal(frozen), now);
    }
  }

  void publish(SealedHot sealed, long now) {
    put(chunk.upkeep().prepareSeal(sealed, index));
    chunk.upkeep().publishSegment(sealed, () -> now);
  }

  /** Takes rows of open transactions out and seals those that wait longest; null for none. */
  @Nullable SealedStaged sealStaged(ToSeal wanted) {
    chunk.upkeep().freezeStaged(index, wanted);
    List<FrozenStaged> frozen = chunk.upkeep().frozenStaged();
    return frozen.isEmpty() ? null : sealer.sealStaged(frozen.getFirst());
  }

  /** False when the transaction has ended, or has looked at rows that were sorted. */
  boolean publish(SealedStaged sealed) {
    ChunkState state = chunk.upkeep().prepareStaged(sealed, index);
    if (state != null && !sealed.isOutdated()) {
      SealedStaged.publishBy(List.of(sealed), () -> publish(sealed, state));
    } else {
      sealed.rows().discard();
      return false;
    }
    return true;
  }

  private void publish(SealedStaged sealed, ChunkState state) {
    put(state);
    chunk.upkeep().publishStaged(sealed, state);
  }

  /** Merges what is worth it; false when nothing is. */
  public boolean compact(CompactionLimits limits, long now) {
    MergeInput input = chunk.upkeep().planMerge(limits, true);
    if (input == null) {
      return false;
    }
    publish(merge(input), now);
    return true;
  }

  /** Merges all there is; false when there is nothing to do. */
  boolean compactFully(CompactionLimits limits, long now) {
    return compactNow(limits, MergeScope.ALL, now);
  }

  boolean compactNow(CompactionLimits limits, MergeScope scope, long now) {
    boolean isAny = false;
    MergeInput input = chunk.upkeep().planMergeNow(limits, scope);
    while (input != null) {
      publish(merge(input), now);
      isAny = true;
      input = chunk.upkeep().planMergeNow(limits, scope);
    }
    return isAny;
  }

  MergedSegments merge(MergeInput input) {
    MergedSegments merged = new Compactor(files, 1 << 30).merge(input, () -> false);
    if (merged == null) {
      throw new IllegalStateException("stopped");
    }
    chunk.upkeep().completeIndexes(merged, files);
    return merged;
  }

  void publish(MergedSegments merged, long now) {
    ChunkState state = chunk.upkeep().prepareMerge(merged, index);
    put(state);
    chunk.upkeep().publishMerge(merged, state, () -> now);
    merged.discardSources();
  }

  public void checkpoint() {
    ChunkState state = chunk.upkeep().checkpoint(index);
    List<SealedRows> dropped = chunk.upkeep().dropped();
    put(state);
    chunk.upkeep().checkpointed(state);
    chunk.upkeep().removeDropped(dropped);
  }

  private void put(ChunkState state) {
    ChunkState before = manifest.chunk(state.info().chunkId());
    manifest.append(List.of(new ManifestEdit.PutChunk(state)));
    if (before != null) {
      files.removeMaps(before, state);
    }
  }

  /** Forgets what no restart needs. */
  void purgeLog() {
    log.headMap(chunk.minReplayIndex()).clear();
  }
}
