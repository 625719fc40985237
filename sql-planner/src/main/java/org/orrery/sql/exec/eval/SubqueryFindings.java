package org.orrery.sql.exec.eval;

import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.RowStore;

/**
 * What IN, ANY, ALL or EXISTS has read for all its outer rows, and how near that is to paying. A
 * query that runs for each row of another makes new evaluators in each run. They share their
 * findings if the rows are the same in all runs. Used by one thread.
 */
final class SubqueryFindings {

  /** Fewer runs take about as long as counting the rows for all keys does. */
  private static final int COUNTED_RUNS_MIN = 8;

  /** Whether they last to the end of the execution. */
  final boolean areShared;

  @Nullable RowStore rows;
  @Nullable MemberRows members;

  /** How many runs the outer rows of EXISTS have cost so far. */
  double runs;

  /** After how many runs storage is next asked how many rows there are for all keys. */
  double runsAtCount = COUNTED_RUNS_MIN;

  /** Whether a row has failed while EXISTS read the rows for all keys. */
  boolean hasFailed;

  private SubqueryFindings(boolean areShared) {
    this.areShared = areShared;
  }

  /** The findings for a new evaluator of a subquery. */
  static SubqueryFindings of(Expr.Subquery subquery, ExecutionContext context) {
    Expr.Subquery.Membership membership = subquery.membership();
    PhysicalPlan all = membership == null ? subquery.plan() : membership.plan();
    return context
        .kept(OfExecution.class, OfExecution.class, OfExecution::new)
        .of(subquery.kind(), all)
        .orElseGet(() -> new SubqueryFindings(false));
  }

  private static final class OfExecution {
    /** By the node itself. One WITH query may be the plan of subqueries of several kinds. */
    private final Map<Expr.Subquery.Kind, Map<PhysicalPlan, Optional<SubqueryFindings>>> shared =
        new EnumMap<>(Expr.Subquery.Kind.class);

    Optional<SubqueryFindings> of(Expr.Subquery.Kind kind, PhysicalPlan plan) {
      return shared
          .computeIfAbsent(kind, _ -> new IdentityHashMap<>(1))
          .computeIfAbsent(
              plan,
              _ ->
                  Plans.isClosed(plan) && Plans.isRepeatable(plan)
                      ? Optional.of(new SubqueryFindings(true))
                      : Optional.empty());
    }
  }
}
