package org.orrery.sql.exec;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows that the session's cursors stand at, for WHERE CURRENT OF; found by {@link
 * org.orrery.sql.function.EvaluationContext#session}. Thread: the session's.
 */
public interface CursorPositions {

  /**
   * The row that a cursor stands at, where it is now.
   *
   * @param table the table's name, for errors
   * @return null when it is a row of another table
   * @throws org.orrery.base.error.OrreryException {@code 34000} when there is no such cursor;
   *     {@code 24000} when it is at no row, or does not read the table exactly once
   */
  RowMoves.@Nullable Place current(String cursor, int tableOid, String table);

  /**
   * Takes down where updates put the rows of a table that a cursor may stand at; null when there is
   * no cursor over the table.
   */
  @Nullable RowMoves moves(int tableOid);

  /**
   * Whether an open cursor of this transaction, or a statement around the present one, reads a
   * relation. A query of one of the ancestors does not count, since it may leave the child out.
   */
  boolean isRead(int relationOid, List<Integer> ancestorOids);

  /** Whether a row that another transaction has changed is passed over; else it is an error. */
  boolean passesOverChanged();
}
