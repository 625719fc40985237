package org.orrery.server.cluster;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.raft.Peer;
import org.orrery.server.cluster.Survey.Answer;

/**
 * Finds out that a member was removed from its cluster while it was down or cut off. No leader
 * sends to such a node, so it has to ask. Until then it does no harm: the others count no vote of
 * it, and it serves clients only through a leader. One thread.
 */
final class RemovalWatch {

  private final Peer self;
  private final long cluster;
  private final Function<List<Peer>, Survey> surveys;
  private boolean wasUnlisted;

  RemovalWatch(Peer self, long cluster, Function<List<Peer>, Survey> surveys) {
    this.self = self;
    this.cluster = cluster;
    this.surveys = surveys;
  }

  /** Whether the node that serves does not list this one; false when none answers. */
  boolean isUnlisted(Survey members) {
    Answer leader = servingIn(members);
    if (leader == null) {
      // It may have joined after this node has last heard of the members.
      List<Peer> unknown =
          members.answers().stream()
              .filter(each -> each.node().cluster() == cluster)
              .flatMap(each -> each.node().peers().stream())
              .filter(peer -> !members.hasAsked(peer))
              .distinct()
              .toList();
      leader = servingIn(surveys.apply(unknown));
    }
    return leader != null && !leader.node().peers().contains(self);
  }

  private @Nullable Answer servingIn(Survey survey) {
    Answer leader = survey.serving();
    return leader != null && leader.node().cluster() == cluster ? leader : null;
  }

  /**
   * Asks, unless this node hears a leader. A replaced leader may not know that for a moment, nor of
   * a new member, so one answer is not enough.
   *
   * @return whether this node was unlisted now and at the last call
   */
  boolean isRemoved(boolean hearsLeader, List<Peer> members) {
    boolean before = wasUnlisted;
    wasUnlisted = !hearsLeader && isUnlisted(surveys.apply(members));
    return before && wasUnlisted;
  }
}
