package org.orrery.sql.bind.analysis;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RangeValue;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;

/**
 * Whether a condition holds, or is NULL, for every element of an array, for every bound of a range,
 * or for a field of a row: a rule of the domain that these parts have.
 */
final class EveryElement implements ScalarKernel {

  private final SqlType whole;
  private final int field;
  private final Expr condition;

  private EveryElement(SqlType whole, int field, Expr condition) {
    this.whole = whole;
    this.field = field;
    this.condition = condition;
  }

  /**
   * The function for a condition; it has no row in {@code pg_proc}.
   *
   * @param array the type of the whole
   * @param field index of the field of a row; unused for other types
   * @param condition over a row of one part
   */
  static FunctionDef function(SqlType array, int field, Expr condition) {
    return FunctionDef.internal(
        Integer.MIN_VALUE + 5,
        "every_element",
        List.of(array),
        BuiltinTypes.BOOL,
        true,
        FunctionDef.Volatility.STABLE,
        new EveryElement(array, field, condition));
  }

  @Override
  public void evaluate(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    Evaluator evaluator =
        new OperatorFactory(context.session(ExecutionContext.class))
            .expressions()
            .compile(condition);
    var wholes = (BytesVector) arguments[0];
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      ((LongVector) result)
          .setLong(row, holds(evaluator, parts(whole, field, wholes, row)) ? 1 : 0);
    }
  }

  /** Walks over expressions do not reach the condition, so the kernel answers for it. */
  @Override
  public boolean runsStatements() {
    return Exprs.has(condition, node -> Exprs.runsStatements(node) || Exprs.isVolatileCall(node));
  }

  private static ArrayValue parts(SqlType type, int field, BytesVector values, int row) {
    if (type.isArray()) {
      return ArrayValue.read(requireNonNull(type.element()), values, row);
    }
    if (type.variety() == SqlType.Variety.COMPOSITE) {
      SqlType part = type.attributes().get(field).type();
      return ArrayValue.of(part, RecordValue.read(values, row).field(field, part), 1);
    }
    List<Object> bounds =
        RangeValue.all(type, values, row).stream()
            .flatMap(range -> Stream.of(range.lower(), range.upper()))
            .flatMap(bound -> Stream.ofNullable(bound.value()))
            .toList();
    Vector parts = Vector.allocate(type.boundType().kind(), bounds.size());
    for (int i = 0; i < bounds.size(); i++) {
      parts.set(i, bounds.get(i));
    }
    return ArrayValue.of(type.boundType(), parts, bounds.size());
  }

  private static boolean holds(Evaluator condition, ArrayValue array) {
    int count = array.count();
    if (count == 0) {
      return true;
    }
    Vector answers =
        condition.evaluate(new Batch(new Vector[] {array.elements()}, count), null, count);
    for (int i = 0; i < count; i++) {
      if (!answers.isNull(i) && ((LongVector) answers).getLong(i) == 0) {
        return false;
      }
    }
    return true;
  }
}
