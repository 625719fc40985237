package org.orrery.sql.function;

import org.orrery.data.Vector;

/**
 * An accumulator of one argument that ignores NULLs, and is quick with one value at a time. The
 * frames of a window mostly differ by a row.
 */
public interface RunningAccumulator extends Accumulator {
  /** Adds a value that is not NULL. */
  void addValue(Vector values, int row, int group);

  /** Takes such a value out again, as {@link #remove} does. */
  boolean removeValue(Vector values, int row, int group);

  /** Writes a group's result to a row that is not NULL yet. */
  void result(int group, Vector target, int row);

  @Override
  default void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      result(firstGroup + row, target, row);
    }
  }
}
