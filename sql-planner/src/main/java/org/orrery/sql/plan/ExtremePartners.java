package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FirstOfKeys;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.rule.PlanContext;

/**
 * A semi or anti join by keys and one inequality, as in "no later row of this device". The least or
 * greatest value of each key decides, so the join keeps one right row for a key instead of all.
 */
final class ExtremePartners {
  /** With fewer rows for each key, the groups cost what they save. */
  private static final double ROWS_A_KEY_MIN = 2;

  /** Fewer left rows are kept instead, and their keys narrow the right ones. */
  private static final double RIGHT_ROWS_A_LEFT_ROW_MAX = 16;

  private static final double ROWS_MIN = 100_000;

  private ExtremePartners() {}

  /** Whether {@link #of} is worth a try for a semi or anti join of so many rows. */
  static boolean maySuit(JoinCondition condition, double leftRows, double rightRows) {
    return condition.alternatives().size() == 1
        && condition.residual().size() == 1
        && leftRows >= Math.max(ROWS_MIN, rightRows / RIGHT_ROWS_A_LEFT_ROW_MAX)
        && rightRows >= ROWS_MIN
        && !SubqueryFinder.hasSubquery(condition.residual().getFirst());
  }

  /** The join with its right rows grouped; null where that is wrong or does not pay. */
  static @Nullable PhysicalPlan of(PhysicalPlan.HashJoin join, PlanContext context) {
    if (!(join.residual() instanceof Expr.Call comparison)
        || !Oids.isBuiltIn(comparison.function().oid())) {
      return null;
    }
    List<Integer> keys = join.alternatives().getFirst().right();
    AggregateCall extreme = extreme(comparison, join.left().types().size(), context);
    PhysicalPlan right = join.right();
    if (extreme == null
        || keys.isEmpty()
        || keys.contains(extreme.arguments().getFirst())
        || !Plans.isPure(right)
        || !Plans.isClosed(join)) {
      return null;
    }
    var groups =
        new PhysicalPlan.HashAggregate(
            right,
            keys,
            List.of(IntStream.range(0, keys.size()).boxed().toList()),
            List.of(extreme));
    if (context.estimates().rows(groups) * ROWS_A_KEY_MIN
        > Math.min(context.estimates().rows(join.left()), context.estimates().rows(right))) {
      return null;
    }
    var outputs = new ArrayList<Expr>();
    for (SqlType type : right.types()) {
      int place =
          extreme.arguments().contains(outputs.size()) ? keys.size() : keys.indexOf(outputs.size());
      outputs.add(place < 0 ? new Expr.Constant(null, type) : new Expr.Input(place, type));
    }
    return join.with(join.left(), new PhysicalPlan.Project(FirstOfKeys.of(groups), outputs));
  }

  /** The aggregate whose result passes a comparison if any right row does; null for none. */
  private static @Nullable AggregateCall extreme(
      Expr.Call comparison, int leftWidth, PlanContext context) {
    Comparison order = context.ordering(comparison.function());
    for (int side = 0; order != null && order != Comparison.EQUAL && side < 2; side++) {
      Expr other = comparison.arguments().get(1 - side);
      // A change of clocks may turn the order of two times when they are compared with another
      // type.
      if (comparison.arguments().get(side) instanceof Expr.Input(int column, SqlType type)
          && column >= leftWidth
          && type.kind() != PhysicalKind.BYTES
          && comparison.function().argumentTypes().equals(List.of(type, type))
          && Exprs.isRepeatable(other)
          && Exprs.inputs(other).stream().allMatch(input -> input < leftWidth)) {
        boolean isLess = order == Comparison.LESS || order == Comparison.LESS_OR_EQUAL;
        return call(isLess == (side == 0) ? "min" : "max", column - leftWidth, type, context);
      }
    }
    return null;
  }

  private static @Nullable AggregateCall call(
      String name, int column, SqlType type, PlanContext context) {
    for (FunctionDef function : context.catalog().functions().functions(name)) {
      if (Oids.isBuiltIn(function.oid()) && function.argumentTypes().equals(List.of(type))) {
        return new AggregateCall(function, List.of(column), -1, false, List.of(), type);
      }
    }
    return null;
  }
}
