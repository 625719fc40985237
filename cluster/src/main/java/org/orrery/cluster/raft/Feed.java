package org.orrery.cluster.raft;

import java.io.IOException;
import java.util.List;
import org.orrery.cluster.raft.RaftMessage.Appended;
import org.orrery.cluster.raft.RaftMessage.Outcome;
import org.orrery.cluster.raft.RaftMessage.Stamp;
import org.orrery.storage.api.cluster.NodeStatus;

/**
 * What a leader sends one other node, and what it knows of that node. Entries are sent without
 * waiting for answers. After a refusal or a silence only empty messages are, until the node takes
 * one.
 */
final class Feed {

  /** Unanswered entries wait in the leader's memory, and heartbeats wait behind them. */
  private static final long WINDOW_BYTES = 4 << 20;

  private static final long WINDOW_ENTRIES = 2048;
  private static final int MESSAGE_BYTES = 128 << 10;

  /** A longer message costs by its bytes, so nothing is saved by gathering more. */
  private static final int GATHERED_BYTES_MAX = 32 << 10;

  /** Makes the messages; only the leadership knows all of their fields. */
  interface Appends {
    RaftMessage of(Stamp stamp, EntryId previous, List<JournalEntry> entries);
  }

  private final Peer peer;
  private final Seat seat;
  private final Appends appends;
  private long incarnation;
  private long sentIndex;
  private long durableIndex;
  private long round;
  private boolean isProbing;
  private Outcome outcome = Outcome.BEHIND;
  private Fitness fitness = Fitness.UNKNOWN;
  private long sentNanos;
  private long heardNanos;

  /** When the node was last sent entries. */
  private long fedNanos;

  /** When {@link #durableIndex} last grew. */
  private long reachedNanos;

  /** When the node last said that it had acted on more entries, or on all. */
  private long actedNanos;

  private boolean hasHungUp;

  /** Whether the node has said that it lacks only room, and has no leave to give up its files. */
  private boolean isFullWithFiles;

  /** Until when the node may give up its files, while its answers do not show that yet. */
  private long leaveEndNanos;

  /** When the latest message was sent that the node has answered. */
  private long confirmedNanos;

  Feed(Peer peer, Seat seat, Appends appends) {
    this.peer = peer;
    this.seat = seat;
    this.appends = appends;
    this.sentIndex = seat.journal().last().index();
    this.isProbing = true;
    this.leaveEndNanos = seat.now();
  }

  Peer peer() {
    return peer;
  }

  /** The incarnation of the answering node; 0 until it has answered. */
  long incarnation() {
    return incarnation;
  }

  long durableIndex() {
    return durableIndex;
  }

  long confirmedNanos() {
    return confirmedNanos;
  }

  long heardNanos() {
    return heardNanos;
  }

  Fitness fitness() {
    return fitness;
  }

  /** Whether the node gets entries as they are made. */
  private boolean keepsUp() {
    return !isProbing && seat.journal().bytesAfter(durableIndex) <= 2 * WINDOW_BYTES;
  }

  /** Whether the node answers, but its disk hangs: in a read, or it leaves entries undone. */
  private boolean hangs() {
    return fitness.hasHangingRead() || heardNanos - actedNanos > Timing.HANGING_NANOS;
  }

  /** Whether all entries are on their way. */
  boolean isSentAll() {
    return !isProbing && sentIndex == seat.journal().last().index();
  }

  /** Whether the node has entries that another lacks, or had the same entries sooner. */
  boolean isAheadOf(Feed other) {
    return !isProbing
        && (durableIndex > other.durableIndex
            || (durableIndex == other.durableIndex && reachedNanos < other.reachedNanos));
  }

  /** Whether the unsent entries are few, and the node has got others a moment ago. */
  boolean canWait() {
    return seat.now() - fedNanos < Timing.TICK_NANOS
        && seat.journal().bytesAfter(sentIndex) < GATHERED_BYTES_MAX;
  }

  /** Sends the entries that the node has not been sent, as far as it may have them. */
  void sendEntries() throws IOException {
    Journal journal = seat.journal();
    isProbing |= sentIndex < journal.base().index();
    while (!isProbing
        && sentIndex < journal.last().index()
        && (sentIndex == durableIndex
            || (sentIndex - durableIndex < WINDOW_ENTRIES
                && journal.bytesAfter(durableIndex) - journal.bytesAfter(sentIndex)
                    < WINDOW_BYTES))) {
      List<JournalEntry> entries = journal.read(sentIndex, journal.last().index(), MESSAGE_BYTES);
      send(entries);
      sentIndex += entries.size();
      fedNanos = sentNanos;
    }
  }

  void sendHeartbeat() {
    if (sentIndex < seat.journal().base().index()) {
      goBack(0);
    }
    send(List.of());
  }

  private void send(List<JournalEntry> entries) {
    sentNanos = seat.now();
    var stamp = new Stamp(round, sentNanos);
    seat.send(peer.name(), appends.of(stamp, seat.journal().id(sentIndex), entries));
  }

  void tick() {
    isProbing |= isSilent();
    if (seat.now() - sentNanos >= Timing.HEARTBEAT_NANOS) {
      sendHeartbeat();
    }
  }

  /** The node counts as silent until it answers again. */
  void hungUp() {
    hasHungUp = true;
  }

  private boolean isSilent() {
    return hasHungUp || seat.now() - heardNanos > Timing.UNREACHABLE_NANOS;
  }

  void answered(long senderIncarnation, Appended answer) {
    if (senderIncarnation != incarnation) {
      incarnation = senderIncarnation;
      durableIndex = 0;
      confirmedNanos = 0;
    }
    heardNanos = seat.now();
    hasHungUp = false;
    confirmedNanos = Math.max(confirmedNanos, answer.stamp().sentNanos());
    long applied = answer.fitness().appliedIndex();
    if (applied < 0 || applied != fitness.appliedIndex() || applied >= seat.commitIndex()) {
      actedNanos = heardNanos;
    }
    fitness = answer.fitness();
    isFullWithFiles &= fitness.isStalled() && answer.outcome() != Outcome.COPYING;
    if (answer.outcome() == Outcome.TAKEN) {
      reachedNanos = answer.index() > durableIndex ? heardNanos : reachedNanos;
      durableIndex = Math.max(durableIndex, answer.index());
      sentIndex = Math.max(sentIndex, durableIndex);
    }
    if (answer.stamp().round() != round) {
      return;
    }
    outcome = answer.outcome();
    if (outcome == Outcome.COPYING) {
      leaveEndNanos = heardNanos;
    }
    if (outcome != Outcome.TAKEN) {
      // A node that was restored from a copy of its directory lacks entries that it once had.
      durableIndex = Math.min(durableIndex, answer.index());
    }
    switch (outcome) {
      case TAKEN -> isProbing = false;
      case BEHIND -> {
        goBack(answer.index());
        sendHeartbeat();
      }
      case FULL, COPYING -> goBack(answer.index());
    }
  }

  private void goBack(long index) {
    Journal journal = seat.journal();
    sentIndex = Math.clamp(index, journal.base().index(), journal.last().index());
    isProbing = true;
    round++;
  }

  /** The node has files, and has asked whether it can be spared. */
  void asked(boolean getsLeave) {
    isFullWithFiles = !getsLeave;
    if (getsLeave) {
      leaveEndNanos = seat.now() + Timing.LEAVE_NANOS;
    }
  }

  /** Whether the node has files, and has or gets all entries that another has. */
  boolean standsInFor(Feed other) {
    return switch (state()) {
      case STREAMING -> seat.now() - leaveEndNanos >= 0;
      case FULL ->
          isFullWithFiles
              && !fitness.isLacking()
              && (keepsUp() || durableIndex >= other.durableIndex);
      default -> false;
    };
  }

  /** Whether the node acts on all entries, although it may have segments yet to fetch. */
  boolean actsOnEntries() {
    return !isSilent()
        && (outcome == Outcome.TAKEN || outcome == Outcome.BEHIND)
        && !fitness.isStalled()
        && fitness.appliedIndex() >= 0
        && !hangs()
        && keepsUp();
  }

  NodeStatus.State state() {
    if (isSilent()) {
      return NodeStatus.State.UNREACHABLE;
    }
    return switch (outcome) {
      case COPYING -> fitness.isStalled() ? NodeStatus.State.FULL : NodeStatus.State.COPYING;
      case FULL -> NodeStatus.State.FULL;
      case TAKEN, BEHIND ->
          fitness.isStalled()
              ? NodeStatus.State.FULL
              : !keepsUp() || hangs()
                  ? NodeStatus.State.CATCHUP
                  : fitness.isLacking() ? NodeStatus.State.COPYING : NodeStatus.State.STREAMING;
    };
  }

  NodeStatus.Progress progress() {
    return heardNanos == 0
        ? NodeStatus.Progress.UNKNOWN
        : new NodeStatus.Progress(
            seat.term(),
            sentIndex,
            durableIndex,
            fitness.appliedIndex(),
            seat.journal().bytesAfter(durableIndex),
            (seat.now() - heardNanos) / 1_000);
  }
}
