package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.exec.plan.Expr;

/**
 * A correlated {@code x NOT IN (SELECT y …)} in a condition, as NOT EXISTS of a row with {@code x =
 * y OR y IS NULL OR x IS NULL}. That may become a join, or end at the first such row. A subquery
 * that only equalities tie to the outer row stays as it is: its rows are found by keys.
 *
 * @param value {@code x}, over the outer row
 * @param condition over the outer row and one more column, which has the value
 */
public record NotIn(RexNode value, RexNode condition) {

  /** Rewrites a conjunct over so many columns; null when it is something else. */
  public static @Nullable NotIn of(RexNode conjunct, int width, PlanContext context) {
    if (conjunct.getKind() != SqlKind.NOT
        || !(((RexCall) conjunct).getOperands().getFirst() instanceof RexCall any)
        || !(any.getOperator() instanceof PgForm form)
        || !(form.form() instanceof PgForm.Subquery subquery)
        || subquery.kind() != Expr.Subquery.Kind.ANY
        || subquery.correlation() < 0
        || subquery.operators().size() != 1
        || !context.isEquality(subquery.operators().getFirst())) {
      return null;
    }
    var operands = new ArrayList<>(any.getOperands());
    RexNode value = operands.set(0, new RexInputRef(width, operands.getFirst().getType()));
    SubqueryJoin in =
        Reevaluation.isRepeatable(value) && !Failures.needsGuard(value)
            ? SubqueryJoin.of(any.clone(any.getType(), operands), width + 1, context)
            : null;
    if (in == null
        || in.conditions().stream().allMatch(each -> each.getKind() == SqlKind.EQUALS)
        || SubqueryRewriter.mayFail(in.rows())) {
      return null;
    }
    RexBuilder rex = context.rexBuilder();
    var conditions = new ArrayList<>(in.conditions());
    var equality = (RexCall) conditions.removeFirst();
    conditions.add(
        rex.makeCall(
            SqlStdOperatorTable.OR,
            equality,
            rex.makeCall(SqlStdOperatorTable.IS_NULL, equality.getOperands().getLast()),
            rex.makeCall(SqlStdOperatorTable.IS_NULL, equality.getOperands().getFirst())));
    RexNode exists = SubqueryJoin.exists(in.rows(), conditions, width + 1, context);
    return exists == null
        ? null
        : new NotIn(value, ((RexCall) conjunct).clone(conjunct.getType(), List.of(exists)));
  }
}
