package org.orrery.sql.node;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.Cache;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.Clock;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.PlanningContext;

/**
 * Plans that sessions have made recently, for other sessions that send the same text. Planning
 * costs as much as some tens of short statements, which new connections would otherwise pay for
 * each text. Thread-safe.
 *
 * <p>A plan suits the data that it was made for. So it is handed on only for a minute, and only
 * while none of its tables has doubled or halved.
 */
final class NodePlans {

  /** Plans that a node keeps for all sessions. */
  static final int NODE_PLANS_MAX = 4_096;

  /** A small heap has room for fewer: one for each MiB, and these at least. */
  private static final int NODE_PLANS_MIN = 512;

  private static final long AGE_NANOS_MAX = 60_000_000_000L;

  private record Kept(PlannedStatement plan, Catalog catalog, long madeNanos) {}

  @GuardedBy("this")
  private final Cache<Object, Kept> plans =
      Cache.ofRecent(Math.clamp(HeapGuard.divisibleBytes() >> 20, NODE_PLANS_MIN, NODE_PLANS_MAX));

  /**
   * A plan that another session has made, or else a new one.
   *
   * @param key all that a plan depends on, besides the catalog and the sizes of tables
   */
  PlannedStatement plan(
      Object key, PlanningContext context, Clock clock, Supplier<PlannedStatement> planning) {
    Catalog catalog = context.catalog();
    Kept kept = get(key);
    long now = clock.nanos();
    if (kept != null
        && now - kept.madeNanos < AGE_NANOS_MAX
        && kept.plan.serves(context, kept.catalog)
        && kept.plan.grounds().sizes().hold(context.writerId())) {
      return kept.plan;
    }
    PlannedStatement plan = planning.get();
    if (!plan.namesPresent()) {
      put(key, new Kept(plan, catalog, now));
    }
    return plan;
  }

  private synchronized @Nullable Kept get(Object key) {
    return plans.get(key);
  }

  /** Also drops old plans, which keep old versions of the catalog in memory. */
  private synchronized void put(Object key, Kept kept) {
    plans.forgetOldest(each -> kept.madeNanos - each.madeNanos >= AGE_NANOS_MAX);
    plans.put(key, kept);
  }
}
