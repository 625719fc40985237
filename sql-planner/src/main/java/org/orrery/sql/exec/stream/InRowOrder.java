package org.orrery.sql.exec.stream;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.rows.VectorCopy;

/**
 * Computes the columns of a projection whose calls can see each other's effects, such as {@code
 * nextval} and {@code currval}: all of them for one row, then for the next.
 */
final class InRowOrder {

  private final int[] places;
  private final List<SqlType> types;

  private InRowOrder(int[] places, List<SqlType> types) {
    this.places = places;
    this.types = types;
  }

  /** For some expressions; null when no call among them can see the effect of another. */
  static @Nullable InRowOrder of(List<Expr> expressions, ExpressionCompiler compiler) {
    int calls = 0;
    for (int i = 0; i < expressions.size(); i++) {
      calls += callsWithEffects(expressions.get(i), compiler);
    }
    if (calls == 0 || calls + expressions.stream().filter(Exprs::readsSetting).count() < 2) {
      return null;
    }
    int[] places =
        IntStream.range(0, expressions.size())
            .filter(
                i ->
                    callsWithEffects(expressions.get(i), compiler) > 0
                        || Exprs.readsSetting(expressions.get(i)))
            .toArray();
    return new InRowOrder(
        places, Arrays.stream(places).mapToObj(i -> expressions.get(i).type()).toList());
  }

  private static int callsWithEffects(Expr expression, ExpressionCompiler compiler) {
    if (expression instanceof Expr.Input || expression instanceof Expr.Parameter) {
      return 0;
    }
    var count = new int[1];
    Exprs.visit(
        expression,
        node ->
            count[0] +=
                node instanceof Expr.Call call && compiler.showsOrder(call.function()) ? 1 : 0);
    return count[0];
  }

  /** Sets the {@code columns} whose expressions have effects. */
  void compute(Evaluator[] evaluators, Batch batch, Vector[] columns) {
    Vector[] results = VectorCopy.allocate(types, batch.rowCount());
    var one = new int[1];
    for (int i = 0; i < batch.size(); i++) {
      one[0] = batch.position(i);
      for (int each = 0; each < places.length; each++) {
        results[each].copyFrom(evaluators[places[each]].evaluate(batch, one, 1), one[0], one[0]);
      }
    }
    for (int each = 0; each < places.length; each++) {
      columns[places[each]] = results[each];
    }
  }
}
