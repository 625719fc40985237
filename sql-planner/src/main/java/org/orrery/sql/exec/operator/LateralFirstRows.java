package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.LongBounds;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.top.RepeatedOrder;

/**
 * The right side of a lateral join that is the first row with the left row's keys, such as the
 * newest row of each device. Where storage knows these rows, a whole batch of left rows finds them
 * in a hash table, and no plan is started for any. Used by one thread.
 */
final class LateralFirstRows {

  /** Stands for no row, and for no column. */
  static final int NONE = -1;

  private final RepeatedOrder order;
  private final List<SqlType> types;

  /** For each column of the right side the scan's column; {@link #NONE} for NULLs. */
  private final int[] columns;

  /** For each key the left side's column. */
  private final List<Integer> leftKeys;

  private RepeatedOrder.@Nullable Firsts firsts;

  private LateralFirstRows(
      RepeatedOrder order, List<SqlType> types, int[] columns, List<Integer> leftKeys) {
    this.order = order;
    this.types = types;
    this.columns = columns;
    this.leftKeys = leftKeys;
  }

  /** The right side of a correlated join; null when it is something else, or computes columns. */
  static @Nullable LateralFirstRows of(PhysicalPlan.NestedLoop join, OperatorFactory factory) {
    int[] columns = IntStream.range(0, join.right().types().size()).toArray();
    if (!(below(join.right(), columns) instanceof PhysicalPlan.Limit limit
        && limit.tieKeys().isEmpty()
        && limit.offset() == null
        && below(limit.input(), columns) instanceof PhysicalPlan.Sort sort
        && below(sort.input(), columns) instanceof PhysicalPlan.TableScan scan)) {
      return null;
    }
    RepeatedOrder order = factory.context().measures() == null ? factory.order(limit) : null;
    if (order == null
        || !order.isFirstEnough()
        || !order.conditionsOnAround().stream().allMatch(each -> isExact(each, scan))) {
      return null;
    }
    var leftKeys = new ArrayList<Integer>();
    for (Bound bound : order.keyBounds()) {
      if (!(bound.value() instanceof Expr.Outer outer)
          || outer.correlation() != join.correlation()) {
        return null;
      }
      leftKeys.add(outer.index());
    }
    return new LateralFirstRows(order, join.right().types(), columns, leftKeys);
  }

  /** The plan below projections that only pick columns; {@code columns} become that plan's. */
  private static PhysicalPlan below(PhysicalPlan plan, int[] columns) {
    if (!(plan instanceof PhysicalPlan.Project project
        && project.expressions().stream().allMatch(LateralFirstRows::isPicked))) {
      return plan;
    }
    for (int i = 0; i < columns.length; i++) {
      Expr picked = columns[i] == NONE ? null : project.expressions().get(columns[i]);
      columns[i] = picked instanceof Expr.Input input ? input.index() : NONE;
    }
    return below(project.input(), columns);
  }

  /** Whether an expression is a column, or the NULL that stands for a column which nobody reads. */
  private static boolean isPicked(Expr expression) {
    return expression instanceof Expr.Input
        || (expression instanceof Expr.Constant constant && constant.value() == null);
  }

  /** Whether a condition holds for just the rows that a hash table finds. */
  private static boolean isExact(Expr condition, PhysicalPlan.TableScan scan) {
    if (!(condition instanceof Expr.Call call && Oids.isBuiltIn(call.function().oid()))) {
      return false;
    }
    Bound ofLongs = LongBounds.saying(condition, scan);
    if (ofLongs != null) {
      return ofLongs.comparison() == Comparison.EQUAL;
    }
    return call.function().name().equals("texteq")
        && call.arguments().stream().anyMatch(Expr.Input.class::isInstance)
        && call.arguments().stream().anyMatch(Expr.Outer.class::isInstance);
  }

  /** The rows that {@link #find} has named. */
  RowStore rows() {
    return Objects.requireNonNull(firsts).rows();
  }

  /** For each selected row its partner or {@link #NONE}; null when plain runs are better. */
  int @Nullable [] find(Batch left) {
    if (firsts == null) {
      firsts = order.firsts(left.size(), columns, types);
    }
    if (firsts == null) {
      return null;
    }
    Vector[] keys = left.columns(leftKeys);
    var found = new int[left.size()];
    firsts.keys().find(keys, left.selection(), left.size(), found);
    for (Vector key : keys) {
      for (int i = 0; key.mayHaveNulls() && i < found.length; i++) {
        found[i] = key.isNull(left.position(i)) ? NONE : found[i];
      }
    }
    return found;
  }
}
