package org.orrery.sql.routine;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.exec.rows.RowStore;

/** A routine ready to run in one session. */
public interface RoutineBody {

  /**
   * The one value of a call, as given by {@link org.orrery.data.Vector#get}; a record for a row.
   */
  @Nullable Object value(RoutineCall call);

  /** Whether {@link #values} is worth a try. */
  default boolean takesTogether() {
    return false;
  }

  /**
   * Computes the values of many calls, which are like {@code call} but for their arguments.
   *
   * @return false if single calls have to; nothing has been done then that anybody could notice
   */
  default boolean values(RoutineCall call, RoutineCalls calls) {
    return false;
  }

  /** Appends the rows of a call to a store with the columns of its result. */
  void addRows(RoutineCall call, RowStore rows);

  /** Runs as a trigger; gives the row to go on with. Only a procedural language has triggers. */
  default @Nullable Row trigger(RoutineCall call, TriggerCall trigger) {
    return null;
  }

  /** Whether a catalog still has the types that the body was made with. */
  default boolean isCurrent(Catalog catalog) {
    return true;
  }
}
