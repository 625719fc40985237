package org.orrery.sql.exec.eval;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.plan.Expr;

/** {@code x = ANY (constants)} by a hash table over the constants. */
final class InEvaluator implements Evaluator {

  private final Evaluator operand;
  private final ValueSet values;

  InEvaluator(Evaluator operand, Expr.In in) {
    this.operand = operand;
    List<Object> constants = in.values();
    Vector vector = Vector.allocate(in.operand().type().kind(), constants.size());
    for (int i = 0; i < constants.size(); i++) {
      vector.set(i, constants.get(i));
    }
    this.values = new ValueSet(in.operand().type(), vector, constants.size());
    if (in.hasNull()) {
      values.addNull();
    }
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    return values.test(operand.evaluate(input, selection, count), selection, count, false);
  }
}
