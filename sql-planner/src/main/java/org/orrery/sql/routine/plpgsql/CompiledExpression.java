package org.orrery.sql.routine.plpgsql;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.ExpandedArray;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.RoutineVariables;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.function.EvaluationContext;

/**
 * An expression that runs no statements, ready to be computed again and again for other values of
 * its variables while one statement of the client lasts. Thread: the session's.
 */
final class CompiledExpression implements RoutineVariables {

  private final EvaluationContext statement;
  private final Evaluator evaluator;
  private final Vector[] inputs;
  private final Batch batch;
  private final boolean[] isUsed;

  /** The names of the frame whose variables are read now. */
  private @Nullable FrameNames names;

  private @Nullable Frame frame;

  CompiledExpression(Expr expression, List<SqlType> parameterTypes, Frame frame) {
    this.statement = frame.session().runner().evaluation();
    this.inputs = new Vector[parameterTypes.size()];
    for (int i = 0; i < inputs.length; i++) {
      inputs[i] = Vector.allocate(parameterTypes.get(i).kind(), 1);
    }
    this.batch = new Batch(inputs, 1);
    this.isUsed = new boolean[inputs.length];
    try (ExecutionContext context =
        frame.session().execution(List.of(), frame.snapshotOfExpressions())) {
      this.evaluator = new OperatorFactory(context).expressions().over(this).compile(expression);
    }
  }

  /** Whether the client's statement is still the one that it was made in. */
  @SuppressWarnings("ReferenceEquality") // Each statement has a context of its own.
  boolean isCurrent(Frame frame) {
    return frame.session().runner().evaluation() == statement;
  }

  @Override
  public Evaluator value(int parameter) {
    isUsed[parameter] = true;
    return (input, _, _) -> input.column(parameter);
  }

  @Override
  public @Nullable ExpandedArray array(int parameter) {
    return Objects.requireNonNull(names).array(Objects.requireNonNull(frame), parameter);
  }

  @Nullable Object evaluate(FrameNames read, Frame now) {
    this.names = read;
    this.frame = now;
    read.setValues(now, inputs, isUsed);
    return evaluator.evaluate(batch, null, 1).get(0);
  }
}
