package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.eval.Subplans;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.LongBounds;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.top.AskedFirstRows;
import org.orrery.sql.exec.top.RepeatedOrder;

/**
 * A LATERAL or a subquery that is the first row with the outer row's keys, such as the newest row
 * of each device. Where storage knows these rows, or an index has few rows for each key, a whole
 * batch of outer rows finds them in a hash table, and no plan is started for any. Used by one
 * thread.
 */
final class OuterFirstRows implements Subplans.Firsts {
  private static final Subplans.Firsts NOTHING = _ -> null;

  /** Stands for no column. */
  private static final int NONE = -1;

  /** Those of one type that is no integer or time, and whose keys storage looks up. */
  private static final Set<String> EQUALITIES = Set.of("texteq", "uuid_eq", "numeric_eq");

  private final RepeatedOrder order;
  private final AskedFirstRows.Wanted wanted;

  /** For each key the outer row's column. */
  private final List<Integer> outerKeys;

  private OuterFirstRows(
      RepeatedOrder order, AskedFirstRows.Wanted wanted, List<Integer> outerKeys) {
    this.order = order;
    this.wanted = wanted;
    this.outerKeys = outerKeys;
  }

  /** Finds nothing for a plan that is something else, or computes columns. */
  static Subplans.Firsts of(
      PhysicalPlan plan, int correlation, boolean isValue, OperatorFactory factory) {
    int[] columns = IntStream.range(0, plan.types().size()).toArray();
    PhysicalPlan top = below(plan, columns);
    if (isValue) {
      PhysicalPlan each = top instanceof PhysicalPlan.KeyedRows keyed ? keyed.each() : top;
      int[] ofTotal = columns.clone();
      if (below(each, ofTotal) instanceof PhysicalPlan.HashAggregate total
          && ofTotal[0] == 0
          && isEndOfTime(total)) {
        top = factory.repeatedScans().firstRow(factory.edges(total).getFirst());
        columns[0] = total.calls().getFirst().arguments().getFirst();
      }
    }
    if (!(top instanceof PhysicalPlan.Limit limit
        && limit.tieKeys().isEmpty()
        && limit.offset() == null
        && below(limit.input(), columns) instanceof PhysicalPlan.Sort sort
        && below(sort.input(), columns) instanceof PhysicalPlan.TableScan scan)) {
      return NOTHING;
    }
    RepeatedOrder order = factory.context().measures() == null ? factory.order(limit) : null;
    if (order == null
        || !order.isFirstEnough()
        || !order.conditionsOnAround().stream().allMatch(each -> isExact(each, scan))) {
      return NOTHING;
    }
    var outerKeys = new ArrayList<Integer>();
    for (Bound bound : order.keyBounds()) {
      if (!(bound.value() instanceof Expr.Outer outer) || outer.correlation() != correlation) {
        return NOTHING;
      }
      outerKeys.add(outer.index());
    }
    return new OuterFirstRows(order, new AskedFirstRows.Wanted(columns, plan.types()), outerKeys);
  }

  /** Whether an aggregate is just {@code min} or {@code max} of a hypertable's time. */
  private static boolean isEndOfTime(PhysicalPlan.HashAggregate total) {
    if (total.calls().size() != 1
        || total.calls().getFirst().arguments().size() != 1
        || EdgeRows.sorts(total).size() != 1) {
      return false;
    }
    int column =
        Pipelines.scanColumn(total.input(), total.calls().getFirst().arguments().getFirst());
    PhysicalPlan.TableScan scan = Pipelines.scan(total.input());
    return scan != null && column >= 0 && scan.table().isTime(scan.columns().get(column));
  }

  /** The plan below projections that only pick columns; {@code columns} become that plan's. */
  private static PhysicalPlan below(PhysicalPlan plan, int[] columns) {
    if (!(plan instanceof PhysicalPlan.Project project
        && project.expressions().stream().allMatch(OuterFirstRows::isPicked))) {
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
    return EQUALITIES.contains(call.function().name())
        && call.arguments().stream().anyMatch(Expr.Input.class::isInstance)
        && call.arguments().stream().anyMatch(Expr.Outer.class::isInstance);
  }

  @Override
  public Subplans.@Nullable Found find(Batch outer) {
    try {
      AskedFirstRows firsts = order.firsts(outer.size(), wanted);
      Subplans.Found found = firsts == null ? null : firsts.find(outer, outerKeys);
      // If the first rows of all keys were too many, those of the batch may be looked up.
      AskedFirstRows other =
          firsts != null && found == null ? order.firsts(outer.size(), wanted) : null;
      return other == null ? found : other.find(outer, outerKeys);
    } catch (OrreryException e) {
      order.giveUp(e);
      return null;
    }
  }
}
