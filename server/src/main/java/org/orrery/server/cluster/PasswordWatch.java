package org.orrery.server.cluster;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.orrery.cluster.raft.Peer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a member knows that its cluster has a password. Only an engine can read that, so the
 * other nodes ask, and remember it in their directories: metrics matter most when no node leads. As
 * on a server that is alone, a password that is taken away later changes nothing. Safe for all
 * threads.
 */
final class PasswordWatch {
  private static final Logger LOG = LoggerFactory.getLogger(PasswordWatch.class);

  private final ClusterNode node;
  private final NodeSetup setup;
  private final AtomicBoolean isKnown = new AtomicBoolean();
  private final AtomicBoolean isAsking = new AtomicBoolean();

  PasswordWatch(ClusterNode node, NodeSetup setup) {
    this.node = node;
    this.setup = setup;
  }

  /** Reads what the member has learned before. */
  void recall() throws IOException {
    isKnown.set(setup.directory().isGuarded());
  }

  /** What this node knows without asking another. */
  boolean isKnown() {
    Engine own = node.serving();
    return isKnown.get() || (own != null && own.hasPasswords());
  }

  /** Finds out in the background, unless the node has done so or is doing so. */
  void askSoon() {
    if (!isKnown.get() && node.view().isServed() && isAsking.compareAndSet(false, true)) {
      var _ = setup.scheduler().spawn("password-watch", this::ask);
    }
  }

  private void ask() {
    try {
      List<Peer> members = node.view().members().peers();
      if (isKnown() || node.survey(members).find(this::vouches) != null) {
        isKnown.set(true);
        setup.directory().setGuarded();
      }
    } catch (IOException e) {
      LOG.warn("cluster.password_not_noted: {}", e.getMessage());
    } finally {
      isAsking.set(false);
    }
  }

  private boolean vouches(Survey.Answer answer) {
    return answer.node().hasPasswords() && answer.node().peers().contains(node.self());
  }
}
