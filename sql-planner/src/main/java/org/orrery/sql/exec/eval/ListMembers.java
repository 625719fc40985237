package org.orrery.sql.exec.eval;

import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.RowLists;
import org.orrery.sql.exec.rows.RowStore;

/** IN of one column, where each operand has a short list of its own. */
final class ListMembers {
  private ListMembers() {}

  /**
   * Sets 1, 0 or NULL at the positions of the operands.
   *
   * @param operands selects a row for each list
   */
  static void test(Batch operands, RowLists lists, LongVector result) {
    RowStore values = lists.rows();
    var table = new KeyTable(values.types());
    var wanted = new int[operands.size()];
    table.assign(operands.columns(), operands.selection(), wanted.length, wanted);
    var found = new int[Math.min(Batch.ROWS_MAX, values.rowCount())];
    for (int list = 0, row = 0; list < wanted.length; list++) {
      int position = operands.position(list);
      boolean isFound = false;
      boolean hasNull = false;
      for (int end = row + lists.size(list); row < end; row++) {
        int at = RowStore.positionOf(row);
        if (at == 0) {
          table.find(
              values.pageOf(row), null, Math.min(found.length, values.rowCount() - row), found);
        }
        boolean isUnknown =
            values.columnOf(row, 0).isNull(at) || operands.column(0).isNull(position);
        hasNull |= isUnknown;
        isFound |= !isUnknown && found[at] == wanted[list];
      }
      result.setLong(position, isFound ? 1 : 0);
      if (hasNull && !isFound) {
        result.setNull(position);
      }
    }
  }
}
