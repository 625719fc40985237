package org.orrery.sql.plan;

import java.util.List;
import java.util.function.Function;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexBuilder;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.ReadWaits;
import org.orrery.sql.algebra.RulePlanner;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.plan.estimate.RowEstimates;
import org.orrery.sql.plan.estimate.TableStatistics;
import org.orrery.sql.rule.LogicalOptimizer;
import org.orrery.sql.rule.PlanContext;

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
   * @param switches tells whether a condition on parameters alone is true in all runs of the plan,
   *     or in none; null where that is not known
   */
  public PhysicalPlan plan(
      RelNode bound, Catalog catalog, Function<Expr, @Nullable Boolean> switches) {
    // Estimates read samples of tables.
    return ReadWaits.cancellable(
        () -> RulePlanner.check(bound), () -> planned(bound, catalog, switches));
  }

  private PhysicalPlan planned(
      RelNode bound, Catalog catalog, Function<Expr, @Nullable Boolean> switches) {
    RexBuilder rex = bound.getCluster().getRexBuilder();
    var context = new PlanContext(catalog, rex, statistics);
    context.decideSwitchesBy(
        condition -> {
          Boolean isTrue =
              switches.apply(RowExpressions.lower(List.of(condition), rex, catalog).getFirst());
          return isTrue == null ? condition : rex.makeLiteral(isTrue);
        });
    PhysicalPlan plan =
        SharedLowering.statement(LogicalOptimizer.optimized(bound, context), context);
    return new AttributeOrder(context).kept(plan);
  }

  /** Rows that a node of a plan may give, roughly. */
  public double rowsEstimate(PhysicalPlan node, Catalog catalog) {
    return new RowEstimates(catalog, statistics).rows(node);
  }
}
