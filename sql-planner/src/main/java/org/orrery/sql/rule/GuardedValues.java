package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PlanShuttle;

/**
 * Lets a condition that reads no row guard the conditions beside it, as PostgreSQL's one-time
 * filter does. In {@code $1 <> 0 AND id = 10 / $1} the quotient becomes {@code CASE WHEN $1 <> 0
 * THEN 10 / $1 END}. It is then safe wherever it goes: to the bounds of a scan, the choice of a
 * partition, or another side of a join.
 *
 * <p>A value is guarded if the guard tests one of its parameters, or if it divides or reads a text.
 * Other values stay as they are, because estimates cannot look into a CASE.
 */
final class GuardedValues {

  private final RexBuilder rex;
  private final RexNode guard;
  private final Set<RexNode> tested;

  private GuardedValues(RexBuilder rex, List<RexNode> guards) {
    this.rex = rex;
    this.guard = RexUtil.composeConjunction(rex, guards);
    this.tested = variables(guard);
  }

  /** The plan with such values guarded; the same object when there are none. */
  static RelNode of(RelNode plan) {
    return plan.accept(
        new PlanShuttle() {
          @Override
          public RelNode visit(RelNode node) {
            return withGuards(super.visit(node));
          }
        });
  }

  private static RelNode withGuards(RelNode node) {
    RexBuilder rex = node.getCluster().getRexBuilder();
    return switch (node) {
      case LogicalFilter filter -> {
        RexNode condition = condition(filter.getCondition(), rex);
        yield condition.equals(filter.getCondition())
            ? filter
            : filter.copy(filter.getTraitSet(), filter.getInput(), condition);
      }
      case LogicalJoin join -> {
        RexNode condition = condition(join.getCondition(), rex);
        yield condition.equals(join.getCondition())
            ? join
            : join.copy(
                join.getTraitSet(),
                condition,
                join.getLeft(),
                join.getRight(),
                join.getJoinType(),
                join.isSemiJoinDone());
      }
      default -> node;
    };
  }

  private static RexNode condition(RexNode condition, RexBuilder rex) {
    if (condition.getKind() != SqlKind.AND) {
      return condition;
    }
    List<RexNode> conjuncts = RelOptUtil.conjunctions(condition);
    List<RexNode> guards =
        conjuncts.stream().filter(each -> isFixed(each) && !variables(each).isEmpty()).toList();
    if (guards.isEmpty()) {
      return condition;
    }
    var values = new GuardedValues(rex, guards);
    List<RexNode> guarded =
        conjuncts.stream().map(each -> isFixed(each) ? each : values.within(each, false)).toList();
    return guarded.equals(conjuncts) ? condition : RexUtil.composeConjunction(rex, guarded);
  }

  /**
   * An expression with its largest fixed parts guarded.
   *
   * @param isDivisor whether a row's value is divided by the expression
   */
  private RexNode within(RexNode expression, boolean isDivisor) {
    if (isFixed(expression)) {
      return needsGuard(expression, isDivisor) ? whenTrue(expression) : expression;
    }
    if (!(expression instanceof RexCall call)) {
      return expression;
    }
    var operands = new ArrayList<RexNode>();
    for (RexNode operand : call.getOperands()) {
      operands.add(within(operand, Failures.isDivision(call) && !operands.isEmpty()));
    }
    return operands.equals(call.getOperands()) ? call : call.clone(call.getType(), operands);
  }

  private boolean needsGuard(RexNode value, boolean isDivisor) {
    return Failures.needsGuard(value, part -> !variables(part).isEmpty())
        || ((isDivisor || !Failures.isTotal(value))
            && !Collections.disjoint(variables(value), tested));
  }

  private RexNode whenTrue(RexNode value) {
    var none = new PgForm(new PgForm.Constant(null), value.getType());
    return rex.makeCall(
        value.getType(),
        SqlStdOperatorTable.CASE,
        List.of(guard, value, rex.makeCall(value.getType(), none, List.of())));
  }

  /** Whether an expression has one value for all rows, and may be computed more than once. */
  private static boolean isFixed(RexNode expression) {
    return switch (expression) {
      case RexInputRef _ -> false;
      case RexCall call ->
          call.getOperator().isDeterministic()
              && !(call.getOperator() instanceof PgForm form
                  && (form.form() instanceof PgForm.Subquery || form.form() instanceof PgForm.Held))
              && call.getOperands().stream().allMatch(GuardedValues::isFixed);
      default -> true;
    };
  }

  /** The parameters and the columns of outer rows that an expression reads. */
  private static Set<RexNode> variables(RexNode expression) {
    var found = new HashSet<RexNode>();
    addVariables(expression, found);
    return found;
  }

  private static void addVariables(RexNode expression, Set<RexNode> found) {
    if (expression instanceof RexDynamicParam) {
      found.add(expression);
    } else if (expression instanceof RexCall call) {
      if (call.getOperator() instanceof PgForm form && form.form() instanceof PgForm.Outer) {
        found.add(call);
      }
      call.getOperands().forEach(each -> addVariables(each, found));
    }
  }
}
