package org.orrery.storage.api;

/**
 * The cause of a {@code 40001} that says: another transaction has changed a row since the
 * statement's snapshot. At {@link Transaction.Isolation#READ_COMMITTED} the statement can be run
 * again, see {@link Transaction#restart}.
 */
public final class ConcurrentChange extends RuntimeException {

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

  /** A snapshot from this timestamp on sees the change. */
  public long timestamp() {
    return timestamp;
  }
}
