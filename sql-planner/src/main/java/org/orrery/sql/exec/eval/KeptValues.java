package org.orrery.sql.exec.eval;

import java.util.IdentityHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.plan.Expr;

/**
 * The values of expressions that read no row, for plans that are compiled again for each outer row.
 * A value is computed when the first row asks for it. Thread-safe.
 */
final class KeptValues {

  /** Bounds the values where operators make new expressions for each run. */
  private static final int VALUES_MAX = 256;

  /** By the node itself. */
  private final IdentityHashMap<Expr, Expr.Constant> values = new IdentityHashMap<>();

  /** An evaluator for one thread; {@code compile} makes one that computes the expression. */
  Evaluator of(Expr expression, Supplier<Evaluator> compile) {
    Expr.Constant known = get(expression);
    return known == null
        ? new FirstUse(expression, compile.get())
        : new ConstantEvaluator(known.type(), known.value());
  }

  private synchronized Expr.@Nullable Constant get(Expr expression) {
    return values.get(expression);
  }

  private synchronized void put(Expr expression, @Nullable Object value) {
    if (values.size() < VALUES_MAX) {
      values.put(expression, new Expr.Constant(value, expression.type()));
    }
  }

  private final class FirstUse implements Evaluator {
    private final Expr expression;
    private Evaluator current;
    private boolean isComputed;

    FirstUse(Expr expression, Evaluator computing) {
      this.expression = expression;
      this.current = computing;
    }

    @Override
    public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
      if (!isComputed && count > 0) {
        Object value = ExpressionCompiler.evaluateOnce(current);
        put(expression, value);
        current = new ConstantEvaluator(expression.type(), value);
        isComputed = true;
      }
      return current.evaluate(input, selection, count);
    }

    @Override
    public boolean isUniform() {
      return true;
    }
  }
}
