package org.orrery.cluster.replica;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.DiskErrors;
import org.orrery.cluster.keepers.CopyShortcuts;
import org.orrery.cluster.keepers.Keeping;
import org.orrery.cluster.raft.EntryId;
import org.orrery.cluster.raft.JournalEntry;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.cluster.raft.RaftView;
import org.orrery.cluster.replica.CopyMessages.Listing;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that changes a replica's files: by committed changes, or by copying the leader's.
 *
 * <p>A change that meets a full disk is tried again, until a copy would give room ({@link
 * FullVolume}). After any other error nobody knows what the files hold: the replica stalls until
 * another node serves, and then copies that node's files.
 */
final class Applier implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

  /** The files are synced after so many bytes of changes. */
  private static final long UNMARKED_BYTES_MAX = 16 << 20;

  /** And after a pause, or when there was none for this long. */
  private static final long UNMARKED_NANOS_MAX = 10_000_000_000L;

  private static final long RETRY_NANOS = 500_000_000L;

  /** After a copy has met a full disk, the next counts as going on once it has got so much. */
  private static final long GOING_BYTES_MIN = 32 << 20;

  private final RaftNode raft;
  private final Replica replica;
  private final FileSource source;
  private final SharedFiles shared;
  private final Function<Peer, FileCopy> copies;
  private final FullVolume fullVolume;
  private final Keeping keeping;
  private final MemberNodes nodes;
  private final Clock clock;
  private final Executor threads;

  /** Held while the files change. */
  private final ReentrantLock changing = new ReentrantLock(true);

  private long markedNanos;

  /** What the log has said last of an attempt that is repeated. */
  private @Nullable String complaint;

  private volatile long appliedIndex;

  /** The latest attempt, until one succeeds. */
  private volatile @Nullable FileCopy latestCopy;

  private volatile boolean isFull;
  private volatile boolean isDistrusted;
  private volatile boolean isBroken;

  Applier(
      RaftNode raft,
      Replica replica,
      FileSource source,
      SharedFiles shared,
      Function<Peer, FileCopy> copies,
      FullVolume fullVolume,
      Keeping keeping,
      MemberNodes nodes,
      Clock clock,
      Executor threads) {
    this.raft = raft;
    this.replica = replica;
    this.source = source;
    this.shared = shared;
    this.copies = copies;
    this.fullVolume = fullVolume;
    this.keeping = keeping;
    this.nodes = nodes;
    this.clock = clock;
    this.threads = threads;
    this.appliedIndex =
        replica.mark().use() == ReplicaMark.Use.REPLICA ? replica.mark().id().index() : -1;
    this.markedNanos = clock.nanos();
  }

  /** Whether the next change cannot be made, or a copy waits for space. Any thread. */
  boolean isStalled() {
    FileCopy copy = latestCopy;
    return copy == null ? isFull || isBroken : isFull && copy.sentBytes() < GOING_BYTES_MIN;
  }

  /** The files hold all changes up to this one; -1 while they are of no use. Any thread. */
  long appliedIndex() {
    return isBroken ? -1 : appliedIndex;
  }

  /** As {@link ReplicaMark#wholeIndex}. Any thread. */
  long wholeIndex() {
    return replica.mark().wholeIndex();
  }

  /** Has the files compared with the leader's, as soon as another node serves. */
  void distrust() {
    isDistrusted = true;
  }

  /**
   * Begins a copy for another replica, also before this node's first commit as the leader: that may
   * need the copier. Any thread.
   *
   * @param committed a change that later listings should include
   */
  Listing list(EntryId committed) throws IOException {
    if (!raft.view().isElected()) {
      throw new IOException("this node does not lead");
    }
    raft.learnCommitted(committed);
    changing.lock();
    try {
      if (isBroken || replica.mark().use() != ReplicaMark.Use.REPLICA) {
        throw new IOException("this node's files are of no use");
      }
      // Files show committed changes only, and a leader's journal has all of those.
      return source.list(replica.applied(), Math.min(replica.repeatedEnd(), raft.lastIndex()));
    } finally {
      changing.unlock();
    }
  }

  @Override
  public void run() {
    try {
      while (!raft.isStopped()) {
        if (!step()) {
          clock.sleepUntil(clock.nanos() + RETRY_NANOS / 10);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    if (!isFull && !isBroken && replica.mark().use() == ReplicaMark.Use.REPLICA) {
      boolean _ = apply(List.of(), true);
    }
  }

  /** False when there is nothing to do for now. */
  private boolean step() throws InterruptedException {
    RaftView view = raft.view();
    if ((isBroken || isDistrusted) && view.isServed() && raft.uninstall(view.term())) {
      isDistrusted = false;
    }
    boolean isDone;
    if (raft.needsInstall()) {
      Peer leader = view.leaderPeer();
      if (leader == null) {
        return false;
      }
      isDone = copyFrom(leader);
    } else if (isBroken) {
      return false;
    } else {
      List<JournalEntry> entries = raft.awaitCommitted();
      boolean isDue = clock.nanos() - markedNanos > UNMARKED_NANOS_MAX;
      isDone = apply(entries, isDue || replica.unmarkedBytes() > UNMARKED_BYTES_MAX);
      copyIfThatGivesRoom();
    }
    if (!isDone) {
      clock.sleepUntil(clock.nanos() + RETRY_NANOS);
    }
    return true;
  }

  private void copyIfThatGivesRoom() {
    RaftView view = raft.view();
    Peer leader = view.isElected() ? null : view.leaderPeer();
    if (leader == null || !isFull) {
      fullVolume.noteRoom();
      return;
    }
    try {
      long gain = fullVolume.gainByCopy(leader);
      if (gain > 0 && raft.uninstall(view.term())) {
        LOG.info("cluster.copy_gives_room bytes={}", gain);
        isFull = false;
      }
    } catch (IOException | OrreryException e) {
      // A leader of an earlier version refuses the question, and so does one that is lost.
      LOG.debug("cluster.sizes_unknown", e);
    }
  }

  private boolean apply(List<JournalEntry> entries, boolean isMarked) {
    changing.lock();
    try {
      replica.checkSync();
      make(entries);
      isFull = false;
      complaint = null;
      if (isMarked) {
        mark();
      }
      return true;
    } catch (IOException | OrreryException e) {
      isFull = isDiskFull(e);
      isBroken |= !isFull;
      complain("cluster.change_not_made", e);
      return false;
    } finally {
      changing.unlock();
    }
  }

  private static boolean isDiskFull(Exception error) {
    return error instanceof IOException disk && DiskErrors.isDiskFull(disk);
  }

  private void make(List<JournalEntry> entries) throws IOException {
    try {
      for (JournalEntry entry : entries) {
        source.reaching(entry.index());
        replica.make(entry);
      }
    } finally {
      if (!entries.isEmpty()) {
        appliedIndex = replica.applied().id().index();
        raft.applied(appliedIndex);
      }
    }
  }

  private void mark() throws IOException {
    if (raft.isStopped()) {
      replica.sync();
    } else {
      replica.beginSync(threads);
    }
    markedNanos = clock.nanos();
  }

  private boolean copyFrom(Peer leader) {
    long begin = clock.nanos();
    try (FileCopy copy = copies.apply(leader)) {
      latestCopy = copy;
      EntryId reached = reached();
      Listing listing = copy.list(reached);
      if (listing.applied().id().index() < reached.index()) {
        // The copy would remove later files, and other nodes may count on this node's.
        throw new IOException("the leader's files are behind this node's");
      }
      appliedIndex = -1;
      nodes.setListed(listing.applied().members());
      CopyShortcuts shortcuts = keeping.beginCopy(leader.name(), listing.applied().id().index());
      beginCopy();
      if (!isFull) {
        LOG.info("cluster.copying from={} files={}", leader.name(), listing.files().size());
      }
      ReplicaMark copied = copy.copy(listing, shared, shortcuts::settle);
      if (!raft.install(copied.applied(), () -> replica.endCopy(copied))) {
        return false;
      }
      keeping.endCopy();
      appliedIndex = copied.id().index();
      LOG.info(
          "cluster.copied from={} bytes={} micros={}",
          leader.name(),
          copy.sentBytes(),
          (clock.nanos() - begin) / 1_000);
      isBroken = false;
      isFull = false;
      latestCopy = null;
      complaint = null;
      return true;
    } catch (IOException | OrreryException e) {
      isFull = isDiskFull(e);
      complain("cluster.copy_failed", e);
      return false;
    }
  }

  /** The committed change before which neither the files nor the journal can go back. */
  private EntryId reached() {
    replica.awaitMark();
    EntryId marked = replica.mark().id();
    EntryId base = raft.base();
    return base.index() > marked.index() ? base : marked;
  }

  private void beginCopy() throws IOException {
    changing.lock();
    try {
      source.endAll();
      replica.beginCopy();
    } finally {
      changing.unlock();
    }
  }

  /** Says once what goes wrong again and again. */
  private void complain(String event, Exception error) {
    String text = String.valueOf(error.getMessage());
    if (!text.equals(complaint) && !raft.isStopped()) {
      complaint = text;
      if (isBroken) {
        LOG.error("{}", event, error);
      } else {
        LOG.warn("{}: {}", event, text);
      }
    }
  }
}
