package org.orrery.sql.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.PhysicalPlan.NestedLoop;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;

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
      case PhysicalPlan.Sort sort -> {
        PhysicalPlan input = limited(sort.input(), sort.keys());
        yield input == null ? null : new PhysicalPlan.Sort(input, sort.keys());
      }
      default -> null;
    };
  }

  /** A plan of which the first rows are wanted; null when it has no such LATERAL. */
  private @Nullable PhysicalPlan limited(PhysicalPlan plan, List<SortKey> order) {
    return switch (plan) {
      case PhysicalPlan.Project(PhysicalPlan below, List<Expr> outputs) -> {
        PhysicalPlan input =
            limited(below, order.stream().map(key -> LimitedWindows.moved(key, outputs)).toList());
        yield input == null ? null : new PhysicalPlan.Project(input, outputs);
      }
      case NestedLoop join when keepsLeft(join) && isOrderOf(join.left(), order) -> {
        PhysicalPlan left = limited(join.left(), order);
        if (left == null) {
          var sorted = new PhysicalPlan.Sort(join.left(), order);
          left = new PhysicalPlan.Limit(sorted, null, count, List.of());
        }
        yield new NestedLoop(join.kind(), left, join.right(), join.correlation(), join.condition());
      }
      case HashJoin join when join.kind() == JoinKind.LEFT && isOrderOf(join.left(), order) -> {
        PhysicalPlan left = limited(join.left(), order);
        yield left == null ? null : with(join, left, join.right());
      }
      case HashJoin join when join.kind() == JoinKind.RIGHT -> {
        int width = join.left().types().size();
        PhysicalPlan right =
            limited(join.right(), order.stream().map(key -> behind(width, key)).toList());
        yield right == null ? null : with(join, join.left(), right);
      }
      default -> null;
    };
  }

  private static SortKey behind(int width, SortKey key) {
    int column = Math.max(-1, key.column() - width);
    return new SortKey(column, key.lessThan(), key.isDescending(), key.nullsFirst());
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

  private static boolean isOrderOf(PhysicalPlan left, List<SortKey> order) {
    int width = left.types().size();
    return order.stream().allMatch(key -> key.column() >= 0 && key.column() < width);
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
