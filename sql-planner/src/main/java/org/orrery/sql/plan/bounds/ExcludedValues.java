package org.orrery.sql.plan.bounds;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.rule.PlanContext;

/**
 * The values that conditions such as {@code state <> 'done'} rule out for an indexed column. The
 * other rows are often few, and lie between these values in the index.
 */
public final class ExcludedValues {
  private ExcludedValues() {}

  /** The equalities that a scan's filter denies, all of one column. */
  public static List<Bound> of(TableScan scan, @Nullable Expr filter, PlanContext context) {
    var excluded = new ArrayList<Bound>();
    for (Expr conjunct : filter == null ? List.<Expr>of() : Exprs.conjuncts(filter)) {
      Bound bound =
          switch (conjunct) {
            case Expr.Call(FunctionDef function, List<Expr> sides, var _)
                when context.isInequality(function) ->
                bound(scan, sides.getFirst(), Comparison.EQUAL, sides.getLast());
            case Expr.Quantified(
                    Expr operand,
                    Expr array,
                    FunctionDef operator,
                    boolean isAll,
                    var _)
                when isAll && context.isInequality(operator) ->
                bound(scan, operand, Comparison.ANY, array);
            case Expr.Not(Expr.In in) ->
                bound(scan, in.operand(), Comparison.ANY, ConditionBounds.listed(in));
            case Expr.Not(Expr.Quantified any)
                when !any.isAll() && context.ordering(any.operator()) == Comparison.EQUAL ->
                bound(scan, any.operand(), Comparison.ANY, any.array());
            default -> null;
          };
      if (bound != null && (excluded.isEmpty() || excluded.getFirst().column() == bound.column())) {
        excluded.add(bound);
      }
    }
    return excluded;
  }

  private static @Nullable Bound bound(
      TableScan scan, Expr operand, Comparison comparison, @Nullable Expr value) {
    int index = Pipelines.input(operand);
    if (value == null || index < 0 || index >= scan.columns().size()) {
      return null;
    }
    SqlType type = scan.columnTypes().get(index);
    SqlType ofValue = comparison == Comparison.ANY ? value.type().element() : value.type();
    int column = scan.columns().get(index);
    List<Integer> alone = List.of(scan.table().columns().get(column).columnId());
    // Only these types have a value next to each other one, so that ranges can leave one out.
    boolean isDiscrete = TypeOrder.isOfLongs(type) || ScanOrder.isSame(type, BuiltinTypes.TEXT);
    return isDiscrete
            && ofValue != null
            && ScanOrder.isSame(type, ofValue)
            && scan.table().indexes().contains(alone)
            && scan.table().sortColumnIds().indexOf(alone.getFirst()) != 0
            && isPlain(value)
        ? new Bound(column, comparison, value)
        : null;
  }

  /** Whether a value is known at the start, and computing it cannot fail. */
  private static boolean isPlain(Expr value) {
    return switch (value) {
      case Expr.Constant _, Expr.Parameter _ -> true;
      case Expr.Relabel _, Expr.ArrayOf _ ->
          Exprs.children(value).stream().allMatch(ExcludedValues::isPlain);
      default -> false;
    };
  }
}
