package org.orrery.server.cluster;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.cluster.raft.Ballot;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.NodeDescription;
import org.orrery.cluster.replica.NodeDescription.Standing;
import org.orrery.data.time.Dates;
import org.orrery.server.cluster.Survey.Answer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether a node fits its cluster, and makes it a member. A node that does not fit is
 * refused with {@code F0000} before anything is changed. A single odd member causes no refusal.
 */
final class Admission {

  private static final Logger LOG = LoggerFactory.getLogger(Admission.class);

  private static final String CLOCK_OFFSET = "orrery.max_clock_offset";

  private static final String EMPTY_IT =
      "To make it a node of that cluster, start it with an empty data directory.";

  private final NodeSetup setup;
  private final Peer self;

  /** The peers that the settings list; may be empty for a member. */
  private final List<Peer> named;

  Admission(NodeSetup setup, Peer self, List<Peer> named) {
    this.setup = setup;
    this.self = self;
    this.named = named;
  }

  @FormatMethod
  static OrreryException refusal(@FormatString String message, Object... values) {
    return OrreryException.of(SqlState.CONFIG_FILE_ERROR, message, values);
  }

  static OrreryException removed(Peer node) {
    return refusal("node %s was removed from the cluster", node).withHint(EMPTY_IT);
  }

  /**
   * Checks a node that has been a member before.
   *
   * @param members as its directory knows them
   */
  void checkMember(Ballot ballot, List<Peer> members, Survey survey) throws IOException {
    checkAnyNode(survey);
    Answer foreign =
        survey.ofMajority(
            each -> each.node().cluster() != 0 && each.node().cluster() != ballot.cluster());
    if (foreign != null) {
      throw refusal("the data directory belongs to another cluster than node %s", foreign.asked())
          .withHint(EMPTY_IT);
    }
    boolean isKnown =
        named.isEmpty()
            || named.equals(members)
            || named.equals(setup.directory().namedPeers())
            || survey.find(
                    each ->
                        each.node().cluster() == ballot.cluster()
                            && each.node().peers().equals(named))
                != null;
    if (!isKnown) {
      throw refusal("%s does not name the nodes of this cluster", Peers.PEERS)
          .withDetail("They are " + Peers.show(members) + ".")
          .withHint("Add and remove nodes with orrery.add_nodes() and orrery.remove_node().");
    }
  }

  /** Checks a node that belongs to no cluster yet. */
  void checkNewcomer(Survey survey) throws IOException {
    checkAnyNode(survey);
    boolean hasData = setup.shared().hasData(setup.files());
    for (Answer answer : survey.answers()) {
      NodeDescription other = answer.node();
      if (!other.self().equals(answer.asked())) {
        throw refusal(
            "%s names %s, but that node is %s", Peers.PEERS, answer.asked(), other.self());
      }
      if (hasData && other.standing() != Standing.EMPTY) {
        throw refusal("this node and node %s both have data", answer.asked()).withHint(EMPTY_IT);
      }
      Peer listed = Peers.find(other.peers(), self.name());
      if (other.cluster() != 0 && listed != null && !listed.equals(self)) {
        throw refusal("the cluster has a node %s", listed)
            .withHint("Use that address, or remove that node with orrery.remove_node().");
      }
      if (other.cluster() == 0 && !other.peers().equals(named)) {
        throw refusal("node %s was started with other peers", answer.asked())
            .withDetail("They are " + Peers.show(other.peers()) + ".");
      }
    }
  }

  private void checkAnyNode(Survey survey) {
    Answer other = survey.ofMajority(each -> !each.node().version().fits(setup.version()));
    if (other != null) {
      throw unfitVersion(other, setup, SqlState.CONFIG_FILE_ERROR);
    }
    Answer early = survey.ofMajority(each -> isFarOff(each, setup));
    if (early != null) {
      throw farOff(early, SqlState.CONFIG_FILE_ERROR);
    }
    for (Answer answer : survey.answers()) {
      if (isFarOff(answer, setup)) {
        LOG.warn("cluster.clocks_differ: {}", farOff(answer, SqlState.WARNING).message());
      }
    }
  }

  static OrreryException unfitVersion(Answer other, NodeSetup setup, SqlState state) {
    return OrreryException.of(
            state,
            "version %s cannot work with version %s of node %s",
            setup.version().name(),
            other.node().version().name(),
            other.asked())
        .withHint("Upgrade the node that is older.");
  }

  static boolean isFarOff(Answer answer, NodeSetup setup) {
    long secondsMax = setup.settings().number(CLOCK_OFFSET);
    return secondsMax > 0 && Math.abs(answer.aheadMicros()) / Dates.MICROS_PER_SECOND > secondsMax;
  }

  static OrreryException farOff(Answer answer, SqlState state) {
    return OrreryException.of(
            state,
            "the clock is %d s %s that of node %s",
            Math.round((double) Math.abs(answer.aheadMicros()) / Dates.MICROS_PER_SECOND),
            answer.aheadMicros() > 0 ? "behind" : "ahead of",
            answer.asked())
        .withHint("Set the clock, or raise " + CLOCK_OFFSET + ".");
  }

  /**
   * Makes a newcomer's directory a member's, if the time has come: when a cluster lists the node,
   * or when all nodes are there and this is the one to found it. All have to be there, or two nodes
   * that have lost their data would found an empty cluster while the third is away.
   *
   * @return what the node waits for; null when it is a member
   */
  @Nullable String enter(Survey survey) throws IOException {
    checkNewcomer(survey);
    Answer host =
        survey.find(each -> each.node().cluster() != 0 && each.node().peers().contains(self));
    if (host != null) {
      setup.directory().join(host.node().cluster(), self, host.node().peers());
      LOG.info("cluster.joined node={} peers={}", self.name(), Peers.show(host.node().peers()));
      return null;
    }
    if (survey.find(each -> each.node().cluster() != 0) != null) {
      return "SELECT orrery.add_nodes('" + self + "') in the cluster";
    }
    if (!survey.silent().isEmpty()) {
      return String.join(
          ", ",
          named.stream()
              .filter(survey.silent()::containsKey)
              .map(peer -> "%s (%s)".formatted(peer, survey.silent().get(peer)))
              .toList());
    }
    Answer owner = survey.find(each -> each.node().standing() == Standing.ALONE);
    Peer founder =
        setup.shared().hasData(setup.files())
            ? self
            : owner != null ? owner.asked() : named.getFirst();
    if (!founder.equals(self)) {
      return founder + " to found the cluster";
    }
    setup.shared().sync(setup.files());
    setup.directory().found(self, named);
    LOG.info("cluster.founded node={} peers={}", self.name(), Peers.show(named));
    return null;
  }
}
