package org.orrery.sql.exec;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.orrery.sql.exec.plan.PhysicalPlan;

/** What a statement that has met a newer row keeps from each of its runs for the next. */
public final class Restarts {
  private final Set<PhysicalPlan> claimed = Collections.newSetFromMap(new IdentityHashMap<>(2));

  /** Notes that a node has locked the newest versions of all rows that it had in this run. */
  public void noteClaimed(PhysicalPlan node) {
    claimed.add(node);
  }

  /** Whether {@link #noteClaimed} was called for a node. */
  public boolean hasClaimed(PhysicalPlan node) {
    return claimed.contains(node);
  }
}
