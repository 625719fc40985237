package org.orrery.sql.exec;

import org.orrery.sql.exec.plan.TreeTarget;

/**
 * Opens a partition or child when the first row of a statement goes to it. Got by {@link
 * org.orrery.sql.function.EvaluationContext#session}.
 */
@FunctionalInterface
public interface WrittenParts {

  /**
   * A part as it is under its lock: others may have altered or rewritten it since the plan. Refuses
   * with {@code 42501} a role that may not call the part's functions.
   */
  TreeTarget.Part open(TreeTarget.Part planned);
}
