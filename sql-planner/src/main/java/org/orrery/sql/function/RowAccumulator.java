package org.orrery.sql.function;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;

/** An accumulator that gains nothing from seeing many rows at once. */
public interface RowAccumulator extends Accumulator {

  /** Adds one row to a group. */
  void addRow(Vector[] arguments, int row, int group);

  @Override
  default void add(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    for (int i = 0; i < count; i++) {
      addRow(arguments, selection == null ? i : selection[i], groups[i]);
    }
  }

  @Override
  default void addToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    for (int i = 0; i < count; i++) {
      addRow(arguments, selection == null ? i : selection[i], group);
    }
  }
}
