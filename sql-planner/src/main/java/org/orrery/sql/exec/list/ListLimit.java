package org.orrery.sql.exec.list;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.RowOrder;
import org.orrery.sql.exec.stream.LimitOperator;

/** OFFSET and LIMIT, also WITH TIES, for the rows of each {@linkplain OuterSlice owner}. */
final class ListLimit implements Operator {
  private final Operator input;
  private final long skipped;
  private final long needed;
  private final List<SqlType> types;
  private final @Nullable RowOrder ties;

  /** With ties, the last row that was kept. */
  private Vector[] last = {};

  private int lastPosition;
  private long owner = -1;
  private long number;

  ListLimit(Operator input, PhysicalPlan.Limit limit, ExpressionCompiler expressions) {
    this.input = input;
    this.skipped = LimitOperator.rowsSkipped(limit, expressions);
    this.needed = LimitOperator.rowsNeeded(limit, expressions);
    this.types = OuterSlice.withOwner(limit.types());
    this.ties =
        limit.tieKeys().isEmpty() || needed == skipped
            ? null
            : new RowOrder(WholeLists.moved(limit.tieKeys()), types);
  }

  /** Whether a limit counts single rows, by constants. */
  static boolean suits(PhysicalPlan.Limit limit) {
    return !limit.isDense()
        && limit.neighbours() == null
        && isCount(limit.offset())
        && isCount(limit.fetch());
  }

  private static boolean isCount(@Nullable Expr count) {
    return count == null || (count instanceof Expr.Constant(Long value, var _) && value >= 0);
  }

  @Override
  public @Nullable Batch next() {
    for (Batch batch = input.next(); batch != null; batch = input.next()) {
      long[] owners = OuterSlice.owners(batch);
      var kept = new int[batch.size()];
      int count = 0;
      for (int i = 0; i < kept.length; i++) {
        int row = batch.position(i);
        number = owners[row] == owner ? number + 1 : 0;
        owner = owners[row];
        if (number >= skipped && (number < needed || isTie(batch, row))) {
          kept[count++] = row;
          last = batch.columns();
          lastPosition = row;
        }
      }
      if (count > 0) {
        copyLast();
        return batch.at(kept, count);
      }
    }
    return null;
  }

  private boolean isTie(Batch batch, int row) {
    return ties != null && ties.compare(last, lastPosition, batch.columns(), row) == 0;
  }

  /** The input may use its vectors again for the next batch. */
  private void copyLast() {
    if (ties != null) {
      var copy = new RowStore(types);
      lastPosition = copy.appendRow(last, lastPosition);
      last = copy.pageOf(0);
    }
  }

  @Override
  public boolean rewind() {
    owner = -1;
    return input.rewind();
  }

  @Override
  public void close() {
    input.close();
  }
}
