package org.orrery.cluster.raft;

import java.util.HashSet;
import java.util.Set;
import org.orrery.cluster.raft.RaftMessage.Voted;

/**
 * A node while it asks for votes in one term: on trial first, so that a lone doubter harms none.
 */
final class Candidacy {

  private final Seat seat;
  private final boolean isTrial;
  private final Set<String> supporters = new HashSet<>();
  private long predecessorNanos;

  /**
   * Begins with the node's own vote.
   *
   * @param predecessorNanos until when an earlier leader may count on this node
   */
  Candidacy(Seat seat, boolean isTrial, long predecessorNanos) {
    this.seat = seat;
    this.isTrial = isTrial;
    this.predecessorNanos = predecessorNanos;
    supporters.add(seat.name());
  }

  boolean isTrial() {
    return isTrial;
  }

  /** Until when an earlier leader may count on one of the supporters. */
  long predecessorNanos() {
    return predecessorNanos;
  }

  /** Asks the voters that have not said yes. */
  void ask() {
    for (Member member : seat.journal().members().all()) {
      if (member.votes() && !supporters.contains(member.name())) {
        seat.send(member.name(), new RaftMessage.Vote(isTrial, seat.journal().last()));
      }
    }
  }

  void answered(String node, long incarnation, Voted answer) {
    if (answer.isGranted()
        && answer.isTrial() == isTrial
        && answer.askedTerm() == seat.term()
        && seat.journal().members().votes(node, incarnation)) {
      supporters.add(node);
      predecessorNanos = Math.max(predecessorNanos, seat.now() + answer.leaseNanos());
    }
  }

  boolean isWon() {
    return supporters.size() > seat.journal().members().voterCount() / 2;
  }
}
