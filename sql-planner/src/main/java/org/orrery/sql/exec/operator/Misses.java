package org.orrery.sql.exec.operator;

import java.util.IdentityHashMap;
import org.orrery.sql.exec.plan.PhysicalPlan;

/**
 * For how many runs of a subquery in a row the short way to a node's first rows has not served.
 * After each miss in a row, twice as many runs go without a try. One execution, one thread.
 */
final class Misses {

  /** By the node itself. */
  private final IdentityHashMap<PhysicalPlan, Integer> counts = new IdentityHashMap<>(1);

  /** Begins a run; returns the misses before it, or -1 if this run does not try the short way. */
  int before(PhysicalPlan plan) {
    int missed = counts.getOrDefault(plan, 0);
    if (Integer.bitCount(missed) > 1) {
      add(plan, missed);
      return -1;
    }
    forget(plan);
    return missed;
  }

  /** Notes a miss of the run for which {@link #before} has returned {@code missed}. */
  void add(PhysicalPlan plan, int missed) {
    counts.put(plan, missed + 1);
  }

  /** The same, for a run that goes on with {@code instead}. */
  <T> T add(PhysicalPlan plan, int missed, T instead) {
    add(plan, missed);
    return instead;
  }

  /** The short way has served. */
  void forget(PhysicalPlan plan) {
    counts.remove(plan);
  }
}
