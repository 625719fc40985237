package org.orrery.sql.exec;

import java.util.List;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Is told which keys of foreign keys a statement has changed; found by {@link
 * org.orrery.sql.function.EvaluationContext#session}.
 */
public interface KeyListener {

  /**
   * A statement has written its rows.
   *
   * @param changes in the order of the foreign keys
   * @param mayBeGone whether routines of the statement may have changed or deleted its rows
   * @throws org.orrery.base.error.OrreryException {@code 23503}, or what actions raise
   */
  void changed(ExecutionContext statement, List<KeyChanges> changes, boolean mayBeGone);

  /**
   * Whether a stored row is in the way of a new one by an exclusion constraint. Waits for the
   * transactions that decide it; the answer stays true until this one ends.
   *
   * @param row the new row's values in the columns of the constraint
   */
  boolean isExcluded(int indexOid, RowStore row);
}
