package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.List;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.rule.PlanContext;

/**
 * Narrows a window, DISTINCT ON or set-returning calls to the group that an outer row asks for. An
 * equality with an outer value stays above these nodes, where it can become the key of a join. If
 * it does not, each run would compute all groups. A join with the one row of outer values hands
 * them down to the scans.
 */
final class AskedGroups {

  private AskedGroups() {}

  /** The input of a filter, perhaps without rows that fail the filter. */
  static PhysicalPlan below(Expr condition, PhysicalPlan input, PlanContext context) {
    if (!(input instanceof PhysicalPlan.Window
        || input instanceof PhysicalPlan.DistinctOn
        || input instanceof PhysicalPlan.ProjectSet)) {
      return input;
    }
    // A condition on the outer row alone may keep a computed value from failing.
    boolean isGuarded = Exprs.conjuncts(condition).stream().anyMatch(Exprs::isKnownAtStart);
    var columns = new ArrayList<Integer>();
    var places = new ArrayList<Integer>();
    var values = new ArrayList<Expr>();
    for (Expr conjunct : Exprs.conjuncts(condition)) {
      if (conjunct instanceof Expr.Call(FunctionDef function, List<Expr> operands, var _)
          && context.ordering(function) == Comparison.EQUAL) {
        List<Expr> sides =
            operands.getLast() instanceof Expr.Input ? operands.reversed() : operands;
        Expr value = sides.getLast();
        if (sides.getFirst() instanceof Expr.Input(int column, SqlType type)
            && (value instanceof Expr.Outer || (!isGuarded && isOfOuterRow(value)))
            && ScanOrder.isKept(type)
            && (type == value.type() || (type.isInteger() && value.type().isInteger()))
            && !KeySources.of(input, column).isEmpty()) {
          columns.add(column);
          places.add(values.size());
          values.add(value);
        }
      }
    }
    if (values.isEmpty() || !Plans.isRepeatable(input)) {
      return input;
    }
    var asked = new PhysicalPlan.Values(List.of(values), Exprs.types(values));
    var keys = List.of(new HashJoin.Keys(columns, places));
    return new HashJoin(PhysicalPlan.JoinKind.SEMI, input, asked, keys, false, null);
  }

  private static boolean isOfOuterRow(Expr value) {
    return Exprs.isKnownAtStart(value)
        && Exprs.has(value, Expr.Outer.class::isInstance)
        && !Exprs.has(value, AskedGroups::oftenFails);
  }

  /** The value is computed even if the input has no rows. */
  private static boolean oftenFails(Expr node) {
    return node instanceof Expr.TextCast
        || (node instanceof Expr.Call call
            && Failures.isDivision(call.function())
            && !(call.arguments().getLast() instanceof Expr.Constant));
  }
}
