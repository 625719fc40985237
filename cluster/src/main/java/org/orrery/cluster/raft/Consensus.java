package org.orrery.cluster.raft;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.seam.Rng;
import org.orrery.cluster.raft.RaftMessage.Append;
import org.orrery.cluster.raft.RaftMessage.Appended;
import org.orrery.cluster.raft.RaftMessage.TakeOver;
import org.orrery.cluster.raft.RaftMessage.Vote;
import org.orrery.cluster.raft.RaftMessage.Voted;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which role a node has, and when it changes. At most one of {@link Following}, {@link Candidacy}
 * and {@link Leadership} is there; a new term ends it. One thread at a time. After an {@link
 * IOException} nothing may be called any more.
 */
final class Consensus {

  private static final Logger LOG = LoggerFactory.getLogger(Consensus.class);

  private final Seat seat;
  private final Journal journal;
  private final Rng rng;

  private @Nullable Following following;
  private @Nullable Candidacy candidacy;
  private @Nullable Leadership leadership;

  /** False while this node must first copy the leader's files. */
  private boolean hasFiles;

  /** When a leader was last heard. A start counts too: the process before may have heard one. */
  private long heardNanos;

  private long campaignNanos;
  private long tickNanos;

  /** Whether a leader was known at the last tick. Messages may end its term before the next. */
  private boolean knewLeader;

  /** Why there is an election, for the log. */
  private String reason = "no leader was known";

  Consensus(Seat seat, Rng rng, boolean hasFiles) {
    this.seat = seat;
    this.journal = seat.journal();
    this.rng = rng;
    this.hasFiles = hasFiles;
    this.heardNanos = seat.term() == 0 ? 0 : seat.now();
    this.tickNanos = seat.now();
    campaignAfter(journal.members().voterCount() == 1 ? 0 : Timing.TRIAL_NANOS);
  }

  @Nullable Following following() {
    return following;
  }

  @Nullable Leadership leadership() {
    return leadership;
  }

  boolean hasFiles() {
    return hasFiles;
  }

  void dropFiles() {
    hasFiles = false;
    candidacy = null;
  }

  void installFiles() {
    hasFiles = true;
  }

  private void campaignAfter(long nanos) {
    campaignNanos = seat.now() + nanos + (long) (nanos * (rng.nextInt(1_000) / 2_000.0));
  }

  /** Does what is due. */
  void tick() throws IOException {
    long now = seat.now();
    if (now - tickNanos > Timing.UNREACHABLE_NANOS) {
      // This process has stood still; what the others said meanwhile is yet to be read.
      campaignNanos = Math.max(campaignNanos, now + Timing.UNREACHABLE_NANOS);
      if (leadership != null) {
        leadership.wake();
      }
      if (knewLeader) {
        LOG.warn("cluster.stood_still millis={}", (now - tickNanos) / 1_000_000);
      }
    }
    tickNanos = now;
    knewLeader = leadership != null || following != null;
    Leadership leading = leadership;
    seat.transport().connect(leading != null ? leading.peers() : others());
    if (leading != null) {
      leading.tick();
      String end = leading.reasonToEnd();
      if (end != null) {
        resign(end);
      }
      handOverWhenReady();
    } else if (now >= campaignNanos) {
      if (following != null) {
        loseLeader("is silent");
      }
      campaign(true);
    }
  }

  private List<Peer> others() {
    return journal.members().peers().stream()
        .filter(peer -> !peer.name().equals(seat.name()))
        .toList();
  }

  void received(String node, Envelope envelope) throws IOException {
    RaftMessage message = envelope.message();
    boolean isTrial = message instanceof Vote vote && vote.isTrial();
    if (envelope.term() > seat.term() && !isTrial) {
      resign("\"" + node + "\" knows a later term");
      seat.promise(envelope.term(), "");
    }
    boolean isCurrent = envelope.term() == seat.term();
    switch (message) {
      case Append append when isCurrent -> follow(node, append);
      case Append append ->
          // The answer's term tells the sender that it leads no more.
          seat.send(
              node,
              new Appended(
                  new RaftMessage.Stamp(-1, 0),
                  RaftMessage.Outcome.BEHIND,
                  append.previous().index(),
                  seat.fitness()));
      case Appended answer -> {
        if (isCurrent && leadership != null) {
          leadership.answered(node, envelope.incarnation(), answer);
          handOverWhenReady();
        }
      }
      case Vote vote -> vote(node, envelope.term(), vote);
      case Voted answer -> {
        if (candidacy != null) {
          candidacy.answered(node, envelope.incarnation(), answer);
          count(candidacy);
        }
      }
      case TakeOver _ -> {
        if (isCurrent) {
          following = null;
          reason = "\"" + node + "\" has handed over";
          campaign(false);
        }
      }
    }
  }

  private void follow(String node, Append append) throws IOException {
    Invariant.check(leadership == null, "a term has one leader");
    if (following == null) {
      following = new Following(seat, node);
      candidacy = null;
    }
    heardNanos = seat.now();
    campaignAfter(Timing.SILENCE_NANOS);
    hasFiles = following.take(append, hasFiles);
  }

  /**
   * A node's connection has ended. If the node is the leader, its process has most likely ended.
   */
  void hungUp(String node) throws IOException {
    Feed feed = leadership == null ? null : leadership.feed(node);
    if (feed != null) {
      feed.hungUp();
    }
    if (following == null || !following.leader().equals(node)) {
      return;
    }
    loseLeader("has hung up");
    long place =
        journal.members().all().stream()
            .filter(each -> each.votes() && !each.name().equals(node))
            .takeWhile(each -> !seat.isSelf(each))
            .count();
    campaignNanos = seat.now() + place * Timing.STAGGER_NANOS;
    if (place == 0) {
      campaign(true);
    }
  }

  private void loseLeader(String how) {
    reason = following == null ? reason : "\"" + following.leader() + "\" " + how;
    following = null;
  }

  private void vote(String node, long term, Vote vote) throws IOException {
    long now = seat.now();
    boolean isGranted = term >= seat.term() && !vote.last().isBehind(journal.last());
    if (vote.isTrial()) {
      boolean hasLeader =
          leadership != null || (following != null && now - heardNanos < Timing.SILENCE_NANOS);
      isGranted &= !hasLeader;
    } else {
      String given = seat.ballot().vote();
      isGranted &= given.isEmpty() || given.equals(node);
      if (isGranted) {
        seat.promise(term, node);
        campaignAfter(Timing.SILENCE_NANOS);
      }
    }
    long lease = Math.max(0, heardNanos + Timing.PROMISE_NANOS - now);
    seat.send(node, new Voted(vote.isTrial(), term, isGranted, lease));
  }

  private void campaign(boolean isTrial) throws IOException {
    campaignAfter(isTrial ? Timing.TRIAL_NANOS : Timing.ELECTION_NANOS);
    if (!hasFiles || !journal.members().votes(seat.name(), seat.ballot().incarnation())) {
      return;
    }
    if (!isTrial) {
      seat.promise(seat.term() + 1, seat.name());
    }
    if (!isTrial || candidacy == null || !candidacy.isTrial()) {
      candidacy = new Candidacy(seat, isTrial, heardNanos + Timing.PROMISE_NANOS);
    }
    String news = candidacy.news();
    if (news != null) {
      LOG.warn("cluster.no_majority: {}", news);
    }
    candidacy.ask();
    count(candidacy);
  }

  private void count(Candidacy votes) throws IOException {
    if (!votes.isWon()) {
      return;
    }
    if (votes.isTrial()) {
      campaign(false);
    } else {
      LOG.info("cluster.elected term={}: {}", seat.term(), reason);
      candidacy = null;
      leadership = new Leadership(seat, votes.predecessorNanos());
    }
  }

  /** Ends the present role. */
  void resign(String why) {
    if (leadership != null) {
      LOG.warn("cluster.resigned term={}: {}", seat.term(), why);
      campaignAfter(Timing.SILENCE_NANOS);
    }
    reason = why;
    leadership = null;
    following = null;
    candidacy = null;
  }

  /** Ends this node's leadership if it has chosen a successor that has been sent all entries. */
  void handOverWhenReady() {
    String next = leadership == null ? null : leadership.readySuccessor();
    if (next != null) {
      seat.send(next, new TakeOver());
      leadership = null;
      reason = "\"" + next + "\" has not taken over";
      campaignAfter(Timing.SILENCE_NANOS);
    }
  }

  /** More of the journal is durable. */
  void synced() {
    if (leadership != null) {
      leadership.commit();
    } else if (following != null) {
      following.synced();
    }
  }
}
