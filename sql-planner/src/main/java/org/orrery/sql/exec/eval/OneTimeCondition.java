package org.orrery.sql.exec.eval;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;

/**
 * A conjunct of a scan's filter that calls a user's stable function and reads no row, such as
 * {@code is_admin()}. It is computed for the first row only.
 */
final class OneTimeCondition implements Evaluator {

  private final Evaluator condition;
  private @Nullable ConstantEvaluator answer;

  OneTimeCondition(Evaluator condition) {
    this.condition = condition;
  }

  /** Whether a conjunct is such a condition. An outer row may change while its filter lives. */
  static boolean is(Expr conjunct) {
    return Exprs.hasEffects(conjunct)
        && Exprs.isSameForAllRows(conjunct)
        && !Exprs.has(
            conjunct, node -> node instanceof Expr.Outer || node instanceof Expr.Subquery);
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    if (count == 0) {
      return condition.evaluate(input, selection, count);
    }
    if (answer == null) {
      answer = new ConstantEvaluator(BuiltinTypes.BOOL, ExpressionCompiler.evaluateOnce(condition));
    }
    return answer.evaluate(input, selection, count);
  }
}
