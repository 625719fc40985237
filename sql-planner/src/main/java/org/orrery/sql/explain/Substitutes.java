package org.orrery.sql.explain;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.plan.PhysicalPlan;

/**
 * The plans that an execution chose in place of planned nodes, once it knew how many rows there
 * were. EXPLAIN ANALYZE shows what has run.
 *
 * @param measures null when the plan has not run
 */
record Substitutes(@Nullable PlanMeasures measures) {

  /** The node, or the plan that did all its work. */
  PhysicalPlan shown(PhysicalPlan plan) {
    PhysicalPlan instead = instead(plan);
    return instead == null ? plan : instead;
  }

  /** The plan that did all the work of a node; null when the node did some. */
  @Nullable PhysicalPlan instead(PhysicalPlan plan) {
    if (measures == null) {
      return null;
    }
    return switch (plan) {
      case PhysicalPlan.KeyedRows keyed ->
          measures.find(keyed) == null
                  && measures.find(keyed.each()) == null
                  && measures.hasRun(keyed.all())
              ? keyed.all()
              : null;
      case PhysicalPlan.HashJoin join ->
          measures.hasRun(join.left()) && measures.hasRun(join.right())
              ? null
              : measures.substituteOf(join);
      case PhysicalPlan.Window window -> measures.substituteOf(window);
      default -> null;
    };
  }

  /** A plan that was started before the node took over, or in some of its runs; null for none. */
  @Nullable PhysicalPlan beside(PhysicalPlan plan) {
    return measures == null || instead(plan) != null ? null : measures.substituteOf(plan);
  }
}
