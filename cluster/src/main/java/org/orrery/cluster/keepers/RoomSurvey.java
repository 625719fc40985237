package org.orrery.cluster.keepers;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.orrery.base.seam.Clock;
import org.orrery.cluster.keepers.KeeperMessages.Room;
import org.orrery.storage.api.cluster.ChunkPlacement;
import org.orrery.storage.api.cluster.NodeStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the leader knows of each node's room and load. Room is a volume's free space plus the node's
 * own segments, so moving chunks does not change it, and moves come to an end. Not thread-safe.
 */
final class RoomSurvey {

  private static final Logger LOG = LoggerFactory.getLogger(RoomSurvey.class);

  private static final long PERIOD_NANOS = 30_000_000_000L;

  /** Weights are in steps, so many for a doubling. Nodes with like room get the same weight. */
  private static final int STEPS = 4;

  /** A node keeps its step until its room is this far from it, for each change moves chunks. */
  private static final double DRIFT_MAX = 0.75;

  /** A node is busy with more than one thread for each processor, and so many times the usual. */
  private static final double BUSY_FACTOR = 2;

  private final KeeperNodes nodes;
  private final Clock clock;
  private final Map<String, Room> answers = new HashMap<>();
  private final Set<String> asked = new HashSet<>();
  private long nextNanos;

  /** Steps below the node with the most room. */
  private final Map<String, Long> steps = new HashMap<>();

  RoomSurvey(KeeperNodes nodes, Clock clock) {
    this.nodes = nodes;
    this.clock = clock;
  }

  /** Asks all nodes again, if it is time or a node is new. Waits for their answers. */
  void refresh(List<NodeStatus> all) {
    List<String> names = all.stream().map(NodeStatus::name).toList();
    answers.keySet().retainAll(names);
    steps.keySet().retainAll(names);
    List<String> reachable =
        all.stream()
            .filter(node -> node.state() != NodeStatus.State.UNREACHABLE)
            .map(NodeStatus::name)
            .toList();
    asked.retainAll(reachable);
    boolean isDue = !asked.containsAll(reachable) || clock.nanos() - nextNanos >= 0;
    // Three nodes all keep everything.
    if (isDue && all.size() > ChunkPlacement.COPIES_MIN) {
      ask(reachable);
    }
    weigh(all);
  }

  private void ask(List<String> names) {
    List<CompletableFuture<byte[]>> calls =
        names.stream().map(name -> nodes.ask(name, KeeperNodes.Call.ROOM, new byte[0])).toList();
    for (int i = 0; i < names.size(); i++) {
      try {
        answers.put(names.get(i), Room.await(calls.get(i)));
      } catch (IOException e) {
        // Its last answer counts, or its volume.
        LOG.debug("cluster.room_unknown node={}", names.get(i), e);
      }
    }
    asked.addAll(names);
    nextNanos = clock.nanos() + PERIOD_NANOS;
  }

  private void weigh(List<NodeStatus> all) {
    double most = all.stream().mapToDouble(node -> roomOf(node, all)).max().orElse(1);
    for (NodeStatus node : all) {
      double exact = STEPS * Math.log(most / roomOf(node, all)) / Math.log(2);
      steps.compute(
          node.name(),
          (_, step) ->
              step != null && Math.abs(exact - step) < DRIFT_MAX ? step : Math.round(exact));
    }
  }

  /** A node that has not answered is taken to have as much of its volume as the others. */
  private double roomOf(NodeStatus node, List<NodeStatus> all) {
    Room known = answers.get(node.name());
    if (known != null) {
      return Math.max(1, known.bytes());
    }
    double rooms = 1;
    double volumes = 1;
    for (NodeStatus other : all) {
      Room room = answers.get(other.name());
      rooms += room == null ? 0 : room.bytes();
      volumes += room == null ? 0 : volumeOf(other, all);
    }
    return volumeOf(node, all) * rooms / volumes;
  }

  private static double volumeOf(NodeStatus node, List<NodeStatus> all) {
    return node.volumeBytes() > 0
        ? node.volumeBytes()
        : all.stream().mapToLong(NodeStatus::volumeBytes).filter(v -> v > 0).average().orElse(1);
  }

  /** See {@link NodeRoom#weight}. */
  double weight(String node) {
    return Math.pow(2, -steps.getOrDefault(node, 0L) / (double) STEPS);
  }

  /**
   * Whether a follower's machine has far more to do than most. The leader's usually has, but it
   * would read new chunks from other nodes if it did not keep them.
   */
  boolean isBusy(String node) {
    Room room = answers.get(node);
    if (room == null || room.load() <= 1 || node.equals(nodes.self())) {
      return false;
    }
    double[] loads = answers.values().stream().mapToDouble(Room::load).sorted().toArray();
    return room.load() > BUSY_FACTOR * loads[(loads.length - 1) / 2];
  }
}
