package org.orrery.cluster.raft;

import java.nio.ByteBuffer;
import java.util.List;
import org.orrery.data.ByteSink;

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
  void ask(String node, Message message);

  /** Sends a message on another node's connection to this one. */
  void answer(String node, Message message);

  /** Immutable. The transport encodes it, into a buffer that it can use again. */
  @FunctionalInterface
  interface Message {
    void write(ByteSink sink);
  }

  /** Gets what arrives. Called on the network's threads. */
  interface Receiver {

    /** The bytes last only for this call. */
    void received(String node, ByteBuffer message);

    /** A node's connection to this one has ended. */
    void hungUp(String node);
  }
}
