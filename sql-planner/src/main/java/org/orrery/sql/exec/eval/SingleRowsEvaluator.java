package org.orrery.sql.exec.eval;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;

/**
 * Computes a call with its arguments for one row, then for the next. So the arguments see what the
 * call has done for the row before, as when {@code set_config} counts up {@code current_setting}.
 */
final class SingleRowsEvaluator implements Evaluator {

  private final Evaluator call;
  private final Scratch scratch;
  private final int[] one = new int[1];

  SingleRowsEvaluator(Evaluator call, SqlType type) {
    this.call = call;
    this.scratch = new Scratch(type.kind());
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    if (count <= 1) {
      return call.evaluate(input, selection, count);
    }
    Vector result = scratch.cleared(Selections.extent(selection, count));
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      one[0] = row;
      result.copyFrom(call.evaluate(input, one, 1), row, row);
    }
    return result;
  }
}
