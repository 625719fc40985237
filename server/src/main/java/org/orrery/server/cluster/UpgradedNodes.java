package org.orrery.server.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.NodeDescription;
import org.orrery.storage.api.cluster.NodeStatus;

/**
 * The nodes that have said that they speak this node's protocol. Nodes do not go back to older
 * versions. Safe for all threads.
 */
final class UpgradedNodes {
  private final Function<List<Peer>, Survey> survey;
  private final Set<Peer> known = ConcurrentHashMap.newKeySet();

  UpgradedNodes(Function<List<Peer>, Survey> survey) {
    this.survey = survey;
  }

  /** Asks the members that are not known yet, unless one of them cannot be reached. */
  boolean includeAll(List<NodeStatus> members, NodeDescription.Version own) {
    List<Peer> unknown = new ArrayList<>();
    for (NodeStatus member : members) {
      var peer = new Peer(member.name(), member.address());
      if (!known.contains(peer)) {
        if (member.state() == NodeStatus.State.UNREACHABLE) {
          return false;
        }
        unknown.add(peer);
      }
    }
    for (Survey.Answer answer : survey.apply(unknown).answers()) {
      if (answer.node().version().protocol() >= own.protocol()) {
        known.add(answer.asked());
      }
    }
    return known.containsAll(unknown);
  }
}
