package org.orrery.sql.routine;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.ExpandedArray;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;

/**
 * The query of a SQL function that only computes with its arguments. Where it is not inlined, as
 * for an aggregate, it is compiled once for a statement of the client and not for each call.
 * Thread: the session's.
 */
final class BodyExpression {
  /** A run of the plan neither copies a larger argument nor keeps anything of it. */
  private static final int ARGUMENT_BYTES_MAX = 8 << 10;

  private final PlannedStatement plan;
  private final EvaluationContext statement;

  /** Takes the arguments as its input; null if the plan has to be run. */
  private final @Nullable Evaluator evaluator;

  BodyExpression(PlannedStatement plan, SessionAccess session) {
    this.plan = plan;
    this.statement = session.runner().evaluation();
    Expr expression =
        plan.isWriting() || plan.plan().types().size() != 1
            ? null
            : Plans.onlyExpression(plan.plan());
    if (expression == null
        || !Exprs.hasNoTrace(expression)
        || Exprs.has(expression, BodyExpression::readsSession)) {
      this.evaluator = null;
      return;
    }
    Expr ofInput =
        Exprs.withLeaves(
            expression,
            leaf ->
                leaf instanceof Expr.Parameter each
                    ? new Expr.Input(each.index(), each.type())
                    : leaf);
    try (ExecutionContext context = session.executionOfValues(List.of())) {
      this.evaluator = new OperatorFactory(context).expressions().compile(ofInput);
    }
  }

  private static boolean readsSession(Expr node) {
    return node instanceof Expr.Call call
        && call.function().volatility() != FunctionDef.Volatility.IMMUTABLE;
  }

  /** Whether it was made of a plan, in the client's present statement. */
  @SuppressWarnings("ReferenceEquality") // A kept plan is the same object, and so is a statement.
  boolean isOf(PlannedStatement other, SessionAccess session) {
    return other == plan && session.runner().evaluation() == statement;
  }

  /** The query's one row; null if the plan has to be run. */
  @Nullable Batch row(RoutineCall call) {
    if (evaluator == null) {
      return null;
    }
    var inputs = new Vector[call.arguments().length];
    for (int i = 0; i < inputs.length; i++) {
      Object argument = call.arguments()[i];
      if (argument instanceof ExpandedArray
          || (argument instanceof byte[] bytes && bytes.length > ARGUMENT_BYTES_MAX)) {
        return null;
      }
      inputs[i] = Vector.of(call.argumentTypes().get(i).kind(), argument);
    }
    return new Batch(new Vector[] {evaluator.evaluate(new Batch(inputs, 1), null, 1)}, 1);
  }
}
