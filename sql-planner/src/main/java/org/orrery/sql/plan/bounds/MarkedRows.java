package org.orrery.sql.plan.bounds;

import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.HashKeys;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.ScanIndexes.OptionalBounds;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.rule.PlanContext;

/**
 * Bounds a scan to the rows of the partial indexes whose conditions its own conditions imply.
 * Storage marks such rows by a kept {@code CASE WHEN condition THEN true END}.
 *
 * @param conditions what all rows of the scan satisfy
 * @param columns position in the table of each of their inputs
 */
public record MarkedRows(PlanContext context, List<Expr> conditions, IntUnaryOperator columns) {

  private static final Expr TRUE = new Expr.Constant(1L, BuiltinTypes.BOOL);
  private static final Expr FALSE = new Expr.Constant(0L, BuiltinTypes.BOOL);

  /** Adds a bound for each mark: an optional one where it depends on values such as parameters. */
  public void addBounds(
      List<KeptExpression> kept, List<Bound> bounds, List<OptionalBounds> optional) {
    for (KeptExpression each : kept) {
      if (each.value() instanceof Expr.Case(List<Expr.Case.When> whens, var _, var _)
          && whens.getFirst().result().equals(TRUE)) {
        Expr test = test(new Expr.And(conditions), whens.getFirst().condition());
        var marked = new Bound(each.column(), Comparison.EQUAL, TRUE);
        if (test.equals(FALSE) || bounds.contains(marked)) {
          continue;
        }
        if (test.equals(TRUE)) {
          bounds.add(marked);
        } else {
          optional.add(new OptionalBounds(new Expr.IsBoolean(test, true, true), List.of(marked)));
        }
      }
    }
  }

  /** A test that reads no row, and is true only if one condition implies another. */
  private Expr test(Expr given, Expr needed) {
    if (KeptExpression.isSame(given, needed, columns)) {
      return TRUE;
    }
    if (needed instanceof Expr.And(List<Expr> parts)) {
      return all(parts, each -> test(given, each));
    }
    return switch (given) {
      case Expr.And(List<Expr> parts) -> any(parts, each -> test(each, needed));
      case Expr.Or(List<Expr> branches) -> all(branches, each -> test(each, needed));
      case Expr _ when needed instanceof Expr.Or(List<Expr> branches) ->
          any(branches, each -> test(given, each));
      case Expr.Call(FunctionDef function, List<Expr> sides, var _) when sides.size() == 2 ->
          ofComparison(sides.getFirst(), function, sides.getLast(), needed);
      case Expr.Quantified(Expr operand, Expr.ArrayOf list, var function, boolean isAll, var _)
          when !isAll && !list.isNested() ->
          all(list.elements(), each -> ofComparison(operand, function, each, needed));
      default -> FALSE;
    };
  }

  /** The same for the comparison of an operand with a value. */
  private Expr ofComparison(Expr operand, FunctionDef function, Expr value, Expr needed) {
    List<Expr> sides = Exprs.children(needed);
    if (!isComparison(function, operand.type())
        || !(value instanceof Expr.Constant || value instanceof Expr.Parameter)
        || sides.isEmpty()
        || !KeptExpression.isSame(operand, sides.getFirst(), columns)) {
      return FALSE;
    }
    boolean isEquality = context.isEquality(function);
    return switch (needed) {
      case Expr.IsNull(var _, boolean isNegated) when isNegated -> TRUE;
      case Expr.In in when isEquality -> new Expr.In(value, in.values(), in.hasNull());
      case Expr.Call(FunctionDef wanted, var _, var _)
          when isComparison(wanted, operand.type())
              && sides.getLast() instanceof Expr.Constant limit
              && (isEquality || wanted.equals(function)) ->
          switch (context.ordering(function)) {
            case EQUAL, LESS_OR_EQUAL, GREATER_OR_EQUAL ->
                new Expr.Call(wanted, List.of(value, limit), BuiltinTypes.BOOL);
            // These exclude the value itself, so it may be the limit.
            case null, default ->
                new Expr.Not(new Expr.Call(wanted, List.of(limit, value), BuiltinTypes.BOOL));
          };
      default -> FALSE;
    };
  }

  /** Whether a function is a built-in comparison in the total order of a type. */
  private boolean isComparison(FunctionDef function, SqlType type) {
    return Oids.isBuiltIn(function.oid())
        && (context.ordering(function) != null || context.isInequality(function))
        && function.argumentTypes().equals(List.of(type, type))
        && !HashKeys.isGeometric(type);
  }

  private static Expr all(List<Expr> parts, UnaryOperator<Expr> test) {
    List<Expr> open = parts.stream().map(test).filter(each -> !each.equals(TRUE)).toList();
    return open.isEmpty() ? TRUE : open.contains(FALSE) ? FALSE : new Expr.And(open);
  }

  private static Expr any(List<Expr> parts, UnaryOperator<Expr> test) {
    List<Expr> open = parts.stream().map(test).filter(each -> !each.equals(FALSE)).toList();
    return open.isEmpty() ? FALSE : open.contains(TRUE) ? TRUE : new Expr.Or(open);
  }
}
