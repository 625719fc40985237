package org.orrery.sql.exec.spread;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.orrery.storage.api.cluster.NodePaces;

/** In which proportions the nodes share some work, so that all end together. */
final class NodeWeights {
  /** The leader keeps this part of its share at least, for it would only wait meanwhile. */
  private static final double OWN_PART_MIN = 0.25;

  private final String self;
  private final List<String> others;
  private final double ownPart;
  private final Map<String, Double> weights = new HashMap<>();

  /**
   * The weights by the paces that the nodes have now.
   *
   * @param others the nodes that can help now, one at least
   * @param tail see {@link NodePaces#tailOf}; this node reads less, until all have like work. Above
   *     -1, and negative if the others have more to do besides
   */
  NodeWeights(String self, Set<String> others, NodePaces paces, double tail) {
    this.self = self;
    this.others = others.stream().sorted().toList();
    others.forEach(node -> weights.put(node, paces.of(node)));
    double own = paces.of(self);
    // With this part of its pace, (own share + tail) / own pace = other shares / other paces.
    this.ownPart = Math.max(OWN_PART_MIN, (1 - tail * ofOthers() / own) / (1 + tail));
    weights.put(self, own * ownPart);
  }

  String self() {
    return self;
  }

  /** The nodes that help, by name. */
  List<String> others() {
    return others;
  }

  /** Whether a node can take a share. */
  boolean has(String node) {
    return weights.containsKey(node);
  }

  double of(String node) {
    return weights.getOrDefault(node, 0.0);
  }

  double ofOthers() {
    return others.stream().mapToDouble(this::of).sum();
  }

  /** The time that this node's share should take, as a part of another node's time. */
  double ownPart() {
    return ownPart;
  }
}
