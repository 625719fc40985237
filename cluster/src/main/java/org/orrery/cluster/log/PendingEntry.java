package org.orrery.cluster.log;

import java.util.concurrent.CompletableFuture;

/** An entry on its way through the log, whose proposer does the work that is left. */
public interface PendingEntry {

  /** What {@link ReplicatedLog#append} returns. Call {@link #help} before waiting for it. */
  CompletableFuture<Long> applied();

  /** Makes the entry durable and applies it, as far as no other thread does. */
  void help();

  /**
   * Waits until the entry is applied, and has {@code then} run once it is as durable as proposed.
   * That never happens if the log fails first.
   *
   * @param isAwaited whether to wait for a sync that another thread makes; else {@code then} may
   *     run after the return
   * @param then short, and throws nothing; it may run on another thread
   */
  void finish(boolean isAwaited, Runnable then);
}
