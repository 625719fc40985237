package org.orrery.cluster.log;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** Room in the log for a few short entries that must not be refused. One thread. */
public interface KeptRoom extends AutoCloseable {

  /**
   * Proposes one of these entries as {@link ReplicatedLog#append}, but waits for nothing, and fails
   * only when the log has failed or is closed.
   */
  CompletableFuture<Long> append(GroupId group, ByteBuffer entry, Durability durability);

  /** Gives the room back, once the futures of its entries are complete. Once. */
  @Override
  void close();
}
