package org.orrery.sql.routine;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;

/**
 * The calls of a function for some rows of a batch.
 *
 * @param selection their positions, the first {@code count} valid; null for 0 to {@code count - 1}
 * @param result takes their values at the same positions
 */
public record RoutineCalls(
    Vector[] arguments, int @Nullable [] selection, int count, Vector result) {

  /** The position of a call's row. */
  int position(int call) {
    return selection == null ? call : selection[call];
  }
}
