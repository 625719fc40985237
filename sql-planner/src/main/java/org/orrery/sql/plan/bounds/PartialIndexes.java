package org.orrery.sql.plan.bounds;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.HashKeys;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.ScanIndexes.OptionalBounds;
import org.orrery.sql.exec.plan.TermBound;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.rule.PlanContext;

/**
 * Lets a scan use the partial indexes whose conditions its own conditions imply. Storage keeps
 * their values as {@code CASE WHEN condition THEN value END}: the keys that are expressions, and
 * true as the mark of the index's rows. Where parameters decide, each execution tests them.
 */
public final class PartialIndexes {

  private static final Expr TRUE = new Expr.Constant(1L, BuiltinTypes.BOOL);
  private static final Expr FALSE = new Expr.Constant(0L, BuiltinTypes.BOOL);

  private final PlanContext context;
  private final TableScan scan;
  private final List<Expr> conditions;
  private final IntUnaryOperator columns;
  private final List<Usable> usable = new ArrayList<>();

  /** A column that has the values of an expression in all wanted rows, if a test is true. */
  private record Usable(KeptExpression kept, Expr test) {}

  /** The indexes for a scan whose wanted rows satisfy some conditions. */
  public PartialIndexes(PlanContext context, TableScan scan, List<Expr> conditions) {
    this.context = context;
    this.scan = scan;
    this.conditions = conditions;
    this.columns = i -> i < scan.columns().size() ? scan.columns().get(i) : -1;
    for (KeptExpression each : scan.indexes().kept()) {
      if (each.value() instanceof Expr.Case(List<Expr.Case.When> whens, var _, var _)) {
        Expr test = test(new Expr.And(conditions), whens.getFirst().condition());
        if (!test.equals(FALSE)) {
          Expr value = whens.getFirst().result();
          usable.add(new Usable(new KeptExpression(each.column(), each.type(), value), test));
        }
      }
    }
  }

  /** The expressions whose values storage has for the wanted rows of every execution. */
  public List<KeptExpression> kept() {
    var all = new LinkedHashSet<>(scan.indexes().kept());
    for (Usable each : usable) {
      if (each.test.equals(TRUE) && !isMark(each.kept)) {
        all.add(each.kept);
      }
    }
    return List.copyOf(all);
  }

  private static boolean isMark(KeptExpression kept) {
    return kept.value().equals(TRUE);
  }

  /** Adds what {@link #kept} does not lead to: marks, and look-ups that depend on parameters. */
  public void addTo(List<Bound> bounds, List<OptionalBounds> optional, List<TermBound> terms) {
    for (Usable each : usable) {
      if (!each.test.equals(TRUE)) {
        addOptional(each, optional, terms);
      } else if (isMark(each.kept) && !bounds.contains(marked(each.kept))) {
        bounds.add(marked(each.kept));
      }
    }
  }

  private static Bound marked(KeptExpression mark) {
    return new Bound(mark.column(), Comparison.EQUAL, TRUE);
  }

  private void addOptional(Usable index, List<OptionalBounds> optional, List<TermBound> terms) {
    List<KeptExpression> kept = List.of(index.kept);
    var bounds = new ArrayList<Bound>();
    if (isMark(index.kept)) {
      bounds.add(marked(index.kept));
    } else {
      var derived = new ConditionBounds(context, scan.columns(), ScanIndexes.of(kept, Map.of()));
      conditions.stream().filter(Exprs::isFixed).forEach(each -> derived.addBounds(each, bounds));
      bounds.removeIf(bound -> bound.column() != index.kept.column());
      new TermPaths(scan, kept, context.catalog().functions())
          .of(conditions).stream()
              .filter(term -> term.column() == index.kept.column())
              .forEach(term -> terms.add(term.onlyIf(index.test)));
    }
    if (!bounds.isEmpty()) {
      optional.add(new OptionalBounds(new Expr.IsBoolean(index.test, true, true), bounds));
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
