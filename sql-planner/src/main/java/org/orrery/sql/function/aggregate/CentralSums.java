package org.orrery.sql.function.aggregate;

import org.orrery.data.Vector;

/**
 * What variances and regressions of doubles are computed from.
 *
 * @param x the sum of x
 * @param xx the sum of the squared differences of x from its mean
 * @param xy the sum of the multiplied differences of x and y from their means
 */
record CentralSums(long count, double x, double y, double xx, double yy, double xy) {

  /** One of the sums. */
  enum Sum {
    X,
    Y,
    XX,
    YY,
    XY
  }

  /** An aggregate's result. */
  interface Statistic {

    /** Whether the result depends on a sum. */
    boolean reads(Sum sum);

    /** Sets a row to the result. */
    void write(CentralSums moments, Vector target, int row);
  }
}
