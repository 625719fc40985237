package org.orrery.cluster.replica;

import java.io.IOException;
import org.orrery.cluster.raft.Peer;

/** Requests to other nodes that wait for their answer, up to a deadline. Any thread. */
public interface NodeCalls {

  /** What a node can be asked. */
  enum Service {
    /** Who it is: a {@link NodeDescription}. Every version answers every other. */
    DESCRIBE,
    /** To begin a copy of its files. */
    LIST_FILES,
    /** For a piece of a file. */
    READ_FILE
  }

  /**
   * Asks a node.
   *
   * @throws IOException when it does not answer in time, or refuses
   */
  byte[] call(Peer peer, Service service, byte[] request) throws IOException;

  /** Answers requests. May wait. */
  interface Responder {
    byte[] answer(Service service, byte[] request) throws IOException;
  }
}
