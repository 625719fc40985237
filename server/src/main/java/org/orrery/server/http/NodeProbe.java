package org.orrery.server.http;

import java.util.List;
import java.util.Optional;
import org.orrery.storage.api.NodeStatus;

/**
 * What the HTTP port asks of its node. Safe for all threads. No method waits for another node: a
 * node that is cut off must still say so.
 */
public interface NodeProbe {

  /** Whether a client that connects to this node now gets its queries answered. */
  boolean isReady();

  /** Whether this node runs the statements: it leads its cluster, or it is alone. */
  boolean leads();

  /** This node. */
  NodeStatus self();

  /** All nodes as this node knows them, itself included. */
  List<NodeStatus> nodes();

  /** The figures of the engine that runs in this process now; empty when none does. */
  Optional<EngineFigures> engine();
}
