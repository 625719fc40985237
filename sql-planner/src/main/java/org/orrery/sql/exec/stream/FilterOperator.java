package org.orrery.sql.exec.stream;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;

/** Rows for which a condition is true. */
public final class FilterOperator implements Operator {

  private static final int SMALL_ROWS = 64;

  private final Operator input;
  private final Evaluator condition;
  private final LateError late;
  private int[] selection = new int[0];

  public FilterOperator(Operator input, Expr condition, ExpressionCompiler compiler) {
    this.input = input;
    this.condition = compiler.compileFilter(condition);
    this.late = new LateError(List.of(condition));
  }

  @Override
  public @Nullable Batch next() {
    while (true) {
      late.raise();
      Batch batch = input.next();
      if (batch == null) {
        return null;
      }
      if (selection.length < batch.size()) {
        selection = new int[batch.size() <= SMALL_ROWS ? SMALL_ROWS : Batch.ROWS_MAX];
      }
      int kept;
      try {
        kept = filter(batch);
      } catch (OrreryException e) {
        kept = filter(late.rowsBefore(e, batch, this::filter));
      }
      if (kept > 0) {
        return batch.at(selection, kept);
      }
    }
  }

  private int filter(Batch batch) {
    return condition.filter(batch, batch.selection(), batch.size(), selection);
  }

  @Override
  public void readLate() {
    input.readLate();
  }

  @Override
  public boolean rewind() {
    late.forget();
    return input.rewind();
  }

  @Override
  public void close() {
    input.close();
  }
}
