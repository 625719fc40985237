package org.orrery.sql.exec.operator;

import org.orrery.sql.exec.join.RowsByKey;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.top.RepeatedOrder;

/**
 * The first few rows of each outer row's keys. Both {@link RowsByKey} and the {@link RepeatedOrder}
 * of its runs would sort the table in time. Only the former does, since it needs no runs
 * afterwards.
 */
final class KeyedLimits {

  private KeyedLimits() {}

  /** What finds the rows of any such plan, with or without a limit. */
  static RowsByKey rowsOf(PhysicalPlan.KeyedRows plan, OperatorFactory factory) {
    var rows = new RowsByKey(plan, factory);
    // An order computes columns for the first rows only.
    if (JoinInRounds.belowProjections(plan.each()) instanceof PhysicalPlan.Limit limit
        && !Plans.has(plan.all(), KeyedLimits::computes)) {
      RepeatedOrder order = factory.order(limit);
      if (order != null) {
        order.giveWayTo(rows::takeOver);
      }
    }
    return rows;
  }

  private static boolean computes(PhysicalPlan node) {
    return node instanceof PhysicalPlan.Project project
        && !project.expressions().stream()
            .allMatch(each -> each instanceof Expr.Input || each instanceof Expr.Constant);
  }
}
