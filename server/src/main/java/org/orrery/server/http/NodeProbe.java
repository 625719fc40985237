package org.orrery.server.http;

import java.util.List;
import java.util.Optional;
import org.orrery.storage.api.cluster.NodeStatus;

/**
 * What the HTTP port asks of its node. Safe for all threads. No method waits for another node: a
 * node that is cut off must still say so.
 */
public interface NodeProbe {

  /** Whether a client that connects to this node now gets its queries answered. */
  boolean isReady();

  /** Whether this node runs the statements: it leads its cluster, or it is alone. */
  boolean leads();

  /** Whether other machines may read the metrics: not while a cluster has no known password. */
  boolean isGuarded();

  /** This node. */
  NodeStatus self();

  /** All nodes as this node knows them, itself included. */
  List<NodeStatus> nodes();

  /** Rows of COPY that this node has parsed for leaders. */
  default long parsedRows() {
    return 0;
  }

  /** Segments that this node has sealed or merged for leaders. */
  default long writtenSegments() {
    return 0;
  }

  /** How often this node has asked others for bytes of segments that it does not keep. */
  default long awayReads() {
    return 0;
  }

  /** The figures of the engine that runs in this process now; empty when none does. */
  Optional<EngineFigures> engine();
}
