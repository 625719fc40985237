package org.orrery.sql.routine;

/**
 * Decides whether a function's calls run in batches, and for how long. The plan for outer rows may
 * prove far slower than the plan for parameters. So single calls are timed first, and batches get a
 * multiple of their time.
 */
final class BatchAllowance {

  /** Fewer calls are faster one by one. */
  static final int CALLS_MIN = 16;

  /** So many single calls come before the first batch, which has to be planned. */
  static final int CALLS_BEFORE = 256;

  /** Each failure makes the single calls before the next batch so many times as many. */
  static final int PAUSE_GROWTH = 16;

  /** Batches may take so many times as long as single calls. */
  static final int TIMES_MAX = 2;

  /** What batches may take beyond that, for cold code and pauses of the JVM. */
  static final long SPARE_NANOS = 200_000_000;

  private long callsWanted = CALLS_BEFORE;
  private long singleCount;
  private long singleNanos;
  private long spareNanos = SPARE_NANOS;

  /** Notes the time of a single call. The first few make the plan, and so do not tell. */
  void called(long nanos) {
    singleNanos += ++singleCount > CALLS_MIN ? nanos : 0;
  }

  /** Whether a batch is to be tried. */
  boolean isOpen() {
    return singleCount >= callsWanted;
  }

  /** How long a batch of so many calls may take. */
  long nanosFor(int callCount) {
    return spareNanos + TIMES_MAX * (singleNanos / (singleCount - CALLS_MIN)) * callCount;
  }

  /** Notes the time of a batch that has ended. */
  void ran(int callCount, long nanos) {
    spareNanos = Math.min(SPARE_NANOS, nanosFor(callCount) - nanos);
  }

  /** Notes that single calls have had to take over. */
  void failed() {
    callsWanted = Math.min(Integer.MAX_VALUE, callsWanted * PAUSE_GROWTH);
    singleCount = 0;
    singleNanos = 0;
    spareNanos = SPARE_NANOS;
  }
}
