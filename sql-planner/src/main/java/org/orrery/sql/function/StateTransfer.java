package org.orrery.sql.function;

import org.jspecify.annotations.Nullable;

/**
 * Writes the states of groups for another node, or reads them there. Each method takes an array
 * with a place for each group, and either writes these places or fills them. So one method of an
 * accumulator describes its states for both ways.
 */
public interface StateTransfer {
  /** How many groups there are. */
  int groups();

  /** Whether the arrays are filled. */
  boolean isReading();

  void longs(long[] values);

  void ints(int[] values);

  void flags(boolean[] values);

  /** Doubles, {@code width} for each group. */
  void doubles(double[] values, int width);

  /** Values as given by {@link org.orrery.data.Vector#get}, or arrays of ints. */
  void objects(@Nullable Object[] values);

  /**
   * One number for all groups: writes and returns {@code value}, or returns the one that is read.
   */
  int number(int value);
}
