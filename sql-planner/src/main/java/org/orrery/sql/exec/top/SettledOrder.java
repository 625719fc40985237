package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.list.Each;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.SettledConditions;

/**
 * The order that parameters choose, as in {@code ORDER BY CASE WHEN $1 = 'time' THEN time END, CASE
 * WHEN $1 = 'name' THEN name END}. Once the chosen key is a column and the others are gone, an
 * index can give the first rows.
 */
public final class SettledOrder {

  private SettledOrder() {}

  /** Whether a key of a sort may be constant, or chosen without a row. */
  public static boolean suits(PhysicalPlan.Sort sort) {
    return sort.input() instanceof PhysicalPlan.Project(var _, List<Expr> columns)
        && Each.any(sort.keys(), key -> mayChange(columns.get(key.column())));
  }

  /** A sort that {@link #suits}, with the keys of this execution. */
  public static PhysicalPlan.Sort of(PhysicalPlan.Sort sort, ExpressionCompiler expressions) {
    var project = (PhysicalPlan.Project) sort.input();
    List<Expr> planned = project.expressions();
    var columns = new ArrayList<>(planned);
    var keys = new ArrayList<SortKey>();
    for (SortKey key : sort.keys()) {
      Expr value = SettledConditions.chosen(planned.get(key.column()), expressions);
      columns.set(key.column(), value);
      if (!Exprs.isConstant(value, true)) {
        keys.add(key);
      }
    }
    return new PhysicalPlan.Sort(
        new PhysicalPlan.Project(project.input(), columns), keys.isEmpty() ? sort.keys() : keys);
  }

  private static boolean mayChange(Expr key) {
    return key instanceof Expr.Case(List<Expr.Case.When> whens, var _, var _)
        ? Exprs.isSameForAllRows(whens.getFirst().condition())
        : Exprs.isConstant(key, true);
  }
}
