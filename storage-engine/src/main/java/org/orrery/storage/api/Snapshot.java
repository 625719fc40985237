package org.orrery.storage.api;

import org.jspecify.annotations.Nullable;

/**
 * What a statement sees: everything committed at or before {@code readTimestamp}, and the
 * transaction's own writes that are not rolled back.
 *
 * @param readTimestamp oracle timestamp
 * @param transactionId the reader's own transaction, 0 when it has written nothing
 * @param firstUnseen what the transaction writes from this sub-transaction on is not seen
 * @param watch is told what is read with the snapshot; null when nobody needs to know
 * @param isKept whether it is the one snapshot of its transaction, and so does not see the later
 *     commits that the transaction has {@linkplain Transaction#copyRows copied}
 * @param sieve leaves out further rows; null for none
 */
public record Snapshot(
    long readTimestamp,
    long transactionId,
    int firstUnseen,
    @Nullable ReadWatch watch,
    boolean isKept,
    @Nullable RowSieve sieve) {

  /** A snapshot that sees all that the transaction has written, and whose reads nobody watches. */
  public Snapshot(long readTimestamp, long transactionId) {
    this(readTimestamp, transactionId, Integer.MAX_VALUE, null, false, null);
  }

  /** This snapshot, blind to what the transaction writes from a sub-transaction on. */
  public Snapshot before(int savepoint) {
    return new Snapshot(readTimestamp, transactionId, savepoint, watch, isKept, sieve);
  }

  /** Whether it may see an own row beside one with the same key that another has deleted since. */
  public boolean maySeeKeyTwice() {
    return isKept && transactionId != 0;
  }

  /** This snapshot for guesses: what is read with it must not reach any answer. */
  public Snapshot unwatched() {
    return watch == null
        ? this
        : new Snapshot(readTimestamp, transactionId, firstUnseen, null, isKept, sieve);
  }

  /** This snapshot for some of its rows. */
  public Snapshot through(RowSieve some) {
    return new Snapshot(readTimestamp, transactionId, firstUnseen, watch, isKept, some);
  }
}
