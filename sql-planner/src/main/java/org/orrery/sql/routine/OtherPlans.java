package org.orrery.sql.routine;

import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.session.PlanBasis;

/**
 * The plans that a routine's statement had for other roles and settings than its present plan. A
 * pooled connection serves one role after another, and a routine may be called both directly and by
 * one that sets a role or a search path. Thread: the session's.
 */
public final class OtherPlans<P> {

  /** Plans that a statement keeps beside its present one. */
  static final int OTHER_PLANS_MAX = 8;

  private final LinkedHashMap<PlanBasis, P> plans = new LinkedHashMap<>();

  /** Keeps the present plan, and hands back the one for another basis; null when there is none. */
  public @Nullable P exchange(PlanBasis present, P plan, PlanBasis wanted) {
    P other = plans.remove(wanted);
    plans.put(present, plan);
    if (plans.size() > OTHER_PLANS_MAX) {
      var _ = plans.pollFirstEntry();
    }
    return other;
  }

  public void clear() {
    plans.clear();
  }
}
