package org.orrery.sql.plan;

import java.util.List;
import java.util.function.Function;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexBuilder;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.ReadWaits;
import org.orrery.sql.algebra.Folding;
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
   * @param given tells the value that a switch (1 or 0) or a count of rows has in all runs of the
   *     plan; null where that is not known. Both follow from the parameters alone
   */
  public PhysicalPlan plan(RelNode bound, Catalog catalog, Function<Expr, @Nullable Long> given) {
    // Estimates read samples of tables.
    return ReadWaits.cancellable(
        () -> RulePlanner.check(bound), () -> planned(bound, catalog, given));
  }

  private PhysicalPlan planned(
      RelNode bound, Catalog catalog, Function<Expr, @Nullable Long> given) {
    RexBuilder rex = bound.getCluster().getRexBuilder();
    var context = new PlanContext(catalog, rex, statistics);
    context.decideBy(
        bound,
        value -> {
          Expr lowered = RowExpressions.lower(List.of(value), rex, catalog).getFirst();
          Long known = given.apply(lowered);
          return known == null ? value : Folding.constant(rex, lowered.type(), known);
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
