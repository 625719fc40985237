package org.orrery.server.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.NodeCalls;
import org.orrery.cluster.replica.NodeDescription;

/**
 * What some nodes have said of themselves just now.
 *
 * @param answers in the order in which the nodes were named
 * @param silent the others, each with the reason
 */
record Survey(List<Answer> answers, Map<Peer, String> silent) {

  /**
   * One node's answer.
   *
   * @param asked who was expected there
   * @param aheadMicros its clock less this node's
   */
  record Answer(Peer asked, NodeDescription node, long aheadMicros) {}

  /** Asks all nodes side by side; takes two seconds at most. */
  static Survey of(List<Peer> peers, NodeCalls calls, NodeSetup setup) {
    Map<Peer, Answer> answers = new ConcurrentHashMap<>();
    Map<Peer, String> silent = new ConcurrentHashMap<>();
    peers.stream()
        .map(
            peer ->
                CompletableFuture.runAsync(
                    () -> {
                      try {
                        answers.put(peer, ask(peer, calls, setup));
                      } catch (IOException | OrreryException e) {
                        silent.put(peer, String.valueOf(e.getMessage()));
                      }
                    },
                    body -> setup.scheduler().spawn("survey", body)))
        .toList()
        .forEach(CompletableFuture::join);
    return new Survey(
        peers.stream().filter(answers::containsKey).map(answers::get).toList(), Map.copyOf(silent));
  }

  private static Answer ask(Peer peer, NodeCalls calls, NodeSetup setup) throws IOException {
    var node = NodeDescription.decode(calls.call(peer, NodeCalls.Service.DESCRIBE, new byte[0]));
    return new Answer(peer, node, node.wallMicros() - setup.clock().wallMicros());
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
