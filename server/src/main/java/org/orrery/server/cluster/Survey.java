package org.orrery.server.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.NodeCalls;
import org.orrery.cluster.replica.NodeCalls.Service;
import org.orrery.cluster.replica.NodeDescription;

/**
 * The answers of some nodes about themselves, just now.
 *
 * @param answers in the order in which the nodes were named
 * @param silent the others, each with the reason
 */
record Survey(List<Answer> answers, Map<Peer, String> silent) {

  /**
   * One node's answer.
   *
   * @param asked the node that was expected at the address
   * @param aheadMicros the other node's clock minus this node's clock; too small by up to the
   *     survey's duration
   */
  record Answer(Peer asked, NodeDescription node, long aheadMicros) {}

  /** Asks all nodes side by side; takes two seconds at most. */
  static Survey of(List<Peer> peers, NodeCalls calls, Clock clock) {
    Map<Peer, CompletableFuture<byte[]>> asked = new LinkedHashMap<>();
    peers.forEach(peer -> asked.put(peer, calls.call(peer, Service.DESCRIBE, new byte[0])));
    List<Answer> answers = new ArrayList<>();
    Map<Peer, String> silent = new LinkedHashMap<>();
    asked.forEach(
        (peer, answer) -> {
          try {
            var node = NodeDescription.decode(NodeCalls.await(answer));
            answers.add(new Answer(peer, node, node.wallMicros() - clock.wallMicros()));
          } catch (IOException | OrreryException e) {
            silent.put(peer, String.valueOf(e.getMessage()));
          }
        });
    return new Survey(answers, silent);
  }

  boolean hasAsked(Peer peer) {
    return silent.containsKey(peer) || find(each -> each.asked().equals(peer)) != null;
  }

  @Nullable Answer find(Predicate<Answer> test) {
    return answers.stream().filter(test).findFirst().orElse(null);
  }

  /** One of the answers that pass a test, if they are most of the cluster, the asker included. */
  @Nullable Answer ofMajority(Predicate<Answer> test) {
    int members = answers.size() + silent.size() + 1;
    return answers.stream().filter(test).count() > members / 2 ? find(test) : null;
  }

  /** The node that leads and answers clients; null when none has answered. */
  @Nullable Answer serving() {
    return find(answer -> answer.node().standing() == NodeDescription.Standing.SERVING);
  }
}
