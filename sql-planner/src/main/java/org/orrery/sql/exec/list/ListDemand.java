package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.orrery.sql.exec.plan.Expr;

/**
 * What the reader of a list needs of it.
 *
 * @param mayEndEarly whether a single run may stop at its first rows
 * @param keys rows that differ in one of these may be left out
 */
record ListDemand(boolean mayEndEarly, List<Key> keys) {

  /** A column, and the value that an outer row wants in it. */
  record Key(int column, Expr value) {}

  ListDemand(boolean mayEndEarly) {
    this(mayEndEarly, List.of());
  }

  /**
   * The demand on an input, which has each column at another place, or at a negative one if not at
   * all.
   */
  ListDemand moved(IntUnaryOperator places) {
    var moved = new ArrayList<Key>();
    for (Key key : keys) {
      int column = places.applyAsInt(key.column);
      if (column >= 0) {
        moved.add(new Key(column, key.value));
      }
    }
    return new ListDemand(mayEndEarly, moved);
  }

  /** The same keys for a reader of all rows. */
  ListDemand toEnd() {
    return new ListDemand(false, keys);
  }
}
