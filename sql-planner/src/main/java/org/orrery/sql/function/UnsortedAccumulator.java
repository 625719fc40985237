package org.orrery.sql.function;

import org.orrery.data.Vector;

/**
 * The accumulator of an {@link AggregateFunction#unsorted} form. It holds all values, and gives
 * them back when they are too many, so that they can be sorted in files.
 */
public interface UnsortedAccumulator extends Accumulator {
  /**
   * Takes some rows of a group out again.
   *
   * @param arguments cleared vectors, which get the rows from 0 on
   * @return how many rows, at most {@code rowsMax}; 0 if the group is empty
   */
  int takeRows(int group, Vector[] arguments, int rowsMax);
}
