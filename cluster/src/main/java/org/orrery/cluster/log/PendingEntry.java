package org.orrery.cluster.log;

import java.util.concurrent.CompletableFuture;

/** An entry on its way through the log, whose proposer does the work that is left. */
public interface PendingEntry {

  /** What {@link ReplicatedLog#append} returns. Call {@link #help} before waiting for it. */
  CompletableFuture<Long> applied();

  /** Makes the entry durable and applies it, as far as no other thread does. */
  void help();

  /**
   * Waits until the entry is applied and as durable as proposed, and runs {@code then} before it
   * returns, unless it throws.
   *
   * @param then short, and throws nothing; it may run on the thread of another proposer
   */
  void await(Runnable then);
}
