package org.orrery.sql.exec;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.orrery.sql.exec.plan.PhysicalPlan;

/** What a statement that keeps meeting newer rows hands from one run to the next. */
public final class Restarts {
  /** Short statements get their turn soon enough, and more of them pass without claims. */
  private static final long UNCLAIMED_MILLIS = 100;

  private final Set<PhysicalPlan> claimed = Collections.newSetFromMap(new IdentityHashMap<>(2));

  /** Whether the runs of a statement have taken so long that the next one claims its rows. */
  static boolean areTooLong(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos) >= UNCLAIMED_MILLIS;
  }

  /** Notes that a node has locked the newest versions of all rows that it had in this run. */
  public void noteClaimed(PhysicalPlan node) {
    claimed.add(node);
  }

  /** Whether {@link #noteClaimed} was called for a node. */
  public boolean hasClaimed(PhysicalPlan node) {
    return claimed.contains(node);
  }
}
