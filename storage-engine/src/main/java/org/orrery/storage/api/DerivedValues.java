package org.orrery.storage.api;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;

/**
 * What readers have computed from one column of a cursor's sealed block. Storage may forget it at
 * any time. A <em>formula</em> is an immutable key of a few kB at most; equal formulas give equal
 * results for equal values, in all sessions. Selections are ascending, or null for the first rows.
 */
public interface DerivedValues {
  /**
   * Gives the selected rows of {@code target} a formula's results; false if one is not known.
   *
   * @param target has room for a whole block
   */
  boolean read(Object formula, int @Nullable [] selection, int count, Vector target);

  /** Offers a formula's results for the selected rows, at least one. */
  void keep(Object formula, int @Nullable [] selection, int count, Vector results);
}
