package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.orrery.sql.exec.eval.Subplans.Need;
import org.orrery.sql.exec.plan.Expr;

/**
 * What the reader of a list needs of it.
 *
 * @param keys rows that differ in one of these may be left out
 */
record ListDemand(Need need, List<WantedKey> keys) {

  /** A column, and the value that an outer row wants in it. */
  record WantedKey(int column, Expr value) {}

  ListDemand(Need need) {
    this(need, List.of());
  }

  /** Whether a single run may stop at its first rows. */
  boolean mayEndEarly() {
    return need != Need.ALL_ROWS;
  }

  /** The demand on an input of which some rows could give a result that all rows do not give. */
  ListDemand complete() {
    return need == Need.ANY_ROW ? new ListDemand(Need.FIRST_ROWS, keys) : this;
  }

  /**
   * The demand on an input, which has each column at another place, or at a negative one if not at
   * all.
   */
  ListDemand moved(IntUnaryOperator places) {
    var moved = new ArrayList<WantedKey>();
    for (WantedKey key : keys) {
      int column = places.applyAsInt(key.column);
      if (column >= 0) {
        moved.add(new WantedKey(column, key.value));
      }
    }
    return new ListDemand(need, moved);
  }

  /** The same keys for a reader of all rows. */
  ListDemand toEnd() {
    return new ListDemand(Need.ALL_ROWS, keys);
  }
}
