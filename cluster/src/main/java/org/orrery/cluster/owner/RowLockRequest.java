package org.orrery.cluster.owner;

import org.orrery.base.error.OrreryException;
import org.orrery.storage.api.ConcurrentChange;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.RowWait;
import org.orrery.storage.api.Snapshot;

/**
 * Rows of a chunk to lock for a transaction.
 *
 * @param sub the sub-transaction whose rollback releases them
 * @param snapshot what the statement sees
 * @param rowIds not to be modified
 * @param policy says which rows are left out; the owner never waits
 */
public record RowLockRequest(
    long transactionId, int sub, Snapshot snapshot, long[] rowIds, RowLock lock, RowWait policy) {

  /** The same request for other rows. */
  RowLockRequest of(long[] others) {
    return new RowLockRequest(transactionId, sub, snapshot, others, lock, policy);
  }

  boolean skipsHeld() {
    return policy == RowWait.SKIP_LOCKED || policy == RowWait.SKIP_CHANGED;
  }

  /** Whether a row is left out for which locking has failed like this. */
  boolean skips(OrreryException error) {
    return error.getCause() instanceof HeldByOther
        ? skipsHeld()
        : error.getCause() instanceof ConcurrentChange && policy == RowWait.SKIP_CHANGED;
  }

  /** The snapshot as the transaction has it once it has written. */
  Snapshot ownSnapshot() {
    return new Snapshot(snapshot.readTimestamp(), transactionId);
  }
}
