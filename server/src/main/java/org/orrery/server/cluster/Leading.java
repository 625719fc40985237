package org.orrery.server.cluster;

import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.cluster.raft.RaftView;
import org.orrery.cluster.replica.ClusterMember;
import org.orrery.storage.api.cluster.NodeStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that runs an engine while its node leads. A term has one engine: when that fails, or
 * is to go, the term is ended too, so that nothing of it reaches the next engine's files.
 *
 * <pre>
 * follows ── elected ──► starts an engine ──► serves ── term over ──► abandons it ──► follows
 *                              └ fails           └ fails, or is drained ──► hands over ──┘
 * </pre>
 */
final class Leading implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(Leading.class);

  private static final long SECOND = 1_000_000_000L;

  /** A new cluster's first node serves alone after this long; copying its data may take hours. */
  private static final long FOUNDING_NANOS = 10 * SECOND;

  /** The session that asked for a drain gets its answer in this time. */
  private static final long DRAIN_NANOS = SECOND / 5;

  /** Sessions may finish their transactions in this time, while the others wait. */
  private static final long RELEASE_NANOS = SECOND / 2;

  /** Sessions say their last words in this time, and jobs note that they were cut off. */
  private static final long END_NANOS = 2 * SECOND;

  /** A node that cannot start an engine yet leads for this long: all nodes may be like that. */
  private static final long PASS_ON_NANOS = SECOND / 5;

  private static final long HAND_OVER_NANOS = 3 * SECOND;

  /** Between starts that fail: it may be the same on all nodes. */
  private static final long PAUSE_SECONDS_MAX = 10;

  private final ClusterMember member;
  private final RaftNode raft;
  private final Function<FileStore, Engine> engines;
  private final Relay relay;
  private final Signal signal;
  private final Scheduler scheduler;

  /** Null until clients may come, and again once they may not. */
  private volatile @Nullable Engine serving;

  private @Nullable Engine adopted;
  private int failedStarts;
  private volatile long drainedTerm;
  private volatile boolean isClosing;

  /**
   * Leads whenever the member does.
   *
   * @param adopted an engine that runs already, on the files of the present term
   */
  Leading(
      ClusterMember member,
      Function<FileStore, Engine> engines,
      Relay relay,
      Signal signal,
      Scheduler scheduler,
      @Nullable Engine adopted) {
    this.member = member;
    this.raft = member.raft();
    this.engines = engines;
    this.relay = relay;
    this.signal = signal;
    this.scheduler = scheduler;
    this.adopted = adopted;
    this.serving = adopted;
  }

  /** The engine that takes clients now. Any thread. */
  @Nullable Engine serving() {
    return serving;
  }

  /** Has another node lead in a moment. Any thread. */
  void drain(long term) {
    drainedTerm = term;
    signal.raise();
  }

  /** Has the thread end its engine, hand over and return. Any thread. */
  void stop() {
    isClosing = true;
    signal.raise();
  }

  @Override
  public void run() {
    if (adopted != null) {
      lead(raft.view().term());
    }
    while (signal.await(Long.MAX_VALUE, () -> isClosing || raft.view().isLeading()) && !isClosing) {
      lead(raft.view().term());
    }
    RaftView view = raft.view();
    if (view.isElected()) {
      leave(view.term(), "it stops");
    }
  }

  private boolean isOver(long term) {
    RaftView view = raft.view();
    return view.term() != term || !view.isLeading();
  }

  private void lead(long term) {
    Engine engine = adopted != null ? adopted : start(term);
    adopted = null;
    if (engine == null) {
      leave(term, "its engine did not start");
      return;
    }
    var _ = engine.end().thenRun(signal::raise);
    Scheduler.Task placing = member.place(term, engine.placedTables(), scheduler);
    // Waits for the predecessor's lease to end.
    if (raft.confirm(term)) {
      engine.expectArrivals();
      serving = engine;
      raft.setServing(term, true);
      signal.raise();
      LOG.info("cluster.serves term={}", term);
    }
    boolean _ =
        signal.await(
            Long.MAX_VALUE,
            () -> isOver(term) || engine.end().isDone() || drainedTerm == term || isClosing);
    serving = null;
    raft.setServing(term, false);
    String reason = isClosing ? "it stops" : "its engine has failed";
    if (drainedTerm == term) {
      reason = "it is drained";
      boolean _ = signal.await(DRAIN_NANOS, () -> isOver(term));
    }
    if (!hasMajority()) {
      raft.resign(term, "most nodes do not answer");
    }
    if (!isOver(term) && !engine.end().isDone()) {
      engine.release(RELEASE_NANOS, isClosing ? null : client -> relay.adopt(client, term));
    }
    end(engine, term, reason);
    try {
      placing.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Ends an engine and its term. Work that cannot stop halfway, such as a chunk's sealing, may
   * outlast the term. It changes no file then, but this node starts no other engine meanwhile.
   */
  private void end(Engine engine, long term, String reason) {
    // Sealing would only delay the next engine, which replays the log in about the same time.
    var _ = scheduler.spawn("engine-end", engine::abandon);
    BooleanSupplier hasEnded = engine.end()::isDone;
    if (!signal.await(END_NANOS, hasEnded)) {
      LOG.warn("cluster.engine_ends_slowly term={}", term);
    }
    leave(term, reason);
    while (signal.await(Long.MAX_VALUE, () -> hasEnded.getAsBoolean() || raft.view().isLeading())
        && !signal.await(PASS_ON_NANOS, hasEnded)) {
      leave(raft.view().term(), "its former engine has not ended");
    }
    boolean _ = engine.end().join();
  }

  private @Nullable Engine start(long term) {
    boolean _ =
        signal.await(FOUNDING_NANOS, () -> isClosing || isOver(term) || !isFounding(raft.view()));
    if (isClosing || isOver(term)) {
      return null;
    }
    try {
      Engine engine = engines.apply(member.files(term));
      failedStarts = 0;
      return engine;
    } catch (RuntimeException e) {
      if (!isOver(term)) {
        LOG.error("cluster.engine_not_started term={}", term, e);
        if (e instanceof OrreryException known && known.state() == SqlState.DATA_CORRUPTED) {
          member.distrustFiles();
        }
        long pause = Math.min(failedStarts++, PAUSE_SECONDS_MAX) * SECOND;
        boolean _ = signal.await(pause, () -> isClosing || isOver(term));
      }
      return null;
    }
  }

  /** Anything written before the others vote is lost with this node. */
  private static boolean isFounding(RaftView view) {
    return view.term() == 1 && view.members().voterCount() < view.members().all().size();
  }

  private boolean hasMajority() {
    long answering =
        raft.statuses().stream()
            .filter(node -> node.role() != NodeStatus.Role.LEARNER)
            .filter(node -> node.state() != NodeStatus.State.UNREACHABLE)
            .count();
    return answering > raft.view().members().voterCount() / 2;
  }

  /** Ends a term, if it is not over: for the fittest of the others, or for an election. */
  private void leave(long term, String reason) {
    if (failedStarts < 2 && raft.handOver(term, reason)) {
      boolean _ = signal.await(HAND_OVER_NANOS, () -> raft.view().term() != term);
    }
    raft.resign(term, reason);
  }
}
