package org.orrery.sql.exec.stream;

import java.util.List;
import java.util.function.Function;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;

/** Runs the filters and projections at the top of a plan over rows that were found another way. */
public final class Restreamed {

  private Restreamed() {}

  /**
   * The operators of these nodes. Each is measured as its node, and so is the source.
   *
   * @param source gives the rows in the place of the first node that is neither
   */
  public static Operator of(
      PhysicalPlan plan, Operators factory, Function<PhysicalPlan, Operator> source) {
    Operator rows =
        switch (plan) {
          case PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs) ->
              new ProjectOperator(of(input, factory, source), outputs, factory.expressions());
          case PhysicalPlan.Filter(PhysicalPlan input, Expr condition) ->
              new FilterOperator(of(input, factory, source), condition, factory.expressions());
          default -> source.apply(plan);
        };
    return MeasuredOperator.of(plan, rows, factory.context(), null);
  }
}
