package org.orrery.storage.api.cluster;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The nodes that can read pieces of a scan, as the leader sees them. Safe for all threads. */
public interface ScanNodes {
  /** This node's name. */
  String self();

  /** See {@link ChunkPlacement#keepers}. */
  List<String> keepers(long chunkId);

  /** The other nodes that answer and keep up now. */
  Set<String> others();

  /** A node is late: for a while, other keepers are asked for bytes before it. */
  void askLast(String node);

  /** In which proportions nodes should share a scan. */
  NodePaces paces();

  /**
   * Has another node run a fragment of a plan. The answer fails when the node refuses or is lost;
   * cancelling the answer ends the node's work.
   */
  CompletableFuture<byte[]> run(String node, byte[] fragment);
}
