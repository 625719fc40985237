package org.orrery.cluster.raft;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Carries messages between nodes. A node has one connection to each other node for what it asks;
 * answers come back on the same connection. No method waits, delivery is not promised, and one
 * thread calls at a time.
 */
public interface Transport {

  /**
   * Keeps connections to these nodes, and to no others. Called often: broken ones are made anew.
   */
  void connect(List<Peer> peers);

  /** Sends a message on this node's connection to another. */
  void ask(String node, ByteBuffer message);

  /** Sends a message on another node's connection to this one. */
  void answer(String node, ByteBuffer message);

  /** Gets what arrives. Called on the network's threads. */
  interface Receiver {

    void received(String node, byte[] message);

    /** A node's connection to this one has ended. */
    void hungUp(String node);
  }
}
