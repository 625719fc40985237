package org.orrery.sql.exec.operator;

import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.join.JoinBuild;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.Plans;

/**
 * The hash tables of joins that run again and again, as in a recursion or a subquery, while their
 * right rows stay the same. A table is kept from its second making to the end of the execution.
 */
final class KeptBuilds {

  private final ExecutionContext context;

  /** By the node itself. */
  private final IdentityHashMap<HashJoin, Known> joins = new IdentityHashMap<>(1);

  private static final class Known {
    int madeCount;
    @Nullable JoinBuild kept;
  }

  KeptBuilds(ExecutionContext context) {
    this.context = context;
  }

  /** All right rows of a join; null when they are not kept. */
  synchronized @Nullable JoinBuild of(HashJoin join) {
    Known known = joins.get(join);
    return known == null ? null : known.kept;
  }

  /**
   * Offers all right rows of a join; true when they are kept, and the caller must not close them.
   */
  synchronized boolean keep(HashJoin join, JoinBuild build) {
    Known known = joins.computeIfAbsent(join, _ -> new Known());
    if (++known.madeCount != 2
        || !build.servesSeveralRuns()
        || !Plans.isClosed(join.right())
        || !Plans.isRepeatable(join.right())) {
      return false;
    }
    known.kept = build;
    context.whenClosed(build::close);
    return true;
  }
}
