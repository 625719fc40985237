package org.orrery.cluster.replica;

import java.util.List;
import java.util.function.ToLongFunction;
import org.orrery.storage.api.cluster.NodeStatus;

/**
 * How much more the followers can take that a commit needs: the leader's engine must refuse rows
 * before they run full. One follower of two may be full without harm.
 *
 * @param freeBytes that enough followers have
 * @param scaledBytes the same share of the leader's volume, where that is more: the engine's limits
 *     are shares of its own volume
 */
record DiskRoom(long freeBytes, long scaledBytes) {

  /** Where no follower is needed, or known. */
  static final DiskRoom UNLIMITED = new DiskRoom(Long.MAX_VALUE, Long.MAX_VALUE);

  private static final long GIB = 1L << 30;

  /** What a leader makes of its members. */
  static DiskRoom of(List<NodeStatus> nodes, long ownVolumeBytes) {
    return new DiskRoom(
        ofEnough(nodes, NodeStatus::freeBytes),
        ofEnough(
            nodes,
            node -> {
              double share = (double) node.freeBytes() / Math.max(1, node.volumeBytes());
              return Math.max(node.freeBytes(), (long) (share * ownVolumeBytes));
            }));
  }

  private static long ofEnough(List<NodeStatus> nodes, ToLongFunction<NodeStatus> bytes) {
    long[] known = answering(nodes).stream().mapToLong(bytes).sorted().toArray();
    int needed = majority(nodes) - 1;
    return needed == 0 || known.length < needed ? Long.MAX_VALUE : known[known.length - needed];
  }

  private static List<NodeStatus> answering(List<NodeStatus> nodes) {
    return nodes.stream()
        .filter(node -> node.role() == NodeStatus.Role.FOLLOWER)
        .filter(node -> node.state() != NodeStatus.State.UNREACHABLE && node.freeBytes() >= 0)
        .filter(node -> !node.isEmptied())
        .toList();
  }

  private static int majority(List<NodeStatus> nodes) {
    return (int) nodes.stream().filter(node -> node.role() != NodeStatus.Role.LEARNER).count() / 2
        + 1;
  }

  /**
   * Whether a leader is about to refuse rows, which it does at 5 % or 4 GiB, and the others could
   * go on without it. They need clearly more room, or leadership would go back and forth.
   */
  static boolean isBetterElsewhere(List<NodeStatus> nodes, long freeBytes, long volumeBytes) {
    return freeBytes < Math.min(volumeBytes / 100 * 6, 5 * GIB)
        && answering(nodes).stream()
                .filter(node -> node.freeBytes() > Math.min(node.volumeBytes() / 10, 10 * GIB))
                .count()
            >= majority(nodes);
  }
}
