package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.PhysicalPlan.NestedLoop;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.Pipelines;

/**
 * Hands ORDER BY and LIMIT down below LATERALs that keep each left row, if the order reads only
 * left columns. ORMs load the relations of a page this way, and the LATERALs then run for that page
 * alone.
 */
final class LimitedLaterals {

  private final Expr count;

  private LimitedLaterals(Expr count) {
    this.count = count;
  }

  /** The limit, with a second sort and limit below its LATERALs where that gives the same rows. */
  static PhysicalPlan.Limit of(PhysicalPlan.Limit limit) {
    Expr count = LimitedWindows.rowsNeeded(limit);
    PhysicalPlan input = count == null ? null : new LimitedLaterals(count).sorted(limit.input());
    return input == null || Plans.hasEffects(limit.input()) || !Plans.isRepeatable(limit.input())
        ? limit
        : new PhysicalPlan.Limit(input, limit.offset(), limit.fetch(), limit.tieKeys());
  }

  private @Nullable PhysicalPlan sorted(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project(PhysicalPlan below, List<Expr> outputs) -> {
        PhysicalPlan input = sorted(below);
        yield input == null ? null : new PhysicalPlan.Project(input, outputs);
      }
      case PhysicalPlan.Sort(PhysicalPlan below, List<SortKey> keys) -> {
        List<SqlType> types = below.types();
        List<Expr> values =
            keys.stream()
                .<Expr>map(key -> new Expr.Input(key.column(), types.get(key.column())))
                .toList();
        PhysicalPlan input = limited(below, keys, values);
        yield input == null ? null : new PhysicalPlan.Sort(input, keys);
      }
      default -> null;
    };
  }

  /**
   * A plan of which the first rows are wanted; null when it has no such LATERAL.
   *
   * @param values what the keys sort by, over the plan's columns
   */
  private @Nullable PhysicalPlan limited(PhysicalPlan plan, List<SortKey> keys, List<Expr> values) {
    return switch (plan) {
      case PhysicalPlan.Project(PhysicalPlan below, List<Expr> outputs)
          when areColumns(values, 0) -> {
        PhysicalPlan input =
            limited(
                below,
                keys,
                values.stream().map(each -> outputs.get(Pipelines.input(each))).toList());
        yield input == null ? null : new PhysicalPlan.Project(input, outputs);
      }
      case NestedLoop join when keepsLeft(join) && readOnly(join.left(), values) -> {
        PhysicalPlan deeper = limited(join.left(), keys, values);
        PhysicalPlan left = deeper == null ? first(join.left(), keys, values) : deeper;
        yield new NestedLoop(join.kind(), left, join.right(), join.correlation(), join.condition());
      }
      case HashJoin join when join.kind() == JoinKind.LEFT && readOnly(join.left(), values) -> {
        PhysicalPlan left = limited(join.left(), keys, values);
        yield left == null ? null : with(join, left, join.right());
      }
      case HashJoin join
          when join.kind() == JoinKind.RIGHT && areColumns(values, join.left().types().size()) -> {
        int width = join.left().types().size();
        List<Expr> ofRight =
            values.stream()
                .<Expr>map(each -> new Expr.Input(Pipelines.input(each) - width, each.type()))
                .toList();
        PhysicalPlan right = limited(join.right(), keys, ofRight);
        yield right == null ? null : with(join, join.left(), right);
      }
      default -> null;
    };
  }

  /** The wanted rows of a plan. Computed keys are columns only while they are sorted by. */
  private PhysicalPlan first(PhysicalPlan plan, List<SortKey> keys, List<Expr> values) {
    var columns = new ArrayList<Expr>();
    plan.types().forEach(type -> columns.add(new Expr.Input(columns.size(), type)));
    var all = new ArrayList<>(columns);
    var order = new ArrayList<SortKey>();
    for (SortKey key : keys) {
      Expr value = values.get(order.size());
      if (!all.contains(value)) {
        all.add(value);
      }
      order.add(
          new SortKey(all.indexOf(value), key.lessThan(), key.isDescending(), key.nullsFirst()));
    }
    boolean isComputed = all.size() > columns.size();
    var sorted =
        new PhysicalPlan.Sort(isComputed ? new PhysicalPlan.Project(plan, all) : plan, order);
    var first = new PhysicalPlan.Limit(sorted, null, count, List.of());
    return isComputed ? new PhysicalPlan.Project(first, columns) : first;
  }

  private static HashJoin with(HashJoin join, PhysicalPlan left, PhysicalPlan right) {
    return new HashJoin(
        join.kind(),
        left,
        right,
        join.alternatives(),
        join.nullsMatch(),
        join.residual(),
        join.ifFew());
  }

  /** Whether all values are plain columns, from one on. */
  private static boolean areColumns(List<Expr> values, int first) {
    return values.stream()
        .allMatch(each -> each instanceof Expr.Input(int index, var _) && index >= first);
  }

  private static boolean readOnly(PhysicalPlan left, List<Expr> values) {
    int width = left.types().size();
    return values.stream()
        .allMatch(
            each ->
                !Exprs.hasSubquery(each)
                    && Exprs.inputs(each).stream().allMatch(input -> input < width));
  }

  /** Whether a join is a LATERAL that gives each left row at least once. */
  private static boolean keepsLeft(NestedLoop join) {
    return join.correlation() >= 0
        && (join.kind() == JoinKind.LEFT
            || (join.kind() == JoinKind.INNER && join.condition() == null && hasRow(join.right())));
  }

  private static boolean hasRow(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project -> hasRow(project.input());
      case PhysicalPlan.KeyedRows keyed -> hasRow(keyed.each());
      case PhysicalPlan.HashAggregate total -> total.keys().isEmpty();
      case PhysicalPlan.Values values -> values.rows().size() > 0;
      default -> false;
    };
  }
}
