package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.function.FunctionDef;

/**
 * Moves NOT into the conditions that tie rows together, so that joins find their keys and ranges:
 * {@code NOT (a.ends <= b.starts OR a.room <> b.room)} is {@code a.ends > b.starts AND a.room =
 * b.room}. IS TRUE around them is dropped. Conditions on one table stay as they are written, as a
 * partial index may have them.
 */
final class Negations extends PlanShuttle {

  private final PlanContext context;
  private final RexBuilder rex;

  private Negations(PlanContext context) {
    this.context = context;
    this.rex = context.rexBuilder();
  }

  /** Rewrites a plan whose conditions have gone down; the same object when there is no such NOT. */
  static RelNode moved(RelNode plan, PlanContext context) {
    return plan.accept(new Negations(context));
  }

  @Override
  public RelNode visit(RelNode node) {
    RelNode visited = super.visit(node);
    if (visited instanceof LogicalFilter filter) {
      RexNode opened = opened(filter.getCondition(), filter);
      return opened == null ? filter : filter.copy(filter.getTraitSet(), filter.getInput(), opened);
    }
    if (visited instanceof LogicalJoin join) {
      RexNode opened = opened(join.getCondition(), join);
      return opened == null
          ? join
          : join.copy(
              join.getTraitSet(),
              opened,
              join.getLeft(),
              join.getRight(),
              join.getJoinType(),
              join.isSemiJoinDone());
    }
    return visited;
  }

  /** Null when the condition stays as it is. */
  private @Nullable RexNode opened(RexNode condition, RelNode holder) {
    List<RexNode> conjuncts = RelOptUtil.conjunctions(condition);
    var opened = new ArrayList<RexNode>();
    for (RexNode each : conjuncts) {
      if ((each.isA(SqlKind.NOT) || each.isA(SqlKind.IS_TRUE))
          && (holder instanceof LogicalJoin
              || SubqueryFinder.hasSubquery(each)
              || OuterValues.isReadBy(each, OuterValues.OF_ANY))) {
        add(each, holder, opened);
      } else {
        opened.add(each);
      }
    }
    return opened.equals(conjuncts) ? null : RexUtil.composeConjunction(rex, opened);
  }

  private void add(RexNode condition, RelNode holder, List<RexNode> conjuncts) {
    if (condition.isA(SqlKind.IS_TRUE) && !Failures.needsGuard(condition)) {
      var parts = new ArrayList<RexNode>();
      RexNode tested = ((RexCall) condition).getOperands().getFirst();
      RelOptUtil.conjunctions(tested).forEach(each -> add(each, holder, parts));
      boolean isOpened =
          parts.size() == 1
              || parts.stream().allMatch(part -> ConditionParts.mayStandAlone(part, holder));
      conjuncts.addAll(isOpened ? parts : List.of(condition));
    } else if (!condition.isA(SqlKind.NOT)
        || !(((RexCall) condition).getOperands().getFirst() instanceof RexCall negated)) {
      conjuncts.add(condition);
    } else if (negated.isA(SqlKind.OR)) {
      for (RexNode branch : negated.getOperands()) {
        add(
            rex.makeCall(condition.getType(), SqlStdOperatorTable.NOT, List.of(branch)),
            holder,
            conjuncts);
      }
    } else if (negated.isA(SqlKind.NOT)) {
      RelOptUtil.conjunctions(negated.getOperands().getFirst())
          .forEach(e -> add(e, holder, conjuncts));
    } else {
      RexNode opposite = opposite(negated);
      conjuncts.add(opposite == null ? condition : opposite);
    }
  }

  /** A call that is true where a comparison is false, and NULL where it is; null for none. */
  private @Nullable RexNode opposite(RexCall call) {
    if (call.getOperator() instanceof PgForm form
        && form.form() instanceof PgForm.IsDistinct(FunctionDef equality, boolean isNegated)) {
      var other = new PgForm(new PgForm.IsDistinct(equality, !isNegated), call.getType());
      return rex.makeCall(call.getType(), other, call.getOperands());
    }
    if (!(call.getOperator() instanceof PgOperator operator) || !call.isA(SqlKind.COMPARISON)) {
      return null;
    }
    SqlKind kind = call.getKind().negateNullSafe();
    FunctionDef function = context.sibling(operator.function(), kind.sql);
    return function == null
        ? null
        : rex.makeCall(
            call.getType(), new PgOperator(function, kind, call.getType()), call.getOperands());
  }
}
