package org.orrery.cluster.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.keepers.KeeperNodes;
import org.orrery.cluster.keepers.Keeping;
import org.orrery.cluster.keepers.PlacedTables;
import org.orrery.cluster.keepers.Placer;
import org.orrery.cluster.raft.Ballot;
import org.orrery.cluster.raft.Fitness;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.cluster.raft.RaftView;
import org.orrery.cluster.replica.CopyMessages.Opening;
import org.orrery.cluster.replica.CopyMessages.Wanted;
import org.orrery.data.Wire;
import org.orrery.storage.api.cluster.NodeStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node among the replicas: its part in the agreement, its files, and the threads that look
 * after both. Safe for all threads.
 */
public final class ClusterMember implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterMember.class);

  private static final long UPKEEP_NANOS = 100_000_000;

  /**
   * A node ends only one term in this time for a read that hangs. Where all disks are that slow, a
   * change of leader mends nothing, and ends every transaction.
   */
  private static final long HANGING_PAUSE_NANOS = 600_000_000_000L;

  /** The journal keeps no more than this share of the volume for nodes that are away. */
  private static final int TAIL_VOLUME_SHARE = 16;

  /**
   * How a member is set up.
   *
   * @param version of the program, for people
   * @param journalFileBytes size of a file of the journal
   * @param tailBytesMax changes kept for a node that is away; one that lacks more copies files
   */
  public record Options(
      SharedFiles shared,
      String version,
      int journalFileBytes,
      long tailBytesMax,
      Keeping.Options keeping) {

    private static final int JOURNAL_FILE_BYTES = 16 << 20;
    private static final long TAIL_BYTES_MAX = 1L << 30;

    /** What a server uses. */
    public static Options standard(SharedFiles shared, String version, Keeping.Options keeping) {
      return new Options(shared, version, JOURNAL_FILE_BYTES, TAIL_BYTES_MAX, keeping);
    }
  }

  private final Ballot identity;
  private final FileStore files;
  private final NodeCalls calls;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Options options;
  private final RaftNode raft;
  private final RaftNode.Listener listener;
  private final MemberNodes nodes;
  private final Keeping keeping;
  private final FileSource source;
  private final Replica replica;
  private final FullVolume fullVolume;
  private final Applier applier;
  private final List<Scheduler.Task> threads = new ArrayList<>();
  private volatile DiskRoom room = DiskRoom.UNLIMITED;

  /** The last term that was to end for a read that hangs, and when; 0 for none. Upkeep only. */
  private long hangingTerm;

  private long hangingNanos;

  private ClusterMember(
      RaftNode.Surroundings outside,
      NodeCalls calls,
      Options options,
      RaftNode raft,
      RaftNode.Listener listener)
      throws IOException {
    var directory = new ClusterDirectory(outside.files(), outside.rng());
    this.identity = Objects.requireNonNull(directory.ballot());
    this.calls = calls;
    this.clock = outside.clock();
    this.scheduler = outside.scheduler();
    this.options = options;
    this.raft = raft;
    this.listener = listener;
    this.nodes = new MemberNodes(identity, raft, calls, clock, scheduler);
    this.keeping =
        new Keeping(
            outside.files(),
            options.shared().directories(),
            nodes,
            options.keeping(),
            body -> outside.scheduler().spawn("chunk-fetch", body),
            clock,
            outside.rng());
    this.files = keeping.files();
    this.source = new FileSource(files, options.shared(), clock, outside.rng());
    this.replica = new Replica(files, directory.mark(), raft.lastIndex(), source::leaving);
    long roomBytesMin = 2L * options.journalFileBytes();
    this.fullVolume = new FullVolume(identity, files, options.shared(), calls, clock, roomBytesMin);
    this.applier =
        new Applier(
            raft,
            replica,
            source,
            options.shared(),
            this::copyFrom,
            fullVolume,
            keeping,
            nodes,
            clock,
            this::spawnSync);
    nodes.follow(applier);
  }

  /**
   * Starts the member whose {@link ClusterDirectory} is among the files.
   *
   * @throws OrreryException {@code XX001} when its journal or mark is damaged
   */
  public static ClusterMember start(
      RaftNode.Surroundings outside, NodeCalls calls, Options options, RaftNode.Listener listener)
      throws IOException {
    ReplicaMark mark = new ClusterDirectory(outside.files(), outside.rng()).mark();
    if (mark.use() == ReplicaMark.Use.ALONE) {
      throw OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "this node has begun to leave its cluster")
          .withHint("Run \"orrery recover --alone\" again.");
    }
    RaftNode raft =
        RaftNode.open(
            outside,
            ClusterDirectory.PATH,
            options.journalFileBytes(),
            mark.applied(),
            mark.use() == ReplicaMark.Use.REPLICA,
            listener);
    try {
      var member = new ClusterMember(outside, calls, options, raft, listener);
      raft.start(outside.scheduler(), outside.clock());
      member.threads.add(
          outside.scheduler().spawn("replica-apply", () -> member.runOrFail(member.applier)));
      member.threads.add(outside.scheduler().spawn("replica-upkeep", member::keepUp));
      member.threads.add(
          outside
              .scheduler()
              .spawn("replica-keep", () -> member.runOrFail(member.keeping.keeper())));
      return member;
    } catch (IOException | RuntimeException e) {
      raft.close();
      throw e;
    }
  }

  private FileCopy copyFrom(Peer peer) {
    return new FileCopy(files, calls, identity.cluster(), peer, clock, this::spawnSync);
  }

  private void spawnSync(Runnable body) {
    var _ = scheduler.spawn("replica-sync", body);
  }

  private boolean restoreFrom(Peer peer, Path file, long bytes, int crc) throws IOException {
    try (FileCopy copy = copyFrom(peer)) {
      return keeping.restore(file, target -> copy.fetch(file, bytes, crc, target));
    }
  }

  private void runOrFail(Runnable body) {
    try {
      body.run();
    } catch (RuntimeException e) {
      fail(e);
    }
  }

  private void keepUp() {
    try {
      long volumeBytes = files.volumeBytes();
      while (!raft.isStopped()) {
        keepUp(files.freeBytes(), volumeBytes);
        clock.sleepUntil(clock.nanos() + UPKEEP_NANOS);
      }
    } catch (IOException | RuntimeException e) {
      fail(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void fail(Exception cause) {
    raft.stop();
    listener.failed(cause);
  }

  private void keepUp(long freeBytes, long volumeBytes) {
    boolean hasHangingRead = keeping.hasHangingRead();
    raft.report(
        new Fitness(
            -1,
            applier.isStalled(),
            freeBytes,
            volumeBytes,
            options.version(),
            keeping.isLacking(),
            hasHangingRead));
    RaftView view = raft.view();
    List<NodeStatus> all = view.isElected() ? raft.statuses() : List.of();
    nodes.watch(all);
    if (view.isElected()) {
      room = DiskRoom.of(all, volumeBytes);
      if (applier.isStalled()) {
        boolean _ = raft.handOver(view.term(), "its files take no changes");
      } else if (hasHangingRead && mayEndForRead(view.term())) {
        if (raft.handOver(view.term(), "a read of its disk hangs")) {
          hangingTerm = view.term();
          hangingNanos = clock.nanos();
        }
      } else if (DiskRoom.isBetterElsewhere(all, freeBytes, volumeBytes)) {
        boolean _ = raft.handOver(view.term(), "its volume is nearly full");
      }
    }
    source.expire();
    long tailBytes = Math.min(options.tailBytesMax(), volumeBytes / TAIL_VOLUME_SHARE);
    long markedIndex = replica.mark().id().index();
    boolean hasSpace = freeBytes > 4L * options.journalFileBytes();
    // Without the changes since its listing, a copy would have to begin again.
    raft.tidy(Math.min(markedIndex, source.unneededIndex()), tailBytes, false);
    // Even those go when the journal is larger than the free space.
    raft.tidy(markedIndex, freeBytes, hasSpace);
  }

  private boolean mayEndForRead(long term) {
    return hangingTerm == 0
        || hangingTerm == term
        || clock.nanos() - hangingNanos > HANGING_PAUSE_NANOS;
  }

  /** This node's identity. */
  public Ballot identity() {
    return identity;
  }

  /** The consensus, which knows the leader and the members. */
  public RaftNode raft() {
    return raft;
  }

  /** An engine could not start on these files: they are compared with the next leader's. */
  public void distrustFiles() {
    applier.distrust();
  }

  /**
   * Whether this node follows, with files that an engine could start on if they are sound. Waits a
   * little for the changes that they may show a part of.
   */
  public boolean followsWithFiles() {
    RaftView view = raft.view();
    return view.isServed() && !view.isElected() && nodes.awaitApplied(nodes.horizonIndex());
  }

  /**
   * As {@link #distrustFiles} for a follower, if commits can do without it during the copy.
   *
   * @return false when they cannot
   * @throws IOException when the leader does not answer
   */
  public boolean distrustFilesIfSpare() throws IOException {
    RaftView view = raft.view();
    Peer leader = view.isElected() ? null : view.leaderPeer();
    boolean isSpare = leader != null && fullVolume.getsLeave(leader);
    if (isSpare) {
      distrustFiles();
    }
    return isSpare;
  }

  /** Answers another member's request for files. */
  public byte[] answer(NodeCalls.Service service, byte[] request) throws IOException {
    if (Wire.decode(request, "request for files", ByteBuffer::getLong) != identity.cluster()) {
      throw new IOException("this node belongs to another cluster");
    }
    return switch (service) {
      case LIST_FILES -> applier.list(Opening.decode(request).committed()).encode();
      case MEASURE_FILES -> fullVolume.answer(request, raft);
      case READ_FILE -> source.read(Wanted.decode(request)).encode();
      case INSPECT_SEGMENTS ->
          keeping.answer(KeeperNodes.Call.INSPECT, MemberNodes.requestOf(request));
      case READ_SEGMENT -> keeping.answer(KeeperNodes.Call.READ, MemberNodes.requestOf(request));
      case REPORT_ROOM -> keeping.answer(KeeperNodes.Call.ROOM, MemberNodes.requestOf(request));
      default -> throw new IOException("this node does not answer " + service.method() + " now");
    };
  }

  /** Which nodes keep which chunks, and this node's files for readers beside the engine. */
  public Keeping keeping() {
    return keeping;
  }

  /** The files hold all changes up to this index of the journal; -1 while they are being copied. */
  public long appliedIndex() {
    return applier.appliedIndex();
  }

  /** Waits until {@link #appliedIndex} has reached an index; false when that takes too long. */
  public boolean awaitApplied(long index, long nanosMax) {
    return nodes.awaitApplied(index, nanosMax);
  }

  /** Starts the thread that places chunks in a term that this node leads, and ends with it. */
  public Scheduler.Task place(long term, PlacedTables tables, Scheduler scheduler) {
    Placer placer = keeping.lead(new Term(term), tables);
    return scheduler.spawn(
        "chunk-place",
        () -> {
          runOrFail(placer);
          keeping.retire(placer);
        });
  }

  /** The files for the engine of a term in which this node leads. */
  public FileStore files(long term) {
    return new Term(term).files();
  }

  /** What ends a session whose node no longer leads. */
  public static OrreryException deposed() {
    return DiskErrors.takenOver();
  }

  /** The agreement, for one term. */
  private final class Term implements Agreement, Placer.Term {

    private final long term;

    Term(long term) {
      this.term = term;
    }

    @Override
    public CompletableFuture<?> propose(Change change) {
      return orDeposed(raft.propose(term, change.encode()));
    }

    @Override
    public void hurry() {
      raft.hurry();
    }

    @Override
    public CompletableFuture<?> whenDurable() {
      return orDeposed(raft.whenCommitted(term));
    }

    private static CompletableFuture<?> orDeposed(CompletableFuture<Boolean> outcome) {
      return outcome.thenAccept(
          isInTerm -> {
            if (!isInTerm) {
              throw new CompletionException(ClusterMember.deposed());
            }
          });
    }

    @Override
    public void requireLeading() {
      if (!raft.confirm(term)) {
        throw deposed();
      }
    }

    @Override
    public boolean isOver() {
      RaftView view = raft.view();
      return view.term() != term || !view.isElected();
    }

    @Override
    public FileStore files() {
      return new ReplicatedFiles(files, this);
    }

    @Override
    public List<NodeStatus> nodes() {
      return raft.statuses();
    }

    @Override
    public OrreryException deposed() {
      return ClusterMember.deposed();
    }

    @Override
    public DiskRoom room() {
      return room;
    }

    @Override
    public boolean restore(Path file, long bytes, int crc) {
      if (files.isAway(file)) {
        return keeping.repair(file);
      }
      Map<String, String> unanswered = new TreeMap<>();
      for (NodeStatus node : raft.statuses()) {
        if (node.name().equals(identity.self().name())) {
          continue;
        }
        try {
          if (node.state() == NodeStatus.State.UNREACHABLE || !raft.confirm(term)) {
            unanswered.put(node.name(), "it was not asked");
          } else if (restoreFrom(new Peer(node.name(), node.address()), file, bytes, crc)) {
            LOG.warn("cluster.file_restored file={} from={}", file, node.name());
            return true;
          }
        } catch (IOException | OrreryException e) {
          LOG.warn("cluster.file_not_restored file={} from={}", file, node.name(), e);
          unanswered.put(node.name(), String.valueOf(e.getMessage()));
        }
      }
      keeping.requireAnswered(file, unanswered);
      return false;
    }

    @Override
    public boolean replaceDamaged(Path file) {
      return keeping.replaceDamaged(file);
    }
  }

  /** Stops; the files are durable afterwards as far as they have come. */
  @Override
  public void close() throws IOException {
    raft.stop();
    try (raft;
        replica) {
      for (Scheduler.Task thread : threads) {
        thread.join();
      }
      source.endAll();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
