package org.orrery.storage.api.cluster;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * How fast nodes have read their shares of the last scans, compared with each other. Shares in
 * these proportions end together, so a node that is slow or busy gets less: most often the leader,
 * which has all other work. Safe for all threads.
 */
public final class NodePaces {
  /** How much one scan counts. Single scans vary much on busy machines. */
  private static final double NEWEST_WEIGHT = 0.125;

  /** A slow node still gets enough to show when it has become faster. */
  private static final double PACE_MIN = 0.125;

  /** Plans whose hashes agree in their low bits take turns in a slot. */
  private static final int TAIL_SLOTS = 256;

  /** A node rests so many times as long as it was waited for in vain, up to a limit. */
  private static final int REST_FACTOR = 10;

  private static final long REST_NANOS_MAX = 60_000_000_000L;

  private final Map<String, Double> paces = new HashMap<>();
  private final Map<String, Long> restEnds = new HashMap<>();
  private final int[] planHashes = new int[TAIL_SLOTS];
  private final double[] tails = new double[TAIL_SLOTS];

  /** A node's pace; 1 for all at first. */
  public synchronized double of(String node) {
    return paces.getOrDefault(node, 1.0);
  }

  /**
   * Learns from a scan. The pace of a node that read nothing returns towards 1, so that it is tried
   * again.
   *
   * @param speeds rows for each unit of time, above 0, of the nodes that had a share
   */
  public synchronized void learn(Map<String, Double> speeds) {
    double allSpeeds = speeds.values().stream().mapToDouble(Double::doubleValue).sum();
    double allPaces = speeds.keySet().stream().mapToDouble(this::of).sum();
    // Nodes that read together are compared only with each other. Their mean returns towards 1.
    double mean = (1 + allPaces / speeds.size()) / 2;
    speeds.keySet().forEach(node -> paces.putIfAbsent(node, 1.0));
    paces.replaceAll(
        (node, pace) -> {
          Double speed = speeds.get(node);
          double seen =
              speed == null ? 1 : Math.max(PACE_MIN, mean * speeds.size() * speed / allSpeeds);
          return pace + NEWEST_WEIGHT * (seen - pace);
        });
  }

  /**
   * Leaves a node out of scans for a while. Its disk may hang, and then the smallest share would
   * hold each scan up.
   */
  public synchronized void rest(String node, long nowNanos, long waitedNanos) {
    restEnds.put(node, nowNanos + Math.min(REST_FACTOR * waitedNanos, REST_NANOS_MAX));
  }

  /** Those of some nodes that do not {@link #rest} now. */
  public synchronized Set<String> rested(Set<String> nodes, long nowNanos) {
    restEnds.values().removeIf(end -> end - nowNanos <= 0);
    var rested = new HashSet<>(nodes);
    rested.removeAll(restEnds.keySet());
    return rested;
  }

  /**
   * The work that the last run of a plan left to the leader after the scan, as a multiple of the
   * whole scan's work; 0 when it is not known.
   */
  public synchronized double tailOf(int planHash) {
    int slot = Math.floorMod(planHash, TAIL_SLOTS);
    return planHashes[slot] == planHash ? tails[slot] : 0;
  }

  /** Remembers what {@link #tailOf} says. */
  public synchronized void learnTail(int planHash, double tail) {
    int slot = Math.floorMod(planHash, TAIL_SLOTS);
    planHashes[slot] = planHash;
    tails[slot] = tail;
  }
}
