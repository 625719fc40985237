package org.orrery.cluster;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.cluster.log.LogVerifier;
import org.orrery.cluster.meta.MetaShard;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.chunk.check.ChunkVerifier;
import org.orrery.storage.chunk.check.OrphanSweeper;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.manifest.AtomicFiles;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.manifest.Manifest;

/**
 * Verifies the files of a node that is not running, without changing them: the catalog's snapshot,
 * the log, each shard's manifest and checkpoint, and every segment from end to end. What a crash
 * may leave behind (files that nothing names, the torn end of the log or a manifest) is not damage.
 */
public final class NodeVerifier {

  private final FileStore files;
  private final Consumer<String> progress;
  private final Consumer<String> damage;
  private final LogVerifier log;
  private int damaged;
  private boolean hasCatalog = true;
  private boolean isSnapshotCurrent;

  /** The chunks in the catalog's snapshot; newer chunks are missing. */
  private final Map<Long, ChunkPlace> places = new HashMap<>();

  /**
   * A verifier of the node in {@code files}.
   *
   * @param progress told what was verified, a line each
   * @param damage told what is wrong, a line each
   */
  public NodeVerifier(FileStore files, Consumer<String> progress, Consumer<String> damage) {
    this.files = files;
    this.progress = progress;
    this.log = new LogVerifier(files, LocalNode.LOG_DIRECTORY);
    this.damage =
        line -> {
          damaged++;
          damage.accept(line);
        };
  }

  /** Whether there is a node at all. */
  public boolean isNode() {
    return !list(LocalNode.MANIFESTS).isEmpty() || !list(LocalNode.LOG_DIRECTORY).isEmpty();
  }

  private Collection<Path> list(Path directory) {
    try {
      return files.list(directory);
    } catch (IOException e) {
      throw AtomicFiles.error("list", e);
    }
  }

  /** Verifies everything; returns how much damage there is. */
  public int verify() {
    step("log", () -> log.verify() + " records");
    Watermarks marks = Watermarks.read(files);
    step("catalog", () -> verifyCatalog(marks));
    for (int shard = 1; shard <= NodeOptions.SHARDS; shard++) {
      int number = shard;
      step("shard " + shard, () -> verifyShard(number, marks));
    }
    return damaged;
  }

  /**
   * What is wrong with the files that a start reads, which segments are not among. Of files that
   * change meanwhile a line may be untrue.
   */
  static Set<String> damageOfStartFiles(FileStore files) {
    var verifier = new NodeVerifier(files, _ -> {}, _ -> {});
    Set<String> found = new TreeSet<>();
    // Read first: older marks are true as well.
    noteDamage("marks", () -> verifier.noteDamage(Watermarks.read(files), found), found);
    return found;
  }

  private void noteDamage(Watermarks marks, Set<String> found) {
    noteDamage("log", () -> log.verify(), found);
    noteDamage("catalog", () -> verifyCatalog(marks), found);
    for (int shard = 1; shard <= NodeOptions.SHARDS; shard++) {
      int number = shard;
      noteDamage("shard " + shard, () -> verifyMaps(number, marks), found);
    }
  }

  private static void noteDamage(String part, Runnable verify, Set<String> found) {
    try {
      verify.run();
    } catch (OrreryException e) {
      if (DiskErrors.isDamage(e)) {
        found.add(part + ": " + e.message());
      } else if (!(e.getCause() instanceof NoSuchFileException)) {
        throw e;
      }
    }
  }

  private void verifyMaps(int shard, Watermarks marks) {
    SegmentFiles segmentFiles = SegmentFiles.alone(files, LocalNode.segmentsOf(shard));
    for (ChunkState chunk : chunksOf(shard, marks)) {
      for (ChunkState.Segment segment : chunk.segments()) {
        var _ = segmentFiles.formerIds(segment);
      }
    }
  }

  private Collection<ChunkState> chunksOf(int shard, Watermarks marks) {
    log.require(LocalNode.needOf(files, shard, marks));
    return Manifest.read(files, LocalNode.manifestOf(shard), marks.editCount(shard));
  }

  private interface Step {
    String run();
  }

  private void step(String name, Step step) {
    try {
      progress.accept(name + ": " + step.run());
    } catch (OrreryException e) {
      damage.accept(name + ": " + e.message());
    }
  }

  private String verifyCatalog(Watermarks marks) {
    var meta = new MetaShard(files, LocalNode.MANIFESTS, NodeOptions.SHARDS);
    log.require(marks.need(MetaShard.GROUP, MetaShard.SNAPSHOT, meta.snapshotIndex()));
    hasCatalog = meta.snapshotIndex() > 0 || log.hasEntries(MetaShard.GROUP);
    isSnapshotCurrent = !log.hasEntriesAfter(MetaShard.GROUP, meta.snapshotIndex());
    meta.places().forEach(place -> places.put(place.info().chunkId(), place));
    return meta.places().size() + " chunks placed";
  }

  /** Merging and splitting change a chunk's range in the catalog alone. */
  private boolean hasFirstRange(ChunkState chunk, @Nullable ChunkPlace place) {
    return isSnapshotCurrent
        && place != null
        && place.info().rangeStart() == chunk.info().rangeStart()
        && place.info().rangeEnd() == chunk.info().rangeEnd();
  }

  /**
   * Only the catalog knows a chunk's number, and the table and range that it has by now. A chunk
   * that was moved to another table, as by a restore, may also have another time of creation there,
   * and a merge gives a chunk a later one.
   */
  private static boolean isAnother(ChunkInfo listed, ChunkInfo stored) {
    return listed.storageId() == stored.storageId()
        && listed.createdMicros() < stored.createdMicros();
  }

  private String verifyShard(int shard, Watermarks marks) {
    Collection<ChunkState> chunks = chunksOf(shard, marks);
    if (!hasCatalog && !chunks.isEmpty()) {
      damage.accept("shard %d: the snapshot of the catalog is missing".formatted(shard));
    }
    SegmentFiles segmentFiles = SegmentFiles.alone(files, LocalNode.segmentsOf(shard));
    var verifier =
        new ChunkVerifier(segmentFiles, line -> damage.accept("shard " + shard + ": " + line));
    int segments = 0;
    long away = 0;
    long rows = 0;
    for (ChunkState chunk : chunks) {
      segments += chunk.segments().size();
      away +=
          chunk.segments().stream()
              .filter(each -> segmentFiles.isAway(each.file().fileName()))
              .count();
      ChunkPlace place = places.get(chunk.info().chunkId());
      rows +=
          hasFirstRange(chunk, place) ? verifier.verify(chunk) : verifier.verifyInAnyRange(chunk);
      if (place != null && (place.shard() != shard || isAnother(place.info(), chunk.info()))) {
        damage.accept(
            "shard %d: chunk %d is another one in the catalog"
                .formatted(shard, chunk.info().chunkId()));
      }
    }
    List<Path> orphans = OrphanSweeper.orphans(files, LocalNode.segmentsOf(shard), chunks);
    for (Path orphan : orphans) {
      progress.accept("shard " + shard + ": extra file " + orphan);
    }
    return chunks.size()
        + " chunks, "
        + segments
        + " segments, "
        + rows
        + " rows"
        + (away == 0 ? "" : ", " + away + " segments on other nodes only")
        + (orphans.isEmpty() ? "" : ", " + orphans.size() + " files that the next start removes");
  }
}
