package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;

/**
 * Takes the parts that read no row out of a scan's condition when the scan starts, such as the
 * first half of {@code $1 = 'All' OR host = $1}. The planner has decided comparisons of constants,
 * but does not know the parameters. NULL counts as false, as in any filter.
 */
public final class SettledConditions {

  static final Expr ALWAYS = new Expr.Constant(1L, BuiltinTypes.BOOL);
  private static final Expr NEVER = new Expr.Constant(0L, BuiltinTypes.BOOL);

  private SettledConditions() {}

  /** What remains to be tested for each row: {@link #ALWAYS} for nothing. */
  static Expr of(Expr condition, ExpressionCompiler expressions) {
    if (isSettled(condition)) {
      return decided(condition, expressions);
    }
    return switch (condition) {
      case Expr.And(var parts) -> joined(condition, parts, NEVER, expressions);
      case Expr.Or(var parts) -> joined(condition, parts, ALWAYS, expressions);
      case Expr.Case _ -> {
        Expr branch = chosen(condition, expressions);
        yield branch instanceof Expr.Case ? branch : of(branch, expressions);
      }
      default -> condition;
    };
  }

  /** The branch that a CASE takes for all rows; else the expression itself. */
  public static Expr chosen(Expr value, ExpressionCompiler expressions) {
    if (!(value instanceof Expr.Case(var whens, Expr otherwise, var type))) {
      return value;
    }
    Expr branch = otherwise;
    for (Expr.Case.When when : whens) {
      Expr test = isSettled(when.condition()) ? decided(when.condition(), expressions) : value;
      if (test.equals(ALWAYS)) {
        branch = when.result();
        break;
      }
      if (!test.equals(NEVER)) {
        return value;
      }
    }
    return branch.type() == type ? chosen(branch, expressions) : value;
  }

  /** Whether a conjunct that reads no row is false. */
  static boolean admitNoRow(@Nullable Expr condition, ExpressionCompiler expressions) {
    if (condition instanceof Expr.And(var parts)) {
      for (int i = 0; i < parts.size(); i++) {
        if (admitNoRow(parts.get(i), expressions)) {
          return true;
        }
      }
      return false;
    }
    return condition != null
        && isSettled(condition)
        && decided(condition, expressions).equals(NEVER);
  }

  /** Whether it does not matter when and how often an expression is computed. */
  private static boolean isSettled(Expr expression) {
    return Exprs.isSameForAllRows(expression)
        && Exprs.isFixed(expression)
        && !Exprs.hasEffects(expression)
        && !Exprs.readsSetting(expression);
  }

  private static Expr decided(Expr condition, ExpressionCompiler expressions) {
    try {
      return ScanBounds.isTrue(condition, expressions) ? ALWAYS : NEVER;
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e)) {
        throw e;
      }
      // It fails again if a row gets that far.
      return condition;
    }
  }

  /** An AND or OR of parts; {@code deciding} is the value of a part that decides the whole. */
  private static Expr joined(
      Expr whole, List<Expr> parts, Expr deciding, ExpressionCompiler expressions) {
    Expr idle = deciding.equals(NEVER) ? ALWAYS : NEVER;
    var open = new ArrayList<Expr>(parts.size());
    for (Expr part : parts) {
      Expr settled = of(part, expressions);
      if (settled.equals(deciding)) {
        return deciding;
      }
      if (!settled.equals(idle)) {
        open.add(settled);
      }
    }
    return switch (open.size()) {
      case 0 -> idle;
      case 1 -> open.getFirst();
      default -> whole instanceof Expr.And ? new Expr.And(open) : new Expr.Or(open);
    };
  }
}
