package org.orrery.cluster.raft;

import java.util.List;
import org.orrery.storage.api.cluster.NodeStatus;
import org.orrery.storage.api.cluster.NodeStatus.Progress;
import org.orrery.storage.api.cluster.NodeStatus.Role;
import org.orrery.storage.api.cluster.NodeStatus.State;

/** What a node knows of the members, for people: a follower knows itself and its leader. */
final class Statuses {

  private Statuses() {}

  static List<NodeStatus> of(Seat seat, Consensus consensus) {
    Members members = seat.journal().members();
    if (members.find(seat.name()) == null) {
      members = members.with(Member.learner(seat.ballot().self()));
    }
    Following following = consensus.following();
    return members.all().stream()
        .filter(
            each ->
                consensus.leadership() != null
                    || seat.isSelf(each)
                    || (following != null && following.leader().equals(each.name())))
        .map(each -> seat.isSelf(each) ? own(each, seat, consensus) : other(each, consensus))
        .toList();
  }

  private static NodeStatus own(Member member, Seat seat, Consensus consensus) {
    Journal journal = seat.journal();
    Fitness fitness = seat.fitness();
    boolean isLeader = consensus.leadership() != null;
    State state = State.STREAMING;
    if (fitness.isStalled()) {
      state = State.FULL;
    } else if (!consensus.hasFiles()) {
      state = State.COPYING;
    } else if (!isLeader && consensus.following() == null) {
      state = State.UNREACHABLE;
    } else if (fitness.isLacking()) {
      state = State.COPYING;
    }
    var progress =
        new Progress(
            seat.term(),
            journal.last().index(),
            journal.durableIndex(),
            fitness.appliedIndex(),
            isLeader ? 0 : -1,
            0);
    return status(member, isLeader, state, progress, fitness);
  }

  private static NodeStatus other(Member member, Consensus consensus) {
    Leadership leadership = consensus.leadership();
    Feed feed = leadership == null ? null : leadership.feed(member.name());
    if (feed != null) {
      boolean isSame = feed.incarnation() == 0 || feed.incarnation() == member.incarnation();
      Member present = isSame ? member : Member.learner(member.peer());
      return status(present, false, feed.state(), feed.progress(), feed.fitness());
    }
    return status(member, true, State.STREAMING, Progress.UNKNOWN, Fitness.UNKNOWN);
  }

  private static NodeStatus status(
      Member member, boolean isLeader, State state, Progress progress, Fitness fitness) {
    return new NodeStatus(
        member.name(),
        member.peer().address(),
        isLeader ? Role.LEADER : member.votes() ? Role.FOLLOWER : Role.LEARNER,
        state,
        progress,
        fitness.freeBytes(),
        fitness.volumeBytes(),
        fitness.version());
  }
}
