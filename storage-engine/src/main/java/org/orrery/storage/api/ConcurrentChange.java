package org.orrery.storage.api;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * The cause of a {@code 40001} that says: another transaction has changed a row since the
 * statement's snapshot. At {@link Transaction.Isolation#READ_COMMITTED} the statement can be run
 * again, see {@link Transaction#restart}.
 */
public final class ConcurrentChange extends RuntimeException {

  /** PostgreSQL's words for a conflict of writers. */
  public static final String MESSAGE = "could not serialize access due to concurrent update";

  private final long timestamp;

  /** A change by a commit that is not known. */
  public ConcurrentChange() {
    this(Long.MAX_VALUE);
  }

  /** A change by a commit with this timestamp. It has no stack trace, which the error has. */
  public ConcurrentChange(long timestamp) {
    super("changed by another transaction", null, false, false);
    this.timestamp = timestamp;
  }

  /** Whether {@link #timestamp} is that of the commit which has deleted a row. */
  public boolean isKnown() {
    return timestamp != Long.MAX_VALUE && timestamp != Long.MIN_VALUE;
  }

  /** The error that it causes. */
  public OrreryException error() {
    return OrreryException.expected(SqlState.SERIALIZATION_FAILURE, MESSAGE, this);
  }

  /** A snapshot from this timestamp on sees the change. */
  public long timestamp() {
    return timestamp;
  }
}
