package org.orrery.sql.plan;

import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.orrery.base.list.Each;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.SubqueryFinder;

/** The calls whose effects decide where an expression is computed. */
final class Effects {

  private Effects() {}

  /** Whether a column must be computed though nothing reads it. */
  static boolean has(RexNode column) {
    return column instanceof RexCall call
        && ((call.getOperator() instanceof PgOperator operator && operator.function().hasEffects())
            || call.getOperands().stream().anyMatch(Effects::has));
  }

  /**
   * The conjuncts that try an advisory lock beside subqueries. They are tested after the joins that
   * these become, so that a queue locks no row which it does not take.
   */
  static List<RexNode> locksBesideSubqueries(RexNode condition) {
    return SubqueryFinder.hasSubquery(condition)
        ? Each.kept(RelOptUtil.conjunctions(condition), Effects::isLock)
        : List.of();
  }

  private static boolean isLock(RexNode conjunct) {
    return conjunct instanceof RexCall call
        && call.getOperator() instanceof PgOperator operator
        && operator.function().triesLock()
        && !SubqueryFinder.hasSubquery(conjunct);
  }
}
