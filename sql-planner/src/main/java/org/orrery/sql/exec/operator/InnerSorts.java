package org.orrery.sql.exec.operator;

import java.util.List;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.sql.exec.stream.FilterOperator;
import org.orrery.sql.exec.stream.LimitOperator;
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.top.WindowEnds;

/**
 * The sorts of subqueries and views whose reader may stop early, as when a tool puts its own LIMIT
 * around a user's query. A known number of rows becomes a top-N. Behind a condition that number is
 * not known, so the sort gives its rows as it does for a cursor.
 */
record InnerSorts(OperatorFactory factory) {

  /** In the place of a number of rows that is not known. */
  static final long SOME = Long.MAX_VALUE;

  /** Whether the rows of a sort reach the top of a plan one after the other. */
  boolean suit(PhysicalPlan plan) {
    return hasSort(plan) && factory.context().isParallelSafe() && Plans.isPure(plan);
  }

  private static boolean hasSort(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project -> hasSort(project.input());
      case PhysicalPlan.Filter filter -> hasSort(filter.input());
      case PhysicalPlan.Limit limit -> limit.tieKeys().isEmpty() && hasSort(limit.input());
      case PhysicalPlan.Append union ->
          union.choice() == null && Each.any(union.inputs(), InnerSorts::hasSort);
      case PhysicalPlan.Sort _ -> true;
      default -> false;
    };
  }

  /** Whether a sort further down has given the rows of a plan an order already. */
  static boolean give(PhysicalPlan plan, List<SortKey> order) {
    return switch (plan) {
      case PhysicalPlan.Project project ->
          give(project.input(), WindowEnds.orderBelow(project, order));
      case PhysicalPlan.Filter filter -> give(filter.input(), order);
      case PhysicalPlan.Limit limit -> limit.neighbours() == null && give(limit.input(), order);
      case PhysicalPlan.Sort(var _, List<SortKey> keys) ->
          keys.size() >= order.size() && keys.subList(0, order.size()).equals(order);
      default -> false;
    };
  }

  /**
   * The rows of a plan, in its order.
   *
   * @param rowsMax no more are read; else {@link #SOME}
   */
  Operator start(PhysicalPlan plan, long rowsMax) {
    if (!hasSort(plan)) {
      return factory.create(plan);
    }
    if (plan instanceof PhysicalPlan.Sort) {
      if (rowsMax <= SortOperator.TOP_ROWS_MAX) {
        return factory.create(Plans.first(plan, rowsMax));
      }
      return factory.mayReadAgain() ? factory.sortedForCursor(plan) : factory.create(plan);
    }
    Operator rows =
        switch (plan) {
          case PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs) ->
              new ProjectOperator(start(input, rowsMax), outputs, factory.expressions());
          case PhysicalPlan.Filter(PhysicalPlan input, Expr condition) ->
              new FilterOperator(start(input, SOME), condition, factory.expressions());
          case PhysicalPlan.Append union ->
              new AppendOperator(union, factory, part -> start(part, rowsMax));
          default -> limited((PhysicalPlan.Limit) plan, rowsMax);
        };
    return MeasuredOperator.of(plan, rows, factory.context(), null);
  }

  private Operator limited(PhysicalPlan.Limit limit, long rowsMax) {
    long skipped = LimitOperator.rowsSkipped(limit, factory.expressions());
    long needed =
        Math.min(
            LimitOperator.rowsNeeded(limit, factory.expressions()),
            WindowEnds.sum(skipped, rowsMax));
    if (needed > SortOperator.TOP_ROWS_MAX) {
      return new LimitOperator(start(limit.input(), SOME), limit, factory.expressions());
    }
    var kept = new Expr.Constant(Math.max(0, needed - skipped), BuiltinTypes.INT8);
    return factory.create(new PhysicalPlan.Limit(limit.input(), limit.offset(), kept, List.of()));
  }
}
