package org.orrery.sql.exec.spread;

/** How long the leader waits for other nodes' shares of a scan, from their sending. One thread. */
final class Patience {
  /** A node is late after this time, and as long again as its share should take. */
  private static final long PATIENCE_NANOS = 50_000_000;

  /**
   * Files that are away cost more to read here. So their node gets this much more time, and {@link
   * #AWAY_ROW_NANOS} for each row: this node's own share may be too small to tell what is due.
   */
  private static final long AWAY_PATIENCE_NANOS = 500_000_000;

  private static final long AWAY_ROW_NANOS = 250;

  /** It gets so many times that where it cannot race with this node, and its work would be lost. */
  private static final int UNRACED_FACTOR = 10;

  /** And there no less than so many times what its rows take at the lowest speed of the scan. */
  private static final int UNRACED_SLOWNESS = 4;

  /** The most that a row has taken on any node so far, here also before the scan was dealt. */
  private double rowNanosMax;

  private long shareNanos;

  /** Some node has read rows of the scan. */
  void noteCost(long rows, long nanos) {
    if (rows > 0) {
      rowNanosMax = Math.max(rowNanosMax, nanos / (double) rows);
    }
  }

  /**
   * This node has read its share.
   *
   * @param ownPart see {@link NodeWeights#ownPart}
   */
  void noteOwnShare(long nanos, double ownPart) {
    shareNanos = (long) (2 * nanos / Math.min(1, ownPart)) + PATIENCE_NANOS;
  }

  /** For a share whose files this node has too. */
  long ofKept() {
    return shareNanos;
  }

  /**
   * For rows whose files this node lacks.
   *
   * @param isRaced whether a late answer still counts
   */
  long ofAway(long rows, boolean isRaced) {
    long more = AWAY_PATIENCE_NANOS + rows * AWAY_ROW_NANOS;
    if (isRaced) {
      return shareNanos + more;
    }
    long due = (long) (UNRACED_SLOWNESS * rows * rowNanosMax);
    return Math.max(shareNanos + UNRACED_FACTOR * more, due);
  }
}
