package org.orrery.sql.exec.eval;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.VectorCopy;

/**
 * Decides EXISTS for one batch of outer rows, from the subquery's rows for their keys. Those rows
 * begin with the keys.
 */
final class OuterMatches {

  private static final int NONE = -1;

  private final Vector[] captured;
  private final @Nullable Evaluator residual;
  private final KeyTable keys;

  /** The last outer row of each key, and by position the one before it. */
  private final int[] lastOfKey;

  private final int[] before;
  private final BitSet matched = new BitSet();
  private final int width;
  private final int[] innerRows;
  private final int[] outerRows;
  private int pairCount;

  /**
   * Starts without matches.
   *
   * @param residual see {@link Expr.Subquery.Membership#residual}
   */
  OuterMatches(List<SqlType> keyTypes, Vector[] key, Batch captured, @Nullable Evaluator residual) {
    this.captured = captured.columns();
    this.residual = residual;
    this.width = key.length;
    this.keys = new KeyTable(keyTypes);
    var numbers = new int[captured.size()];
    keys.assign(key, captured.selection(), captured.size(), numbers);
    this.lastOfKey = new int[keys.count()];
    this.before = new int[captured.rowCount()];
    this.innerRows = new int[residual == null ? 0 : Batch.ROWS_MAX];
    this.outerRows = new int[innerRows.length];
    Arrays.fill(lastOfKey, NONE);
    for (int i = 0; i < numbers.length; i++) {
      int row = captured.position(i);
      if (MemberRows.nulls(key, row) == 0) {
        before[row] = lastOfKey[numbers[i]];
        lastOfKey[numbers[i]] = row;
      }
    }
  }

  /** Takes rows of the subquery. */
  void add(Batch inner) {
    var numbers = new int[inner.size()];
    keys.find(Arrays.copyOf(inner.columns(), width), inner.selection(), inner.size(), numbers);
    for (int i = 0; i < numbers.length; i++) {
      for (int row = numbers[i] < 0 ? NONE : lastOfKey[numbers[i]];
          row != NONE;
          row = before[row]) {
        if (residual == null) {
          matched.set(row);
          lastOfKey[numbers[i]] = NONE;
        } else if (!matched.get(row)) {
          innerRows[pairCount] = inner.position(i);
          outerRows[pairCount++] = row;
          if (pairCount == Batch.ROWS_MAX) {
            testPairs(inner, residual);
          }
        }
      }
    }
    if (residual != null && pairCount > 0) {
      testPairs(inner, residual);
    }
  }

  private void testPairs(Batch inner, Evaluator condition) {
    var columns = new Vector[inner.columns().length + captured.length];
    for (int i = width; i < columns.length; i++) {
      int ofOuter = i - inner.columns().length;
      columns[i] =
          ofOuter < 0
              ? VectorCopy.picked(inner.column(i), innerRows, pairCount)
              : VectorCopy.picked(captured[ofOuter], outerRows, pairCount);
    }
    var passing = new int[pairCount];
    int count = condition.filter(new Batch(columns, pairCount), null, pairCount, passing);
    for (int i = 0; i < count; i++) {
      matched.set(outerRows[count == pairCount ? i : passing[i]]);
    }
    pairCount = 0;
  }

  /** Whether the outer row at a position has a partner. */
  boolean has(int position) {
    return matched.get(position);
  }
}
