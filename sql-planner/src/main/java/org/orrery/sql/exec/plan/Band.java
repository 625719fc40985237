package org.orrery.sql.exec.plan;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;

/**
 * The limits that a join's condition puts on a row's partners, as in {@code time >= valid_from AND
 * time < valid_to}. The values are integers or times. At least one of the two limits is given.
 *
 * @param below a value of the right row that is at most a value of the left row
 * @param above a value of the right row that is at least a value of the left row
 */
public record Band(@Nullable Limit below, @Nullable Limit above) {

  /** Two expressions over the columns of a pair, each of which reads one side only. */
  public record Limit(Expr ofLeft, Expr ofRight) {}

  /** The band of a condition over a pair with so many left columns; null when it has none. */
  public static @Nullable Band of(Expr condition, int leftWidth) {
    Limit below = null;
    Limit above = null;
    for (Expr conjunct : Exprs.conjuncts(condition)) {
      if (!(conjunct instanceof Expr.Call call)) {
        continue;
      }
      Comparison comparison = LongBounds.comparison(call);
      if (comparison == null
          || comparison == Comparison.EQUAL
          || !Exprs.isRepeatable(call)
          || Exprs.hasEffects(call)) {
        continue;
      }
      boolean isLess = comparison == Comparison.LESS || comparison == Comparison.LESS_OR_EQUAL;
      Expr lesser = call.arguments().get(isLess ? 0 : 1);
      Expr greater = call.arguments().get(isLess ? 1 : 0);
      if (below == null && arePair(greater, lesser, leftWidth)) {
        below = new Limit(greater, lesser);
      } else if (above == null && arePair(lesser, greater, leftWidth)) {
        above = new Limit(lesser, greater);
      }
    }
    return below == null && above == null ? null : new Band(below, above);
  }

  private static boolean arePair(Expr ofLeft, Expr ofRight, int leftWidth) {
    Set<Integer> left = Exprs.inputs(ofLeft);
    Set<Integer> right = Exprs.inputs(ofRight);
    return !left.isEmpty()
        && !right.isEmpty()
        && left.stream().allMatch(column -> column < leftWidth)
        && right.stream().allMatch(column -> column >= leftWidth);
  }
}
