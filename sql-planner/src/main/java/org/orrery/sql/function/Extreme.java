package org.orrery.sql.function;

/** An accumulator that keeps one of the values it gets, such as the greatest. */
public interface Extreme extends Accumulator {

  /**
   * Whether a value would become the result of a group there is room for.
   *
   * @param value as given by {@link org.orrery.data.Vector#get}
   */
  boolean isBetter(Object value, int group);
}
