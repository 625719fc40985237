package org.orrery.sql.function;

import org.orrery.data.Vector;

/** An accumulator that keeps one of the values it gets, such as the greatest. */
public interface Extreme extends Accumulator {

  /**
   * Whether a value may become the result of a group there is room for.
   *
   * @param value as given by {@link Vector#get}
   */
  default boolean isBetter(Object value, int group) {
    return true;
  }

  /** Whether a value takes the place of one that came earlier. Neither is NULL. */
  boolean replaces(Vector later, int laterRow, Vector earlier, int earlierRow);
}
