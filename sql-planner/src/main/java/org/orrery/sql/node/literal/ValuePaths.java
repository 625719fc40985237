package org.orrery.sql.node.literal;

import java.util.HashSet;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;

/** Finds the ways to a table's rows that planning can choose only when it knows a value. */
public final class ValuePaths {

  private ValuePaths() {}

  /**
   * Whether a plan compares a parameter with a column that an index has a constant condition on.
   */
  public static boolean mayMissIndex(PhysicalPlan plan) {
    return Plans.has(
        plan, node -> node instanceof PhysicalPlan.TableScan scan && mayMissIndex(scan));
  }

  /**
   * Whether a plan reads partitions, of which the beginning of a constant pattern leaves some out.
   */
  public static boolean hasPartitions(PhysicalPlan plan) {
    return Plans.has(plan, node -> node instanceof PhysicalPlan.Append all && all.choice() != null);
  }

  private static boolean mayMissIndex(PhysicalPlan.TableScan scan) {
    var conditioned = new HashSet<Integer>();
    for (KeptExpression kept : scan.indexes().kept()) {
      // A partial index keeps its values as CASE WHEN condition THEN value END.
      Expr condition =
          kept.value() instanceof Expr.Case partial
              ? partial.whens().getFirst().condition()
              : kept.value();
      if (condition.type() == BuiltinTypes.BOOL) {
        Exprs.conjuncts(condition).stream()
            .filter(
                each ->
                    Exprs.has(
                        each, node -> node instanceof Expr.Constant || node instanceof Expr.In))
            .forEach(each -> conditioned.addAll(Exprs.inputs(each)));
      }
    }
    Expr filter = scan.filter();
    return filter != null
        && !conditioned.isEmpty()
        && Exprs.conjuncts(filter).stream()
            .filter(each -> Exprs.has(each, Expr.Parameter.class::isInstance))
            .flatMap(each -> Exprs.inputs(each).stream())
            .anyMatch(
                i -> i < scan.columns().size() && conditioned.contains(scan.columns().get(i)));
  }
}
