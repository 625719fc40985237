package org.orrery.cluster.raft;

import java.io.IOException;
import org.orrery.base.seam.Clock;

/**
 * The state that a node has in every role: its ballot and journal, a clock, and a way to the other
 * nodes.
 */
final class Seat {

  private final Journal journal;
  private final TwoPlaceFile ballotFile;
  private final Transport transport;
  private final Clock clock;
  private final long originNanos;
  private Ballot ballot;
  private long commitIndex;
  private Fitness fitness = Fitness.UNKNOWN;

  Seat(Journal journal, Ballot ballot, TwoPlaceFile ballotFile, Transport transport, Clock clock) {
    this.journal = journal;
    this.ballot = ballot;
    this.ballotFile = ballotFile;
    this.transport = transport;
    this.clock = clock;
    this.originNanos = clock.nanos() - Timing.STUCK_NANOS;
  }

  /** Monotonic nanoseconds, such that 0 is long ago. Any thread. */
  long now() {
    return clock.nanos() - originNanos;
  }

  Journal journal() {
    return journal;
  }

  Ballot ballot() {
    return ballot;
  }

  long term() {
    return ballot.term();
  }

  String name() {
    return ballot.self().name();
  }

  boolean isSelf(Member member) {
    return member.name().equals(name());
  }

  /** Makes a term and a vote durable. */
  void promise(long term, String vote) throws IOException {
    Ballot next = ballot.with(term, vote);
    ballotFile.set(next.encode());
    ballot = next;
  }

  long commitIndex() {
    return commitIndex;
  }

  void commit(long index) {
    commitIndex = Math.max(commitIndex, index);
  }

  Fitness fitness() {
    return fitness;
  }

  void setFitness(Fitness now) {
    fitness = now;
  }

  Transport transport() {
    return transport;
  }

  void send(String node, RaftMessage message) {
    var envelope = new Envelope(ballot.cluster(), ballot.incarnation(), ballot.term(), message);
    if (message.isAnswer()) {
      transport.answer(node, envelope);
    } else {
      transport.ask(node, envelope);
    }
  }

  void close() throws IOException {
    try (ballotFile) {
      journal.close();
    }
  }
}
