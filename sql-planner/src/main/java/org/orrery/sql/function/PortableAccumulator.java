package org.orrery.sql.function;

/** An accumulator whose states can be made on one node and merged on another. */
public interface PortableAccumulator extends Accumulator {
  /** Writes the states, or reads them into a new accumulator that has room for the groups. */
  void transfer(StateTransfer states);

  /** Whether the states can still be used after a {@link #merge} into another accumulator. */
  default boolean outlivesMerge() {
    return true;
  }
}
