package org.orrery.sql.exec.eval;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;

/** An expression that has the same value for all rows of a batch, computed for one of them. */
final class UniformEvaluator implements Evaluator {

  private final Evaluator ofRows;
  private final SqlType type;
  private @Nullable ConstantEvaluator repeated;

  UniformEvaluator(Evaluator ofRows, SqlType type) {
    this.ofRows = ofRows;
    this.type = type;
  }

  /** Whether an expression reads only constants and parameters, and runs no code of a user. */
  static boolean suits(Expr expression) {
    return Exprs.all(expression, UniformEvaluator::isPlain);
  }

  /** The same for one node, apart from its operands. */
  static boolean isPlain(Expr node) {
    return switch (node) {
      case Expr.Constant _, Expr.Parameter _, Expr.Relabel _, Expr.ArrayOf _ -> true;
      case Expr.Case _, Expr.Coalesce _, Expr.IsNull _, Expr.And _, Expr.Or _, Expr.Not _ -> true;
      case Expr.In _, Expr.Subscript _ -> true;
      case Expr.TextCast cast -> isPlain(cast.type()) && isPlain(cast.operand().type());
      case Expr.Call call -> !call.function().isVolatile() && !call.function().runsStatements();
      default -> false;
    };
  }

  /** Reading another type of a user may test the conditions of a domain. */
  private static boolean isPlain(SqlType type) {
    return !type.isDefined() || type.variety() == SqlType.Variety.ENUM;
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    if (count <= 1) {
      return ofRows.evaluate(input, selection, count);
    }
    Object value = ofRows.evaluate(input, null, 1).get(0);
    if (repeated == null || !repeated.is(value)) {
      repeated = new ConstantEvaluator(type, value);
    }
    return repeated.evaluate(input, selection, count);
  }

  @Override
  public boolean isUniform() {
    return true;
  }
}
