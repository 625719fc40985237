package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.function.set.DistinctElements;

/**
 * A join's condition that has {@code value = ANY (array)}, where the value is a column of the right
 * row and the array is made of the left row. A left row's partners can be found by its elements.
 *
 * @param column the value's place in the right row
 * @param rest what is left of the condition; null for nothing
 */
public record ElementKey(int column, Expr array, @Nullable Expr rest) {
  /** The key of a condition over a pair with so many left columns; null when it has none. */
  public static @Nullable ElementKey of(@Nullable Expr condition, int leftWidth) {
    List<Expr> conjuncts = condition == null ? List.of() : Exprs.conjuncts(condition);
    for (int i = 0; i < conjuncts.size(); i++) {
      if (conjuncts.get(i) instanceof Expr.Quantified any
          && !any.isAll()
          && any.isMembership()
          && DistinctElements.areKnown(any.array().type())
          && bare(any.operand()) instanceof Expr.Input(int index, var _)
          && index >= leftWidth
          && Exprs.inputs(any.array()).stream().allMatch(each -> each < leftWidth)
          && Exprs.isSteady(any.array())
          // The conditions before it may keep a computed array from failing.
          && (i == 0 || bare(any.array()) instanceof Expr.Input)) {
        var rest = new ArrayList<>(conjuncts);
        rest.remove(i);
        return new ElementKey(
            index - leftWidth, any.array(), rest.isEmpty() ? null : new Expr.And(rest));
      }
    }
    return null;
  }

  private static Expr bare(Expr expression) {
    return expression instanceof Expr.Relabel(Expr operand, var _) ? operand : expression;
  }
}
