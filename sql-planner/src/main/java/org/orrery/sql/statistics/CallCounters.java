package org.orrery.sql.statistics;

import java.util.concurrent.atomic.LongAdder;

/** How often a routine has returned, and how long it ran. Thread-safe. */
public final class CallCounters {

  private final LongAdder calls = new LongAdder();
  private final LongAdder totalNanos = new LongAdder();
  private final LongAdder selfNanos = new LongAdder();

  /** Counts a call with its whole time, and the time outside the other counted calls in it. */
  public void add(long wholeNanos, long ownNanos) {
    calls.increment();
    totalNanos.add(wholeNanos);
    selfNanos.add(ownNanos);
  }

  /** The calls that have returned. */
  public long calls() {
    return calls.sum();
  }

  /** The time of all calls; a recursive call counts once. */
  public long totalNanos() {
    return totalNanos.sum();
  }

  /** That time without the counted calls that the routine has made. */
  public long selfNanos() {
    return selfNanos.sum();
  }
}
