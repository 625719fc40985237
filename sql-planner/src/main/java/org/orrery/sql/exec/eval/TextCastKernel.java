package org.orrery.sql.exec.eval;

import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;

/** Converts by writing the source's text form and reading it as the target. One thread. */
final class TextCastKernel implements ScalarKernel {
  private final Expr.TextCast cast;
  private final ByteSink text = new ByteSink(64);

  TextCastKernel(Expr.TextCast cast) {
    this.cast = cast;
  }

  /** Reading a user's type may check the domains of its parts, by any function. */
  static FunctionDef.Volatility volatility(Expr.TextCast cast) {
    return Oids.isBuiltIn(cast.type().oid())
        ? FunctionDef.Volatility.STABLE
        : FunctionDef.Volatility.VOLATILE;
  }

  @Override
  public void evaluate(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    SqlType source = cast.operand().type();
    SqlType target = cast.type();
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      text.truncate(0);
      source.codec().formatText(arguments[0], row, context.format(), text);
      target
          .codec()
          .parseText(text.array(), 0, text.length(), cast.typmod(), context.format(), result, row);
    }
  }
}
