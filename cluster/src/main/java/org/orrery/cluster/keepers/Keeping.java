package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.StoredFile;
import org.orrery.cluster.keepers.KeeperMessages.Question;
import org.orrery.cluster.keepers.KeeperMessages.Span;
import org.orrery.storage.api.cluster.ChunkPlacement;
import org.orrery.storage.api.cluster.EverywherePlacement;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.manifest.AtomicFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's part in the keeping of chunks; puts the package together. Safe for all threads. */
public final class Keeping implements ChunkPlacement {

  private static final Logger LOG = LoggerFactory.getLogger(Keeping.class);

  /** The pages of files that are away may take this part of the divisible heap. */
  private static final int PAGES_HEAP_DIVISOR = 16;

  /** Where the placement is among the shared files. Nodes of older versions replicate it too. */
  public static final Path PLACEMENT = Path.of("manifest", "placement");

  /**
   * The settings; each is read when it is needed.
   *
   * @param spareNanos how long a node keeps a new segment of a chunk that it is no keeper of
   * @param deadNanos how long a node may be silent before its copies are made anew; 0 for ever
   * @param isUnavailable whether an operator has taken a node out of use
   */
  public record Options(
      LongSupplier spareNanos, LongSupplier deadNanos, Predicate<String> isUnavailable) {}

  private final KeeperNodes nodes;
  private final Options options;
  private final Clock clock;
  private final Rng rng;
  private final PlacementFile placement;
  private final AwayReads reads;
  private final KeptFiles files;
  private final KeeperDesk desk;
  private final Fetcher fetcher;
  private final Keeper keeper;
  private final ChunkPlacement everywhere;

  /** The placer of the term that this node leads, or has just ceased to lead. */
  private final AtomicReference<@Nullable Placer> placer = new AtomicReference<>();

  /**
   * Reads what a disk has, and removes what crashes have left.
   *
   * @param directories the directories that may have segments
   * @param threads runs each task on a thread of its own
   */
  public Keeping(
      FileStore disk,
      List<Path> directories,
      KeeperNodes nodes,
      Options options,
      Executor threads,
      Clock clock,
      Rng rng)
      throws IOException {
    this.nodes = nodes;
    this.options = options;
    this.clock = clock;
    this.rng = rng;
    this.placement = new PlacementFile(disk, PLACEMENT);
    this.reads =
        new AwayReads(placement, nodes, clock, HeapGuard.divisibleBytes() / PAGES_HEAP_DIVISOR);
    this.files = new KeptFiles(disk, directories, clock, reads, nodes::distrustFiles);
    this.fetcher = new Fetcher(files, reads, nodes, clock);
    this.desk = new KeeperDesk(files, placement, fetcher, nodes, clock);
    this.keeper =
        new Keeper(files, placement, desk, reads, fetcher, nodes, options, threads, clock, rng);
    this.everywhere = new EverywherePlacement(nodes::members);
    files.tidy();
    placement.refresh();
  }

  /** The files, for the changes that all nodes agree on. */
  public FileStore files() {
    return files;
  }

  /** The files, for readers beside the engine. */
  public FileStore readOnlyFiles() {
    return new ReadOnlyFiles(files, this);
  }

  /** The body of the thread that fetches, gives up and scrubs copies until the node stops. */
  public Runnable keeper() {
    return keeper;
  }

  /** Whether this node may lack files of chunks that it should keep. */
  public boolean isLacking() {
    return keeper.isLacking();
  }

  /** See {@link HangingReads#isAny}. */
  public boolean hasHangingRead() {
    return files.reads().isAny();
  }

  /** Has other nodes asked for bytes before this one, for a while. */
  public void askLast(String node) {
    reads.shun(node);
  }

  /** Answers another node. */
  public byte[] answer(KeeperNodes.Call call, byte[] request) throws IOException {
    return switch (call) {
      case INSPECT -> desk.inspect(Question.decode(request)).encode();
      case READ -> desk.read(Span.decode(request));
      case ROOM -> desk.room().encode();
    };
  }

  /** A copy of the leader's files begins, as they were after a change. */
  public CopyShortcuts beginCopy(String leader, long listedIndex) {
    keeper.expectStubs();
    files.setCopying(true);
    return new CopyShortcuts(files, placement, desk, nodes, leader, listedIndex);
  }

  /** The copy is durable. */
  public void endCopy() {
    keeper.expectStubs();
    files.setCopying(false);
  }

  /**
   * A reader has met damage in a segment: puts a sound copy on this node's disk.
   *
   * @return false when the file is none of the segments, or all copies are damaged
   * @throws OrreryException {@code 58030} when no node gives a sound copy now; the file is not to
   *     be given up for that, because a node that does not answer may have one
   */
  public boolean repair(Path path) {
    KeptFile file = files.find(path);
    try {
      if (file != null && isSuspect(file)) {
        fetcher.replace(file);
      }
      return file != null;
    } catch (IOException e) {
      throw AtomicFiles.error("repair", e);
    } catch (OrreryException e) {
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      return false;
    }
  }

  /** Writes another node's copy of a segment. */
  public interface Download {
    /** Fills an empty file, and says whether its bytes are sound. */
    boolean into(StoredFile target) throws IOException;
  }

  /**
   * Puts a download in place of a damaged or missing segment. A segment that is given up, replaced
   * or removed meanwhile needs it no more.
   *
   * @return false when the download is not sound; nothing has changed then
   */
  public boolean restore(Path path, Download download) throws IOException {
    KeptFile before = files.find(path);
    Path part = files.partOf(path);
    try {
      try (StoredFile target = files.disk().open(part, FileStore.Mode.CREATE)) {
        if (!download.into(target)) {
          return false;
        }
        target.sync();
      }
      files.install(path, before, part);
      return true;
    } finally {
      boolean _ = files.disk().delete(part);
    }
  }

  /** As {@link FileStore#replaceDamaged}. */
  public boolean replaceDamaged(Path path) {
    KeptFile file = files.find(path);
    try {
      if (file == null || !isSuspect(file)) {
        return false;
      }
      fetcher.replace(file);
      return true;
    } catch (IOException | OrreryException e) {
      LOG.warn("cluster.file_not_restored file={}", path, e);
      return false;
    }
  }

  /** Whether damage that a reader has met may be of the copy that was read. */
  private boolean isSuspect(KeptFile file) throws IOException {
    if (file.away() != null) {
      return true;
    }
    desk.verify(file);
    return file.isDamaged();
  }

  /**
   * No node has given a sound copy of a damaged segment: checks that it may be given up as lost.
   *
   * @param unanswered the nodes that have not said what they have, each with the reason
   * @throws OrreryException {@code 58030} when one of them is a keeper, and so may have a copy
   */
  public void requireAnswered(Path path, Map<String, String> unanswered) {
    KeeperSet assignment = placement.of(SegmentFiles.chunkOf(path.getFileName().toString()));
    List<String> keepers = assignment == null ? nodes.members() : assignment.keepers();
    if (keepers.stream().anyMatch(unanswered::containsKey)) {
      throw AtomicFiles.error("repair", reads.unreachable(path, unanswered));
    }
  }

  /** Begins to place chunks in a term that this node leads; the caller runs the placer. */
  public Placer lead(Placer.Term term, PlacedTables tables) {
    var next = new Placer(term, tables, files, placement, nodes, options, clock, rng);
    placer.set(next);
    return next;
  }

  /** Forgets a placer whose term is over, and with it that term's engine. */
  public void retire(Placer former) {
    placer.compareAndSet(former, null);
  }

  /**
   * The placer of the term that this node leads.
   *
   * @throws OrreryException {@code 55000} when it leads none, or does not serve yet
   */
  public Placer placer() {
    Placer present = placer.get();
    if (present == null || present.isOver()) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "this node does not place chunks now");
    }
    return present;
  }

  @Override
  public List<String> keepers(long chunkId) {
    Placer present = placer.get();
    KeeperSet assignment =
        present == null || present.isOver() ? placement.of(chunkId) : present.assignmentOf(chunkId);
    return assignment == null ? everywhere.keepers(chunkId) : assignment.keepers();
  }

  @Override
  public void keepOn(long chunkId, List<String> keepers, Runnable checkCancel) {
    placer().keepOn(chunkId, keepers, checkCancel);
  }
}
