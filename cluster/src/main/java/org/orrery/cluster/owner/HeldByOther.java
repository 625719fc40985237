package org.orrery.cluster.owner;

import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.lock.LockTag;

/**
 * The cause of a {@code 40001} that says: another open transaction holds a row or key. The writer
 * waits for that transaction and asks again.
 */
public final class HeldByOther extends RuntimeException {

  private final long transactionId;
  private final LockTag.@Nullable Row queue;

  HeldByOther(long transactionId, LockTag.@Nullable Row queue) {
    super("held by another transaction", null, false, false);
    this.transactionId = transactionId;
    this.queue = queue;
  }

  /** The holding transaction. */
  public long transactionId() {
    return transactionId;
  }

  /** Where the writer waits for its turn first; null when it need not. */
  public LockTag.@Nullable Row queue() {
    return queue;
  }
}
