package org.orrery.cluster.txn;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.orrery.base.error.Invariant;
import org.orrery.cluster.tso.TimestampOracle;
import org.orrery.cluster.tso.TransactionNumbers;
import org.orrery.storage.api.Transaction.Isolation;

/** When the statements of a transaction read, and what that holds open. One thread. */
final class HeldSnapshots {

  private final TimestampOracle oracle;
  private final TransactionNumbers numbers;
  private final boolean isRepeatable;
  private final LongSupplier first;
  private final List<Long> shared = new ArrayList<>();
  private boolean hasOldest;
  private long oldest;
  private volatile long oldestUnseen;

  /**
   * Without snapshots.
   *
   * @param first opens the first one in the oracle
   */
  HeldSnapshots(
      TimestampOracle oracle, TransactionNumbers numbers, Isolation isolation, LongSupplier first) {
    this.oracle = oracle;
    this.numbers = numbers;
    this.isRepeatable = isolation.isRepeatable();
    this.first = first;
  }

  /** The read timestamp of a statement that starts now. */
  long next() {
    oracle.requireCurrent();
    if (!hasOldest) {
      // Later ones of the transaction are not older, so this one holds the horizon for all.
      oldestUnseen = numbers.leastOpen();
      oldest = first.getAsLong();
      hasOldest = true;
      return oldest;
    }
    return isRepeatable ? oldest : oracle.visibleTimestamp();
  }

  /** The snapshot of the first statement; 0 before it. */
  long oldest() {
    return oldest;
  }

  /** The least number of a transaction that a held snapshot may not see, or 0. Any thread. */
  long oldestUnseen() {
    return oldestUnseen;
  }

  /** One for others to join, which is held open too. */
  long share() {
    if (isRepeatable) {
      return next();
    }
    // Only the transaction's first snapshot is held open.
    long timestamp = oracle.openSnapshot();
    shared.add(timestamp);
    return timestamp;
  }

  /**
   * Takes over a shared one; false when nobody has it open.
   *
   * @param open opens it once more in the oracle
   */
  boolean join(long readTimestamp, LongPredicate open) {
    Invariant.check(!hasOldest && isRepeatable, "has a snapshot");
    hasOldest = open.test(readTimestamp);
    oldest = hasOldest ? readTimestamp : 0;
    oldestUnseen = hasOldest ? numbers.at(readTimestamp).min() : 0;
    return hasOldest;
  }

  /** Lets all go. */
  void close() {
    if (hasOldest) {
      hasOldest = false;
      oldestUnseen = 0;
      oracle.closeSnapshot(oldest);
    }
    shared.forEach(oracle::closeSnapshot);
    shared.clear();
  }
}
