package org.orrery.cluster.raft;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.raft.RaftMessage.Voted;

/**
 * A node while it asks for votes in one term: on trial first, so that a lone doubter harms none.
 */
final class Candidacy {

  private final Seat seat;
  private final boolean isTrial;
  private final Set<String> supporters = new HashSet<>();

  /** What the latest answers say of the voters that are no supporters. */
  private final Map<String, String> objections = new HashMap<>();

  private final long beginNanos;
  private long predecessorNanos;
  private String told = "";

  /**
   * Begins with the node's own vote.
   *
   * @param predecessorNanos until when an earlier leader may count on this node
   */
  Candidacy(Seat seat, boolean isTrial, long predecessorNanos) {
    this.seat = seat;
    this.isTrial = isTrial;
    this.predecessorNanos = predecessorNanos;
    this.beginNanos = seat.now();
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
    if (answer.isTrial() != isTrial || answer.askedTerm() != seat.term()) {
      return;
    }
    if (!seat.journal().members().votes(node, incarnation)) {
      objections.put(node, "has lost its data and its vote");
    } else if (!answer.isGranted()) {
      objections.put(node, "has later changes or hears a leader");
    } else {
      supporters.add(node);
      predecessorNanos = Math.max(predecessorNanos, seat.now() + answer.leaseNanos());
    }
  }

  /** Why a long candidacy is not won; null while it is young, or when that was told already. */
  @Nullable String news() {
    if (seat.now() - beginNanos < Timing.ALONE_NANOS) {
      return null;
    }
    String reasons =
        seat.journal().members().all().stream()
            .filter(member -> member.votes() && !supporters.contains(member.name()))
            .map(Member::name)
            .map(name -> "\"" + name + "\" " + objections.getOrDefault(name, "does not answer"))
            .collect(Collectors.joining(", "));
    boolean isNew = !reasons.equals(told);
    told = reasons;
    return isNew ? reasons : null;
  }

  boolean isWon() {
    return supporters.size() > seat.journal().members().voterCount() / 2;
  }
}
