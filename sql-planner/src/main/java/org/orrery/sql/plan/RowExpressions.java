package org.orrery.sql.plan;

import com.google.common.collect.ImmutableSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.rule.LogicalOptimizer;
import org.orrery.sql.rule.PlanContext;

/** Lowers expressions that stand outside of a plan: defaults and constraints. */
public final class RowExpressions {

  /** Above the numbers of the statement that the expressions are evaluated in. */
  private static final int CORRELATIONS_FIRST = 1 << 24;

  private RowExpressions() {}

  /** Lowers expressions over a row; they hold no subqueries. */
  public static List<Expr> lower(List<RexNode> expressions, RexBuilder rex, Catalog catalog) {
    var context = new PlanContext(catalog, rex, _ -> 0);
    return new RexLowering(context, new PlanLowering(context))
        .lowerAll(expressions, index -> index);
  }

  /**
   * Lowers a condition that may hold subqueries.
   *
   * @param rows what it is over
   * @param correlations what its subqueries call such a row
   * @param places where the columns of {@code rows} are in the rows that it is evaluated for
   */
  public static Expr lower(
      RelNode rows,
      RexNode condition,
      Set<CorrelationId> correlations,
      IntUnaryOperator places,
      Catalog catalog) {
    RexBuilder rex = rows.getCluster().getRexBuilder();
    var context = new PlanContext(catalog, rex, _ -> 0, CORRELATIONS_FIRST);
    var filter = LogicalFilter.create(rows, condition, ImmutableSet.copyOf(correlations));
    RexNode rewritten = LogicalOptimizer.withSubqueries(filter, context);
    return new RexLowering(context, new PlanLowering(context))
        .lowerAll(List.of(rewritten), places)
        .getFirst();
  }
}
