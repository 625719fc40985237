package org.orrery.sql.plan;

import java.util.List;
import java.util.function.Consumer;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexBuilder;
import org.orrery.base.seam.ReadWaits;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.RulePlanner;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.plan.estimate.RowEstimates;
import org.orrery.sql.plan.estimate.TableStatistics;
import org.orrery.sql.rule.LogicalOptimizer;
import org.orrery.sql.rule.PlanContext;
import org.orrery.sql.session.PlanVariants;

/** From bound algebra to a physical plan. Thread-safe. */
public final class Planner {

  private final TableStatistics statistics;

  /** A planner that chooses by these sizes. */
  public Planner(TableStatistics statistics) {
    this.statistics = statistics;
  }

  /**
   * Plans a statement.
   *
   * @param bound algebra in the vocabulary of this package
   * @param catalog the catalog it was bound against
   * @param decided what holds of the parameters in all runs of the plan
   * @param asked is told each switch and each count of a limit that the rules would like to know
   */
  public PhysicalPlan plan(
      RelNode bound, Catalog catalog, PlanVariants.Decided decided, Consumer<Expr> asked) {
    // Estimates read samples of tables.
    return ReadWaits.cancellable(
        () -> RulePlanner.check(bound), () -> planned(bound, catalog, decided, asked));
  }

  private PhysicalPlan planned(
      RelNode bound, Catalog catalog, PlanVariants.Decided decided, Consumer<Expr> asked) {
    RexBuilder rex = bound.getCluster().getRexBuilder();
    var context = new PlanContext(catalog, rex, statistics);
    context.decideBy(
        bound,
        value -> {
          Expr lowered = RowExpressions.lower(List.of(value), rex, catalog).getFirst();
          asked.accept(lowered);
          Boolean holds = decided.switches().get(lowered);
          Expr.Constant count =
              lowered.type() == BuiltinTypes.BOOL ? null : decided.values().get(lowered);
          if (count != null) {
            return Folding.constant(rex, count.type(), count.value());
          }
          return holds == null ? value : rex.makeLiteral(holds);
        });
    context.assume(decided.values());
    context.lowerBy(
        value -> new RexLowering(context, new PlanLowering(context)).lower(value, field -> field));
    PhysicalPlan plan =
        SharedLowering.statement(LogicalOptimizer.optimized(bound, context), context);
    return new AttributeOrder(context).kept(plan);
  }

  /** Rows that a node of a plan may give, roughly. */
  public double rowsEstimate(PhysicalPlan node, Catalog catalog) {
    return new RowEstimates(catalog, statistics).rows(node);
  }
}
