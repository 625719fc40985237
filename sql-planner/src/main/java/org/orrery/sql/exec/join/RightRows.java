package org.orrery.sql.exec.join;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.rows.RowStore;

/**
 * The right rows of a join, as its indexes see them.
 *
 * @param leftWidth how many columns of a pair come before these rows' columns
 * @param keyOfRow the number of each row's key, or {@link JoinTable#NONE} when it equals none
 */
record RightRows(RowStore rows, int leftWidth, int[] keyOfRow, int keyCount, Operators factory) {

  /** Takes the values of some rows of a page. */
  @FunctionalInterface
  interface Reader {
    /** Takes the value of a row, which is at a position of a vector. */
    void take(int row, Vector values, int position);
  }

  /**
   * Computes an expression over a pair for each row that has a key, in the order of the rows.
   * Returns the keys with a row that makes it fail; not all their rows are read.
   */
  BitSet read(Expr ofRight, Reader reader) {
    Evaluator evaluator = factory.expressions().compile(ofRight);
    var failed = new BitSet();
    var columns = new Vector[leftWidth + rows.types().size()];
    var positions = new int[Math.min(Batch.ROWS_MAX, rows.rowCount())];
    var one = new int[1];
    for (int first = 0; first < rows.rowCount(); first += Batch.ROWS_MAX) {
      factory.context().checkCancelled();
      System.arraycopy(rows.pageOf(first), 0, columns, leftWidth, rows.types().size());
      var page = new Batch(columns, Math.min(Batch.ROWS_MAX, rows.rowCount() - first));
      int count = 0;
      for (int i = 0; i < page.rowCount(); i++) {
        if (keyOfRow[first + i] != JoinTable.NONE && !failed.get(keyOfRow[first + i])) {
          positions[count++] = i;
        }
      }
      Vector all = evaluated(evaluator, page, positions, count);
      for (int i = 0; i < count; i++) {
        int row = first + positions[i];
        one[0] = positions[i];
        Vector values =
            all != null || failed.get(keyOfRow[row]) ? all : evaluated(evaluator, page, one, 1);
        if (values == null) {
          failed.set(keyOfRow[row]);
        } else {
          reader.take(row, values, positions[i]);
        }
      }
    }
    return failed;
  }

  /**
   * Null for no rows, and when a value makes the expression fail. The join's condition may guard
   * against that value; if it does not, testing the condition raises the error.
   */
  static @Nullable Vector evaluated(
      Evaluator evaluator, Batch rows, int @Nullable [] selection, int count) {
    try {
      return count == 0 ? null : evaluator.evaluate(rows, selection, count);
    } catch (OrreryException e) {
      if (!ValueErrors.isOfValue(e)) {
        throw e;
      }
      return null;
    }
  }

  /** An array whose size goes by the rows. */
  static int[] ints(int length) {
    return HeapGuard.allocate(4L * length, () -> new int[length]);
  }
}
