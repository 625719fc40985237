package org.orrery.cluster.serial;

/**
 * A committed transaction while others run that did not see it; or several of them that count as
 * one, of which each field says the worst. Guarded by the lock of {@link SerialConflicts}.
 */
final class Ended {

  /** No transaction. */
  static final long NEVER = Long.MAX_VALUE;

  /** A commit that every snapshot sees. */
  static final long LONG_AGO = 0;

  /** By which others wait until the last of them has ended. */
  private long id;

  private final RowNotes reads;
  private final RowNotes writes;

  /** Timestamps of the first and the last commit. */
  private final long first;

  private long last;

  /** The newest snapshot. */
  private long readTimestamp;

  /** The first commit among those whose rows were read as they had been before; or NEVER. */
  private long firstOverwriter;

  Ended(SerialTransaction transaction, long commit, long firstOverwriter) {
    this.id = transaction.id();
    this.reads = transaction.readsAtEnd();
    this.writes = transaction.writes();
    this.first = commit;
    this.last = commit;
    this.readTimestamp = transaction.readTimestamp();
    this.firstOverwriter = firstOverwriter;
  }

  long id() {
    return id;
  }

  RowNotes reads() {
    return reads;
  }

  RowNotes writes() {
    return writes;
  }

  long first() {
    return first;
  }

  long last() {
    return last;
  }

  long readTimestamp() {
    return readTimestamp;
  }

  long firstOverwriter() {
    return firstOverwriter;
  }

  boolean hasWritten() {
    return !writes.isEmpty();
  }

  /** Makes one of this and the next. */
  void join(Ended next) {
    reads.addAll(next.reads);
    writes.addAll(next.writes);
    last = next.last;
    id = next.id;
    readTimestamp = Math.max(readTimestamp, next.readTimestamp);
    firstOverwriter = Math.min(firstOverwriter, next.firstOverwriter);
  }

  int noteCount() {
    return reads.count() + writes.count();
  }
}
