package org.orrery.cluster.owner;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.storage.api.ConcurrentChange;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.schema.TableSchema;

/** Errors of owners and transactions. */
public final class OwnerErrors {

  private OwnerErrors() {}

  /** Another transaction holds or has changed what this one wants to change. */
  public static OrreryException concurrentUpdate() {
    return OrreryException.of(SqlState.SERIALIZATION_FAILURE, ConcurrentChange.MESSAGE);
  }

  /** Another transaction has committed a change of what this one wants to change. */
  public static OrreryException changed() {
    return changed(Long.MAX_VALUE);
  }

  /** The error for a row that was changed by a commit not later than a timestamp. */
  static OrreryException changed(long timestamp) {
    return new ConcurrentChange(timestamp).error();
  }

  /** Another open transaction holds a row or a key. */
  static OrreryException held(long transactionId, LockTag.@Nullable Row queue) {
    return OrreryException.expected(
        SqlState.SERIALIZATION_FAILURE,
        ConcurrentChange.MESSAGE,
        new HeldByOther(transactionId, queue));
  }

  /** {@code 55P03}: another transaction holds a row. */
  public static OrreryException rowNotAvailable(TableSchema schema) {
    return OrreryException.of(
        SqlState.LOCK_NOT_AVAILABLE,
        "could not obtain lock on row in relation \"%s\"",
        relationName(schema));
  }

  /** The table's name without its schema. */
  private static String relationName(TableSchema schema) {
    String name = schema.qualifiedName();
    return name.substring(name.lastIndexOf('.') + 1);
  }

  /** Nobody knows whether a decision is in the log: only the next start will. */
  public static OrreryException outcomeUnknown(OrreryException cause) {
    return OrreryException.of(
            SqlState.TRANSACTION_RESOLUTION_UNKNOWN, "the outcome of the transaction is unknown")
        .withHint("The node recovers from its log; look at the data then.")
        .causedBy(cause);
  }

  /** What a client is told when a decision that was accepted by the log has failed. */
  public static OrreryException ofDecision(OrreryException error) {
    boolean isUnknown =
        error.state() == SqlState.IO_ERROR || error.state() == SqlState.INTERNAL_ERROR;
    return isUnknown ? outcomeUnknown(error) : error;
  }
}
