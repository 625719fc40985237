package org.orrery.sql.plan;

import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.RulePlanner;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.plan.estimate.RowEstimates;
import org.orrery.sql.plan.estimate.TableStatistics;
import org.orrery.sql.rule.LogicalOptimizer;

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
   */
  public PhysicalPlan plan(RelNode bound, Catalog catalog) {
    var context = new PlanContext(catalog, bound.getCluster().getRexBuilder(), statistics);
    return new PlanLowering(context).lower(optimized(bound, context));
  }

  /** Bound algebra with plans for its subqueries, rewritten by all rules. */
  static RelNode optimized(RelNode bound, PlanContext context) {
    return optimize(new SubqueryRewriter(context).rewrite(bound), context);
  }

  /** Rows that a node of a plan may give, roughly. */
  public double rowsEstimate(PhysicalPlan node, Catalog catalog) {
    return new RowEstimates(catalog, statistics).rows(node);
  }

  /** Optimizes a plan and the plans of the subqueries in its expressions, inner ones first. */
  private static RelNode optimize(RelNode plan, PlanContext context) {
    RelNode withSubqueries =
        plan.accept(
            new PlanShuttle() {
              @Override
              public RelNode visit(RelNode node) {
                RulePlanner.check(node);
                return visitChildren(node).accept(new SubqueryOptimizer(context));
              }
            });
    RelNode optimized = LogicalOptimizer.optimize(withSubqueries);
    RelNode moved = optimized.accept(new EarlyLaterals()).accept(new LateOuterJoins());
    return moved.equals(optimized) ? optimized : LogicalOptimizer.optimize(moved);
  }

  /** The condition of a filter with plans for its subqueries. */
  static RexNode withSubqueries(LogicalFilter filter, PlanContext context) {
    RelNode rewritten = new SubqueryRewriter(context).rewrite(filter);
    return ((LogicalFilter) rewritten.accept(new SubqueryOptimizer(context))).getCondition();
  }

  private static final class SubqueryOptimizer extends RexShuttle {
    private final PlanContext context;

    SubqueryOptimizer(PlanContext context) {
      this.context = context;
    }

    @Override
    public RexNode visitCall(RexCall call) {
      RexCall inner = (RexCall) super.visitCall(call);
      if (!(inner.getOperator() instanceof PgForm form)
          || !(form.form() instanceof PgForm.Subquery subquery)) {
        return inner;
      }
      var optimized =
          new PgForm.Subquery(
              subquery.kind(),
              optimize(subquery.plan(), context),
              subquery.correlation(),
              subquery.operators());
      return context
          .rexBuilder()
          .makeCall(inner.getType(), new PgForm(optimized, inner.getType()), inner.getOperands());
    }
  }
}
