package org.orrery.cluster.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.Scheduler;
import org.orrery.storage.api.cluster.NodeStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's part in the agreement. Safe for all threads: one lock guards all state. Two threads
 * are its own, one for time and one that syncs the journal outside the lock. The user brings a
 * third, which acts on the entries that {@link #awaitCommitted} gives it.
 */
public final class RaftNode implements Transport.Receiver, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

  private static final int BATCH_BYTES = 1 << 20;

  /** How long {@link #awaitCommitted} waits at most. */
  private static final long IDLE_NANOS = 200_000_000;

  /** What a node tells. Called under its lock: must not wait, and must not call the node. */
  public interface Listener {

    /** {@link #view} has changed. */
    void changed();

    /** The node has stopped, because its files failed. A new one must read them. */
    void failed(Exception cause);
  }

  /** The world around a node. */
  public record Surroundings(
      FileStore files, Transport transport, Clock clock, Scheduler scheduler, Rng rng) {}

  /**
   * Up to which entry the user has acted, durably.
   *
   * @param members after that entry
   */
  public record Applied(EntryId id, Members members) {}

  /** A caller that waits for an index, or for a moment. */
  private record Waiter(long until, CompletableFuture<Boolean> done) {}

  private interface Step<T> {
    T take() throws IOException;
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition written = lock.newCondition();
  private final Condition committed = lock.newCondition();
  private final Seat seat;
  private final Journal journal;
  private final JournalFiles journalFiles;
  private final Consensus consensus;
  private final Listener listener;
  private final List<Scheduler.Task> threads = new ArrayList<>();
  private final Deque<Waiter> proposals = new ArrayDeque<>();
  private final Deque<Waiter> commits = new ArrayDeque<>();
  private final Deque<Waiter> confirmations = new ArrayDeque<>();

  /** Nodes of which the log has said that they are not understood. */
  private final Set<String> strangers = new HashSet<>();

  private long appliedIndex;

  /** Somebody waits until the entries up to this one are acted on. */
  private long awaitedIndex;

  private long idleEndNanos;
  private long nextTickNanos;
  private volatile boolean isStopped;
  private volatile RaftView view = RaftView.NONE;

  /** Until then no other node leads; 0 while this one does not. Written before {@link #view}. */
  private volatile long leaseEndNanos;

  private RaftNode(Seat seat, JournalFiles journalFiles, Consensus consensus, Listener listener) {
    this.seat = seat;
    this.journal = seat.journal();
    this.journalFiles = journalFiles;
    this.listener = listener;
    this.appliedIndex = seat.commitIndex();
    this.consensus = consensus;
  }

  /**
   * Reads a node's state; {@link #start} comes next.
   *
   * @param directory has the ballot
   * @param isInstalled false when the user has nothing to act on until it has called {@link
   *     #install}; of {@code applied} only the members count then
   * @throws OrreryException {@code XX001} when the journal is damaged
   */
  public static RaftNode open(
      Surroundings outside,
      Path directory,
      int journalFileBytes,
      Applied applied,
      boolean isInstalled,
      Listener listener)
      throws IOException {
    FileStore files = outside.files();
    Ballot ballot = Objects.requireNonNull(Ballot.find(files, directory), "no ballot");
    var journalFiles =
        new JournalFiles(files, directory.resolve(StoredJournal.DIRECTORY), journalFileBytes);
    Journal journal = Journal.open(journalFiles, outside.rng());
    try {
      if (isInstalled) {
        journal.resume(applied.id(), applied.members());
      } else {
        journal.assume(applied.members());
      }
      journalFiles.keepSpare();
      var ballotFile = TwoPlaceFile.open(files, directory.resolve(Ballot.FILE), ballot.encode());
      var seat = new Seat(journal, ballot, ballotFile, outside.transport(), outside.clock());
      seat.commit(isInstalled ? applied.id().index() : 0);
      var consensus = new Consensus(seat, outside.rng(), isInstalled);
      return new RaftNode(seat, journalFiles, consensus, listener);
    } catch (IOException | RuntimeException e) {
      journal.close();
      throw e;
    }
  }

  /** Starts the threads. */
  public void start(Scheduler scheduler, Clock clock) {
    threads.add(scheduler.spawn("raft-sync", this::keepSyncing));
    threads.add(scheduler.spawn("raft-time", () -> keepTime(clock)));
  }

  private void keepTime(Clock clock) {
    try {
      while (!isStopped) {
        long pauseNanos = ask(0L, this::keepPace);
        clock.sleepUntil(clock.nanos() + pauseNanos);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Does what is due; returns the time until more may be. */
  private long keepPace() throws IOException {
    if (seat.now() >= nextTickNanos) {
      nextTickNanos = seat.now() + Timing.TICK_NANOS;
      consensus.tick();
      // Entries that nobody waits for are acted on in batches.
      if (appliedIndex < usableIndex() || seat.now() >= idleEndNanos) {
        committed.signal();
      }
    }
    Leadership leadership = consensus.leadership();
    if (leadership != null) {
      leadership.sendEntries();
    }
    boolean isSoon = leadership != null && leadership.holdsBack();
    return isSoon ? Timing.PATIENCE_NANOS : nextTickNanos - seat.now();
  }

  private void keepSyncing() {
    while (!isStopped) {
      List<JournalFile> files = ask(List.of(), this::awaitWritten);
      try {
        for (JournalFile file : files) {
          file.sync();
        }
      } catch (IOException e) {
        stop(e);
      }
      run(
          () -> {
            journal.endSync();
            consensus.synced();
            return true;
          });
    }
  }

  private List<JournalFile> awaitWritten() {
    while (!journal.needsSync() && !isStopped) {
      written.awaitUninterruptibly();
    }
    return journal.beginSync();
  }

  private void run(Step<Boolean> step) {
    boolean _ = ask(false, step);
  }

  /** Takes a step under the lock, and tells those whom it concerns. A failure stops the node. */
  private <T> T ask(T whenStopped, Step<T> step) {
    lock.lock();
    try {
      if (isStopped) {
        return whenStopped;
      }
      T result = step.take();
      publish();
      return result;
    } catch (IOException | RuntimeException e) {
      stop(e);
      return whenStopped;
    } finally {
      lock.unlock();
    }
  }

  private void publish() {
    Leadership leadership = isStopped ? null : consensus.leadership();
    if (journal.needsSync()) {
      written.signal();
    }
    if (leadership != null
        && appliedIndex
            < Math.min(usableIndex(), Math.max(awaitedIndex, leadership.firstIndex()))) {
      committed.signal();
    }
    if (leadership == null || view.term() != seat.term()) {
      leaseEndNanos = 0;
      release(proposals, Long.MAX_VALUE, false);
      release(commits, Long.MAX_VALUE, false);
      release(confirmations, Long.MAX_VALUE, false);
    } else {
      long confirmed = leadership.confirmedNanos();
      leaseEndNanos = confirmed + Timing.LEASE_NANOS;
      release(commits, usableIndex(), true);
      release(proposals, appliedIndex, true);
      release(confirmations, confirmed + Timing.LEASE_NANOS, true);
    }
    RaftView next = isStopped ? RaftView.NONE : look(leadership, consensus.following());
    if (!next.equals(view)) {
      view = next;
      listener.changed();
    }
  }

  private RaftView look(@Nullable Leadership leadership, @Nullable Following following) {
    Members members = journal.members();
    Members committed = journal.membersAt(seat.commitIndex());
    if (leadership != null) {
      boolean isLeading = appliedIndex >= leadership.firstIndex();
      return new RaftView(
          seat.term(),
          seat.name(),
          true,
          isLeading,
          leadership.isServing(),
          false,
          members,
          committed);
    }
    String leader = following == null ? null : following.leader();
    boolean isServed = following != null && following.isLeaderServing();
    return new RaftView(
        seat.term(), leader, false, false, isServed, !consensus.hasFiles(), members, committed);
  }

  private static void release(Deque<Waiter> waiters, long reached, boolean result) {
    while (!waiters.isEmpty() && waiters.getFirst().until() <= reached) {
      waiters.removeFirst().done().complete(result);
    }
  }

  /** Files may get ahead of the own journal by no entry, or a start would not know of it. */
  private long usableIndex() {
    return consensus.hasFiles() ? Math.min(seat.commitIndex(), journal.durableIndex()) : 0;
  }

  private void stop(@Nullable Exception failure) {
    lock.lock();
    try {
      if (!isStopped) {
        isStopped = true;
        publish();
        written.signalAll();
        committed.signalAll();
        if (failure != null) {
          listener.failed(failure);
        }
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void received(String node, ByteBuffer message) {
    Envelope envelope;
    try {
      envelope = Envelope.decode(message);
    } catch (OrreryException e) {
      run(() -> ignore(node, e.message()));
      return;
    }
    run(
        () -> {
          if (envelope.cluster() != seat.ballot().cluster()) {
            return ignore(node, "it belongs to another cluster");
          }
          consensus.received(node, envelope);
          return true;
        });
  }

  private boolean ignore(String node, String why) {
    if (journal.members().find(node) != null && strangers.add(node)) {
      LOG.warn("cluster.node_ignored name={}: {}", node, why);
    }
    return false;
  }

  @Override
  public void hungUp(String node) {
    run(
        () -> {
          consensus.hungUp(node);
          return true;
        });
  }

  /** This node's view of the leadership. Costs next to nothing. */
  public RaftView view() {
    return view;
  }

  /** The members as this node knows them; none once it has stopped. */
  public List<NodeStatus> statuses() {
    return ask(List.of(), () -> Statuses.of(seat, consensus));
  }

  /** The last entry that the journal has. */
  public long lastIndex() {
    return ask(0L, () -> journal.last().index());
  }

  /** The entry before the oldest that the journal has. It is committed. */
  public EntryId base() {
    return ask(EntryId.START, journal::base);
  }

  /** Another node knows an entry to be committed, which a new leader may not know yet. */
  public void learnCommitted(EntryId id) {
    run(
        () -> {
          seat.commit(journal.has(id) ? id.index() : 0);
          return true;
        });
  }

  private @Nullable Leadership leadershipOf(long term) {
    return seat.term() == term ? consensus.leadership() : null;
  }

  /** What a leader does in its term; the default when that is over. */
  private interface Lead<T> {
    T take(Leadership leadership) throws IOException;
  }

  private <T> T lead(long term, T otherwise, Lead<T> step) {
    return ask(
        otherwise,
        () -> {
          Leadership leadership = leadershipOf(term);
          return leadership == null ? otherwise : step.take(leadership);
        });
  }

  /**
   * Makes an entry. Entries are in the order of the calls.
   *
   * @param body not empty, and not changed afterwards
   * @return true once the entry is committed and acted on here, which without {@link #hurry} takes
   *     until the next tick; false when the term ends before, and the entry may or may not count.
   *     Completed under the node's lock.
   */
  public CompletableFuture<Boolean> propose(long term, byte[] body) {
    return lead(
        term,
        CompletableFuture.completedFuture(false),
        leadership -> {
          var waiter = new Waiter(leadership.append(false, body), new CompletableFuture<>());
          proposals.add(waiter);
          return waiter.done();
        });
  }

  /** Has all entries until now acted on as soon as they are committed. */
  public void hurry() {
    run(
        () -> {
          awaitedIndex = journal.last().index();
          return true;
        });
  }

  /**
   * As the answer of {@link #propose} for all entries until now, but true as soon as they are
   * committed and in this node's journal. They may not have been acted on.
   */
  public CompletableFuture<Boolean> whenCommitted(long term) {
    return lead(
        term,
        CompletableFuture.completedFuture(false),
        _ -> {
          commits.add(new Waiter(journal.last().index(), new CompletableFuture<>()));
          return commits.getLast().done();
        });
  }

  /** Whether no other node leads by now. Waits for the others only when the lease has run out. */
  public boolean confirm(long term) {
    // In this order: a term's lease is never taken for an earlier term's lease.
    if (seat.now() < leaseEndNanos && view.term() == term) {
      return true;
    }
    return lead(
            term,
            CompletableFuture.completedFuture(false),
            leadership -> {
              if (confirmations.isEmpty()) {
                leadership.sendHeartbeats();
              }
              confirmations.add(new Waiter(seat.now() + 1, new CompletableFuture<>()));
              return confirmations.getLast().done();
            })
        .join();
  }

  /** Tells all whether this node, which leads a term, answers clients. */
  public void setServing(long term, boolean isServing) {
    boolean _ =
        lead(
            term,
            false,
            leadership -> {
              leadership.setServing(isServing);
              return true;
            });
  }

  /**
   * Adds learners or removes one member.
   *
   * @return false when another change is under way, or the term is over
   */
  public boolean changeMembers(long term, UnaryOperator<Members> change) {
    return lead(
        term,
        false,
        leadership -> {
          if (!leadership.canChangeMembers()) {
            return false;
          }
          Members next = change.apply(journal.members());
          if (!next.equals(journal.members())) {
            leadership.changeMembers(next);
          }
          return true;
        });
  }

  /** Whether this node leads and all changes of members are committed. */
  public boolean areMembersSettled(long term) {
    return lead(term, false, Leadership::canChangeMembers);
  }

  /** Whether this node leads, and another voter could at once. */
  public boolean hasSuccessor(long term) {
    return lead(term, false, leadership -> leadership.fittest() != null);
  }

  /** As {@link Leadership#canSpare}; false unless this node leads. */
  public boolean canSpare(String node, boolean isLeaving) {
    return lead(view.term(), false, leadership -> leadership.canSpare(node, isLeaving));
  }

  /** Has the fittest voter lead next, in a moment; false when there is none. */
  public boolean handOver(long term, String why) {
    return lead(
        term,
        false,
        leadership -> {
          Feed next = leadership.fittest();
          if (next != null) {
            leadership.chooseSuccessor(next, why);
            consensus.handOverWhenReady();
          }
          return next != null;
        });
  }

  /** Ends this node's term without a successor. */
  public void resign(long term, String why) {
    boolean _ =
        lead(
            term,
            false,
            _ -> {
              consensus.resign(why);
              return true;
            });
  }

  /** Says how this node is, for the leader to know. Its applied index is filled in here. */
  public void report(Fitness fitness) {
    run(
        () -> {
          seat.setFitness(fitness.applied(appliedIndex));
          return true;
        });
  }

  /**
   * The next committed entries; none after a fifth of a second without any. One thread, which calls
   * {@link #applied} for them before it asks again.
   */
  public List<JournalEntry> awaitCommitted() {
    return ask(
        List.of(),
        () -> {
          idleEndNanos = seat.now() + IDLE_NANOS;
          while (appliedIndex >= usableIndex() && seat.now() < idleEndNanos && !isStopped) {
            committed.awaitUninterruptibly();
          }
          return isStopped ? List.of() : journal.read(appliedIndex, usableIndex(), BATCH_BYTES);
        });
  }

  /** The user has acted on the entries up to one. */
  public void applied(long index) {
    run(
        () -> {
          appliedIndex = index;
          seat.setFitness(seat.fitness().applied(index));
          Leadership leadership = consensus.leadership();
          journal.release(leadership == null ? index : Math.min(index, leadership.sharedIndex()));
          return true;
        });
  }

  /** Whether the user needs the leader's state, because the entries that it lacks are gone. */
  public boolean needsInstall() {
    return ask(false, () -> !consensus.hasFiles());
  }

  /**
   * The user gives up its state, and calls {@link #install} later. Until then this node takes no
   * entries and is not a candidate.
   *
   * @return false when this node is the leader, or the term is over
   */
  public boolean uninstall(long term) {
    return ask(
        false,
        () -> {
          if (consensus.leadership() != null || seat.term() != term) {
            return false;
          }
          consensus.dropFiles();
          return true;
        });
  }

  /**
   * The user has another node's state, which is durable here. Later entries of the own journal
   * stay: the leader may have counted on them.
   *
   * @param keep notes the new state durably, once the journal fits it
   * @return false when the journal has given up entries after that state
   */
  public boolean install(Applied state, Keeper keep) {
    return ask(
        false,
        () -> {
          if (state.id().index() < journal.base().index()) {
            return false;
          }
          if (!journal.has(state.id())) {
            journal.restart(state.id());
          } else if (journal.durableIndex() < state.id().index()) {
            return false;
          }
          keep.keep();
          journal.resume(state.id(), state.members());
          appliedIndex = state.id().index();
          seat.commit(appliedIndex);
          consensus.installFiles();
          return true;
        });
  }

  /** Writes down that a state is installed. */
  public interface Keeper {
    void keep() throws IOException;
  }

  /**
   * Gives up old entries, and makes room for new ones. Takes its time outside the lock. One thread.
   *
   * @param durableIndex the user will not need the entries up to here again
   * @param tailBytes how much is kept for members that lack it
   * @param hasSpace whether the volume has room for another file
   */
  public void tidy(long durableIndex, long tailBytes, boolean hasSpace) {
    List<JournalFile> purged =
        ask(
            List.of(),
            () -> {
              long unwanted = Math.max(sharedIndex(), journal.firstIndexWithin(tailBytes) - 1);
              return journal.purge(Math.min(durableIndex, unwanted));
            });
    try {
      for (JournalFile file : purged) {
        journalFiles.giveBack(file);
      }
      if (hasSpace && !isStopped) {
        journalFiles.keepSpare();
      }
    } catch (IOException e) {
      stop(e);
    }
  }

  private long sharedIndex() {
    Leadership leadership = consensus.leadership();
    Following following = consensus.following();
    return leadership != null
        ? leadership.sharedIndex()
        : following != null ? following.sharedIndex() : 0;
  }

  public boolean isStopped() {
    return isStopped;
  }

  /** Ends all waits; every call answers from now on as if the node had never led. Idempotent. */
  public void stop() {
    stop(null);
  }

  /** Stops, and closes the files. No thread of the user's may be in {@link #tidy}. */
  @Override
  public void close() throws IOException {
    stop();
    try {
      for (Scheduler.Task thread : threads) {
        thread.join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    seat.close();
  }
}
