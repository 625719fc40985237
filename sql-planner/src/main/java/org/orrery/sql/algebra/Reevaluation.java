package org.orrery.sql.algebra;

import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;

/**
 * Says which expressions a rewrite may evaluate more often, or for other rows, than written. {@link
 * Failures} says which of them can fail for such rows.
 */
public final class Reevaluation {

  private Reevaluation() {}

  /** Whether an expression has nothing volatile, and no subquery, which would run again. */
  public static boolean isRepeatable(RexNode expression) {
    return RexUtil.isDeterministic(expression) && !SubqueryFinder.hasSubquery(expression);
  }

  /** Whether all expressions of a projection are repeatable. */
  public static boolean isRepeatable(Project project) {
    return project.getProjects().stream().allMatch(Reevaluation::isRepeatable);
  }
}
