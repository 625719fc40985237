package org.orrery.sql.exec.top;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.eval.Subplans;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;

/**
 * The {@link RepeatedOrder}s and {@link RepeatedRanges} of one execution. They go by the node
 * itself, since one plan may have two equal ones.
 */
public final class RepeatedScans {
  private final Operators factory;
  private final IdentityHashMap<PhysicalPlan, RepeatedOrder> orders = new IdentityHashMap<>(1);
  private final IdentityHashMap<PhysicalPlan, RepeatedRanges> ranges = new IdentityHashMap<>(1);
  private final IdentityHashMap<PhysicalPlan, PhysicalPlan.Limit> limits = new IdentityHashMap<>(0);
  private int keptCount;

  public RepeatedScans(Operators factory) {
    this.factory = factory;
  }

  /** What the starts of a limit share; null when they share nothing. */
  public @Nullable RepeatedOrder order(PhysicalPlan.Limit limit) {
    return orders.computeIfAbsent(limit, _ -> RepeatedOrder.of(limit, factory, this::noteKept));
  }

  /** The same for the first row of a sort, if the row around says where it begins. */
  public @Nullable RepeatedOrder orderOfEdge(PhysicalPlan.Sort sort) {
    return orders.computeIfAbsent(sort, _ -> RepeatedOrder.ofEdge(sort, factory, this::noteKept));
  }

  /** The first row of a sort, as one node for all who ask. */
  public PhysicalPlan.Limit firstRow(PhysicalPlan.Sort sort) {
    return limits.computeIfAbsent(sort, _ -> (PhysicalPlan.Limit) Plans.first(sort, 1));
  }

  /** What the starts of a scan below filters and projections share, if it has bounds. */
  public @Nullable RepeatedRanges ranges(PhysicalPlan plan) {
    PhysicalPlan.TableScan scan = Pipelines.scan(plan);
    return scan == null || scan.bounds().isEmpty()
        ? null
        : ranges.computeIfAbsent(
            scan, _ -> new RepeatedRanges(plan, scan, factory, this::noteKept));
  }

  /** See {@link Subplans#keepsAfter}. */
  public boolean keepsAfter(PhysicalPlan plan, long startCount) {
    if (plan instanceof PhysicalPlan.Project project) {
      return keepsAfter(project.input(), startCount);
    }
    RepeatedOrder order = plan instanceof PhysicalPlan.Limit limit ? order(limit) : null;
    return order != null && order.isKeptAfter(startCount);
  }

  private void noteKept() {
    keptCount++;
  }

  /** How many scans have read the rows for all outer rows. */
  public int keptCount() {
    return keptCount;
  }

  /**
   * Those rows for the scans of a plan, and the totals of its aggregates, by the node itself.
   *
   * @param edges the sorts whose first rows a grouping needs
   */
  public IdentityHashMap<PhysicalPlan, KeptScan> keptIn(
      PhysicalPlan plan,
      Subplans.Need need,
      Function<PhysicalPlan.HashAggregate, List<PhysicalPlan.Sort>> edges) {
    var kept = new IdentityHashMap<PhysicalPlan, KeptScan>(0);
    if (keptCount == 0) {
      return kept;
    }
    boolean isAnyEnough = need == Subplans.Need.ANY_ROW && onlyProjects(plan);
    Plans.visit(
        plan,
        node -> {
          List<PhysicalPlan.Sort> sorts =
              node instanceof PhysicalPlan.HashAggregate groups ? edges.apply(groups) : List.of();
          RepeatedOrder order = orders.get(sorts.size() == 1 ? sorts.getFirst() : node);
          KeptScan first = order == null ? null : order.kept();
          RepeatedRanges all = ranges.get(node);
          if (order != null && first != null) {
            kept.put(order.scan(), first);
          } else if (all != null) {
            kept.computeIfAbsent(node, _ -> all.kept(isAnyEnough));
          } else if (node instanceof PhysicalPlan.HashAggregate groups) {
            RepeatedRanges below = ranges.get(Pipelines.scan(groups.input()));
            kept.computeIfAbsent(groups, _ -> below == null ? null : below.totals(groups));
          }
        });
    return kept;
  }

  /** Whether a plan has one row for each row of a scan. */
  static boolean onlyProjects(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.Project project
        ? onlyProjects(project.input())
        : plan instanceof PhysicalPlan.TableScan;
  }
}
