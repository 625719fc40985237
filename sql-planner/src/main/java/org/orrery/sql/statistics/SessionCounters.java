package org.orrery.sql.statistics;

import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;

/** How the sessions of one database have spent their time, and how they have ended. Thread-safe. */
public final class SessionCounters {

  /** What is counted. Times are µs. */
  public enum Count {
    BEGUN,
    /** Ended since the client was gone without a word. */
    ABANDONED,
    /** Ended by an administrator or the server's stop. */
    KILLED,
    /** Ended by any other error. */
    FATAL,
    ACTIVE_TIME,
    IDLE_IN_TRANSACTION_TIME,
    /** Idle, or not tracked. */
    OTHER_TIME
  }

  private final LongAdder[] counts = new LongAdder[Count.values().length];

  SessionCounters() {
    Arrays.setAll(counts, _ -> new LongAdder());
  }

  @SuppressWarnings("EnumOrdinal") // a place in this array only
  private LongAdder of(Count count) {
    return counts[count.ordinal()];
  }

  public void add(Count count, long amount) {
    of(count).add(amount);
  }

  public long get(Count count) {
    return of(count).sum();
  }

  void reset() {
    Arrays.stream(counts).forEach(LongAdder::reset);
  }
}
