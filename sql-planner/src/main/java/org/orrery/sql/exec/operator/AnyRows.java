package org.orrery.sql.exec.operator;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.sql.exec.stream.ProjectOperator;

/**
 * Some rows of a plan, if it has any, for a reader that needs any one row. No condition may stand
 * above a part that gives only some of its rows.
 */
final class AnyRows {

  private AnyRows() {}

  /** For a plan that is more than a scan by a key. */
  static Operator of(PhysicalPlan plan, OperatorFactory factory) {
    Operator ofParts = factory.context().isParallelSafe() ? null : ofParts(plan, factory);
    return ofParts == null ? RightRounds.anyRow(plan, factory) : ofParts;
  }

  /** Null unless the plan is a union, maybe below projections. */
  private static @Nullable Operator ofParts(PhysicalPlan plan, OperatorFactory factory) {
    Operator rows = null;
    if (plan instanceof PhysicalPlan.Append union) {
      rows = new AppendOperator(union, factory, factory::anyRow);
    } else if (plan instanceof PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs)
        && !Exprs.any(outputs, Exprs::isVolatile)) {
      rows = ofParts(input, factory);
      rows = rows == null ? null : new ProjectOperator(rows, outputs, factory.expressions());
    }
    return rows == null ? null : MeasuredOperator.of(plan, rows, factory.context(), null);
  }
}
