package org.orrery.sql.exec.spread;

import org.orrery.data.Batch;

/**
 * What the leader has done of some work alone. It tells whether other nodes would save more time
 * than their tables and answers cost.
 *
 * @param blocks the work so far, in blocks of columns that a scan reads
 * @param nanos the time that it took
 * @param part how much of all the work it is; 0 if that is not known
 * @param valuesMax rows with more values so far would make the answers too long
 */
public record Sample(long blocks, long nanos, double part, long valuesMax) {
  /** Sending a value costs about as much as reading this many. */
  private static final int SENT_VALUE_COST = 16;

  /** What the leader needs to take in a value of another node's group, and to merge it. */
  private static final int GROUP_VALUE_NANOS = 25;

  /** What a node needs to take in a byte of a joined table, and to make its hash table. */
  private static final int TABLE_BYTE_NANOS = 4;

  /** What the leader needs to send that byte to one node. */
  private static final int SENT_BYTE_NANOS = 3;

  /** A pause of the thread, or code that is not compiled yet, makes a shorter time say little. */
  private static final long TELLING_NANOS_MIN = 20_000_000;

  /** Help must save so many times what merging its groups costs. */
  private static final int GAIN_MIN = 2;

  /** And so many times its delay, which is longer on a slow machine or network. */
  private static final int DELAYS_SAVED_MIN = 4;

  /** Whether sending rows with so many values costs less than the work that has made them. */
  public boolean paysForRows(long values) {
    return areFew(values) && values <= valuesMax;
  }

  private boolean areFew(long values) {
    return values * SENT_VALUE_COST <= blocks * Batch.ROWS_MAX;
  }

  /** The same for groups, which one thread of the leader merges. Costly rows pay for more. */
  public boolean paysForGroups(long values) {
    return areFew(values)
        || (nanos >= TELLING_NANOS_MIN && values * GROUP_VALUE_NANOS * GAIN_MIN <= nanos);
  }

  /** How much later than the leader other nodes begin because of joined tables. */
  static long delayNanos(long tableBytes, int nodeCount) {
    return tableBytes * (TABLE_BYTE_NANOS + (long) SENT_BYTE_NANOS * nodeCount);
  }

  /** Whether it is long enough to decide about a delay. A wrong guess then costs little. */
  boolean tellsOf(long delayNanos) {
    return nanos >= delayNanos / 2;
  }

  /** A delay as a part of the time that the leader would need for the rest. */
  double partOfRest(long delayNanos) {
    return delayNanos * part / Math.max(1, nanos * (1 - part));
  }

  /** Whether nodes still help after a delay. */
  boolean paysAfter(long delayNanos) {
    return partOfRest(delayNanos) * DELAYS_SAVED_MIN <= 1;
  }
}
