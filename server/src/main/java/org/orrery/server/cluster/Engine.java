package org.orrery.server.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.FileStore;
import org.orrery.cluster.keepers.PlacedTables;
import org.orrery.pgwire.port.ClientPort;
import org.orrery.pgwire.relay.Handover;
import org.orrery.storage.api.cluster.ClusterAccess;

/** Storage, SQL and sessions over one view of the files. Safe for all threads. */
public interface Engine extends ClientPort.Receiver, AutoCloseable {

  /** Completes when the engine has ended: false when it has failed, and another must recover. */
  CompletableFuture<Boolean> end();

  /** The chunks and hypertables, for their placement. */
  PlacedTables placedTables();

  /** Whether a superuser has a password, so that every client must prove who it is. */
  boolean hasPasswords();

  /** How many sessions run a statement. */
  long activeSessions();

  /**
   * Has sessions leave between two transactions, for the next leader to resume them. Waits for them
   * up to a time.
   *
   * @param heir takes the clients of this node's own port; null when the node stops
   */
  void release(long nanosMax, @Nullable Consumer<Handover> heir);

  /** The former leader's sessions are about to be resumed here. */
  void expectArrivals();

  /** Checks the files that only a start reads, and mends them, in the background. */
  void scrubSoon();

  /** Ends as a crash would. */
  void abandon();

  /** Ends all sessions and stops in order. Idempotent. */
  @Override
  void close();

  /** Makes a node's engines, one at a time. */
  interface Maker {

    /**
     * Recovers what the files hold, and starts.
     *
     * @throws org.orrery.base.error.OrreryException when it cannot
     */
    Engine start(FileStore tables, ClusterAccess cluster);

    /**
     * Prepares this process to start an engine quickly. Takes its time.
     *
     * @param awaitTurn called before each step: waits while the processors are needed, and says
     *     whether to go on
     */
    void rehearse(ClusterAccess cluster, BooleanSupplier awaitTurn);

    /** Gives back the memory that {@link #rehearse} has taken. Stops all threads for a moment. */
    void tidy();
  }
}
