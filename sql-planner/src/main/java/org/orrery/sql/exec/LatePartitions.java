package org.orrery.sql.exec;

import org.orrery.sql.exec.plan.TreeTarget;

/**
 * Locks a partition when the first row of an INSERT or COPY goes to it. Got by {@link
 * org.orrery.sql.function.EvaluationContext#session}.
 */
@FunctionalInterface
public interface LatePartitions {

  /** A part as it is under its lock: others may have altered or rewritten it since the plan. */
  TreeTarget.Part locked(TreeTarget.Part planned, TreeTarget.Late late);
}
