package org.orrery.server.cluster;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.cluster.raft.Member;
import org.orrery.cluster.raft.Members;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.cluster.replica.ClusterMember;
import org.orrery.cluster.replica.NodeDescription;
import org.orrery.server.cluster.Survey.Answer;
import org.orrery.storage.api.cluster.NodeStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One statement's change of the cluster's members, on the node that serves. */
final class MemberChanges {

  private static final Logger LOG = LoggerFactory.getLogger(MemberChanges.class);

  private static final SqlState UNFIT = SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE;
  private static final long POLL_NANOS = 50_000_000L;

  /** How long a node that is to be added may be silent: at first, and while it copies. */
  private static final long FIRST_ANSWER_NANOS = 5_000_000_000L;

  private static final long SILENCE_NANOS_MAX = 30_000_000_000L;

  private final ClusterNode node;
  private final NodeSetup setup;
  private final Clock clock;
  private final Runnable checkCancel;

  MemberChanges(ClusterNode node, NodeSetup setup, Runnable checkCancel) {
    this.node = node;
    this.setup = setup;
    this.clock = setup.clock();
    this.checkCancel = checkCancel;
  }

  @FormatMethod
  static OrreryException unfit(@FormatString String message, Object... values) {
    return OrreryException.of(UNFIT, message, values);
  }

  static OrreryException unknown(String name) {
    return OrreryException.of(SqlState.UNDEFINED_OBJECT, "node \"%s\" does not exist", name);
  }

  private void pause() {
    checkCancel.run();
    clock.pause(POLL_NANOS, "canceling statement due to user request");
  }

  /** Waits for something that only this term can bring. */
  private void await(long term, BooleanSupplier holds) {
    while (!holds.getAsBoolean()) {
      if (node.view().term() != term || !node.view().isLeading()) {
        throw ClusterMember.deposed();
      }
      pause();
    }
  }

  /** Asks nodes that are to be added whether they can be. */
  private List<Answer> examine(List<Peer> newcomers) {
    node.requireReachable(newcomers, UNFIT);
    long deadline = clock.nanos() + FIRST_ANSWER_NANOS;
    Survey survey = node.survey(newcomers);
    for (; !survey.silent().isEmpty(); survey = node.survey(newcomers)) {
      if (clock.nanos() - deadline > 0) {
        Map<Peer, String> silent = survey.silent();
        throw OrreryException.of(
                SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION,
                "could not connect to %s %s",
                silent.size() == 1 ? "node" : "nodes",
                Peers.show(List.copyOf(silent.keySet())))
            .withDetail(String.join("; ", silent.values()))
            .withHint(
                "Start it first, with an empty data directory, --node and --peers. Either all nodes"
                    + " have certificates of one authority, or none has any.");
      }
      pause();
    }
    survey.answers().forEach(this::requireFit);
    return survey.answers();
  }

  private void requireFit(Answer answer) {
    NodeDescription other = answer.node();
    if (!other.self().equals(answer.asked())) {
      throw unfit("the node at \"%s\" is %s", answer.asked().address(), other.self());
    }
    // An older node could not read what may be stored already.
    if (!other.version().fits(setup.version())
        || other.version().protocol() < setup.version().protocol()) {
      throw Admission.unfitVersion(answer, setup, UNFIT);
    }
    if (other.standing() != NodeDescription.Standing.EMPTY) {
      throw unfit("node %s has data", answer.asked())
          .withHint("Start it with an empty data directory.");
    }
    if (Admission.isFarOff(answer, setup)) {
      throw Admission.farOff(answer, UNFIT);
    }
  }

  /**
   * All nodes of the cluster that a lone server founds with newcomers. It learns its own name and
   * address from them: it is the node in their list that is not added.
   */
  List<Peer> withFounder(List<Peer> newcomers) {
    Peers.requireEnough(newcomers.size() + 1, UNFIT);
    List<Answer> answers = examine(newcomers);
    List<Peer> all = answers.getFirst().node().peers();
    List<Peer> rest = new ArrayList<>(all);
    rest.removeAll(newcomers);
    String name = Peers.ownName(setup.settings());
    if (answers.stream().anyMatch(each -> !each.node().peers().equals(all))
        || rest.size() != 1
        || !(name.isEmpty() || name.equals(rest.getFirst().name()))) {
      throw unfit("the new nodes were not started with this server and each other as peers")
          .withDetail("Node " + answers.getFirst().asked() + " lists " + Peers.show(all) + ".");
    }
    node.requireReachable(all, UNFIT);
    return all;
  }

  /** Adds nodes as learners, unless they are members. */
  void add(List<Peer> newcomers) {
    long term = node.view().term();
    List<Peer> members = node.view().members().peers();
    List<Peer> added = newcomers.stream().filter(peer -> !members.contains(peer)).toList();
    var _ = Peers.distinct(Stream.concat(members.stream(), added.stream()).toList(), UNFIT);
    for (Answer answer : examine(added)) {
      if (answer.node().peers().stream().noneMatch(members::contains)) {
        throw unfit("node %s was started with no peer of this cluster", answer.asked());
      }
    }
    await(term, () -> node.raft().changeMembers(term, present -> with(present, added)));
    if (!added.isEmpty()) {
      await(term, () -> node.raft().areMembersSettled(term));
      LOG.info("cluster.nodes_added peers={}", Peers.show(added));
    }
  }

  private static Members with(Members present, List<Peer> learners) {
    Members next = present;
    for (Peer peer : learners) {
      next = next.find(peer.name()) == null ? next.with(Member.learner(peer)) : next;
    }
    return next;
  }

  /** Waits until nodes have all data and vote. */
  void awaitVoting(List<Peer> newcomers) {
    long term = node.view().term();
    long[] heardNanos = {clock.nanos()};
    await(
        term,
        () -> {
          List<NodeStatus> awaited =
              node.statuses().stream()
                  .filter(each -> !hasJoined(each))
                  .filter(each -> Peers.find(newcomers, each.name()) != null)
                  .toList();
          NodeStatus silent =
              awaited.stream()
                  .filter(each -> each.state() == NodeStatus.State.UNREACHABLE)
                  .findFirst()
                  .orElse(null);
          if (silent == null) {
            heardNanos[0] = clock.nanos();
          } else if (clock.nanos() - heardNanos[0] > SILENCE_NANOS_MAX) {
            throw OrreryException.of(
                    SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION,
                    "node \"%s\" does not answer",
                    silent.name())
                .withHint("It joins when it is back; orrery.remove_node() gives it up.");
          }
          return awaited.isEmpty() && node.raft().areMembersSettled(term);
        });
  }

  /** A vote does not tell: the last of three nodes has one before it has files. */
  static boolean hasJoined(NodeStatus node) {
    return node.role() != NodeStatus.Role.LEARNER && node.progress().durableIndex() > 0;
  }

  /** Moves a node's chunks to the others, and takes it out of the cluster. */
  void remove(String name) {
    RaftNode raft = node.raft();
    long term = node.view().term();
    var _ = requireRemovable(name, term);
    Runnable removal =
        () -> {
          // Moving chunks may have taken hours.
          do {
            UnaryOperator<Members> change = removal(requireRemovable(name, term), name);
            await(term, () -> raft.changeMembers(term, change));
          } while (node.view().members().find(name) != null);
          await(term, () -> raft.areMembersSettled(term));
        };
    Objects.requireNonNull(node.member()).keeping().placer().vacate(name, checkCancel, removal);
    LOG.info("cluster.node_removed name={}", name);
  }

  /** Changes nothing if the members are no longer those that were checked. */
  static UnaryOperator<Members> removal(Members checked, String name) {
    return present -> present.equals(checked) ? present.without(name) : present;
  }

  /** Returns the members that can spare the node. */
  private Members requireRemovable(String name, long term) {
    await(term, () -> node.raft().areMembersSettled(term));
    Members members = node.view().members();
    if (members.find(name) == null) {
      throw unknown(name);
    }
    if (name.equals(node.self().name())) {
      throw unfit("node \"%s\" leads the cluster", name).withHint("Call orrery.drain() first.");
    }
    Members rest = members.without(name);
    List<NodeStatus> statuses = node.statuses();
    requireEnoughLeft(members, name, statuses);
    long answering =
        statuses.stream()
            .filter(each -> !each.name().equals(name) && each.role() != NodeStatus.Role.LEARNER)
            .filter(each -> each.state() != NodeStatus.State.UNREACHABLE && !each.isEmptied())
            .count();
    if (answering <= rest.voterCount() / 2) {
      throw unfit("too few nodes would answer without node \"%s\"", name);
    }
    return members;
  }

  /** A node goes only when its successor has all data and votes. */
  static void requireEnoughLeft(Members members, String name, List<NodeStatus> statuses) {
    Members rest = members.without(name);
    // A server that was alone may give up nodes that never came.
    if (members.voterCount() > 1 && rest.all().size() < Peers.MEMBERS_MIN) {
      throw unfit("a cluster has at least %d nodes", Peers.MEMBERS_MIN)
          .withHint("Add another node first.");
    }
    if (rest.voterCount() < Math.min(members.voterCount(), Peers.MEMBERS_MIN)) {
      throw unfit("a cluster has at least %d nodes that vote", Peers.MEMBERS_MIN)
          .withHint("Wait until orrery.cluster shows no learner.");
    }
    Members whole = members;
    for (NodeStatus status : statuses) {
      whole = status.isEmptied() ? whole.without(status.name()) : whole;
    }
    if (whole.without(name).voterCount() < Math.min(whole.voterCount(), Peers.MEMBERS_MIN)) {
      throw unfit("too few nodes would have all data without node \"%s\"", name)
          .withHint("Wait until orrery.cluster shows no node as copying.");
    }
  }

  void requireUpgraded(String feature) {
    List<Peer> answering =
        node.statuses().stream()
            .filter(each -> each.state() != NodeStatus.State.UNREACHABLE)
            .map(each -> new Peer(each.name(), each.address()))
            .toList();
    Answer older =
        node.survey(answering)
            .find(each -> each.node().version().protocol() < setup.version().protocol());
    if (older != null) {
      throw unfit("%s must wait until node \"%s\" is upgraded", feature, older.asked().name());
    }
  }

  boolean drain(String name) {
    long term = node.view().term();
    if (node.view().members().find(name) == null) {
      throw unknown(name);
    }
    if (!name.equals(node.self().name())) {
      return false;
    }
    if (!node.raft().hasSuccessor(term)) {
      throw unfit("no other node can lead now");
    }
    node.drain(term);
    return true;
  }
}
