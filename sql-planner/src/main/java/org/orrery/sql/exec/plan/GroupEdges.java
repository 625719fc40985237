package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;

/**
 * Groups of a table's rows with the least or greatest value of a column.
 *
 * @param groups the grouping
 * @param scan the only table below it
 */
record GroupEdges(PhysicalPlan.HashAggregate groups, TableScan scan) {

  /** The groups that a plan gives, maybe not all of them; null when it gives something else. */
  static @Nullable GroupEdges of(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Filter filter -> of(filter.input());
      case PhysicalPlan.Sort sort -> of(sort.input());
      case PhysicalPlan.Project project -> of(project.input());
      case PhysicalPlan.HashAggregate groups when groups.groupingSets().size() == 1 -> {
        PhysicalPlan below = groups.input();
        while (below instanceof PhysicalPlan.Project project) {
          below = project.input();
        }
        yield below instanceof TableScan scan ? new GroupEdges(groups, scan) : null;
      }
      default -> null;
    };
  }

  /**
   * Whether an output of the grouping is a key, or the least or greatest value, of the column that
   * another scan of the same rows reads.
   */
  boolean isSame(int output, PlanColumns.Origin column) {
    int input = input(output);
    PlanColumns.Origin own = input < 0 ? null : PlanColumns.origin(groups.input(), input);
    return own != null
        && own.position() == column.position()
        && scan.table().storageId() == column.scan().table().storageId()
        && scan.chunks() == null
        && column.scan().chunks() == null;
  }

  /** The input column that a key is, or an aggregate gives the edge of; -1 for others. */
  private int input(int output) {
    if (output < groups.keys().size()) {
      return groups.keys().get(output);
    }
    AggregateCall call = groups.calls().get(output - groups.keys().size());
    return call.arguments().size() == 1 ? FirstOfKeys.edge(call).column() : -1;
  }

  /**
   * The bounds of a column that all rows of the groups are in; null when other conditions leave out
   * some rows of a group.
   *
   * @param position in the table's schema
   */
  @Nullable List<Bound> boundsOf(int position) {
    List<Integer> keys = new ArrayList<>();
    for (int key : groups.keys()) {
      PlanColumns.Origin origin = PlanColumns.origin(groups.input(), key);
      if (origin != null) {
        keys.add(scan.columns().indexOf(origin.position()));
      }
    }
    List<Bound> bounds = new ArrayList<>();
    List<Expr> conditions = scan.filter() == null ? List.of() : Exprs.conjuncts(scan.filter());
    for (Expr condition : conditions) {
      Bound bound = LongBounds.saying(condition, scan);
      if (bound != null && bound.column() == position) {
        bounds.add(bound);
      } else if (!keys.containsAll(Exprs.inputs(condition)) || !Exprs.isRepeatable(condition)) {
        return null;
      }
    }
    return bounds;
  }
}
