package org.orrery.sql.exec.list;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.stream.LimitOperator;

/** OFFSET and LIMIT for the rows of each {@linkplain OuterSlice owner}. */
final class ListLimit implements Operator {
  private final Operator input;
  private final long skipped;
  private final long needed;
  private long owner = -1;
  private long number;

  ListLimit(Operator input, PhysicalPlan.Limit limit, ExpressionCompiler expressions) {
    this.input = input;
    this.skipped = LimitOperator.rowsSkipped(limit, expressions);
    this.needed = LimitOperator.rowsNeeded(limit, expressions);
  }

  /** Whether a limit counts single rows, by constants. */
  static boolean suits(PhysicalPlan.Limit limit) {
    return limit.tieKeys().isEmpty()
        && !limit.isDense()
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
        if (number >= skipped && number < needed) {
          kept[count++] = row;
        }
      }
      if (count > 0) {
        return batch.at(kept, count);
      }
    }
    return null;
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
