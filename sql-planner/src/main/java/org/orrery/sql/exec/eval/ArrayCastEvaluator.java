package org.orrery.sql.exec.eval;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;

/** Converts arrays element by element; bounds and NULLs stay. */
final class ArrayCastEvaluator implements Evaluator {

  private final Evaluator operand;
  private final Evaluator element;
  private final SqlType source;
  private final SqlType target;
  private final Scratch scratch;
  private final boolean isUniform;

  ArrayCastEvaluator(Evaluator operand, Evaluator element, Expr.ArrayCast cast) {
    this.operand = operand;
    this.element = element;
    this.source = elementOf(cast.operand().type());
    this.target = elementOf(cast.type());
    this.scratch = new Scratch(cast.type().kind());
    this.isUniform =
        operand.isUniform()
            && Exprs.all(
                cast.element(),
                node -> node instanceof Expr.Input || UniformEvaluator.isPlain(node));
  }

  private static SqlType elementOf(SqlType array) {
    SqlType element = array.element();
    if (element == null) {
      throw Invariant.broken("no array type: " + array);
    }
    return element;
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    Vector values = operand.evaluate(input, selection, count);
    Vector result = scratch.cleared(Selections.extent(selection, count));
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (values.isNull(row)) {
        result.setNull(row);
        continue;
      }
      if (isUniform && i > 0) {
        ((BytesVector) result).repeat(selection == null ? 0 : selection[0], row);
        continue;
      }
      ArrayValue array = ArrayValue.read(source, (BytesVector) values, row);
      var elements = new Batch(new Vector[] {array.elements()}, array.count());
      Vector converted = element.evaluate(elements, null, array.count());
      new ArrayValue(target, array.sizes(), array.lowerBounds(), converted)
          .store((BytesVector) result, row);
    }
    return result;
  }

  @Override
  public boolean isUniform() {
    return isUniform;
  }
}
