package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.Reevaluation;

/**
 * Makes an outer join an inner one when a join above it compares a column that the outer join pads
 * with NULL, and so drops all padded rows. The tables can then be joined in any order.
 */
final class StrictJoins {
  private StrictJoins() {}

  /** The plan with such joins changed; the same object when there are none. */
  static RelNode of(RelNode plan) {
    return of(plan, ImmutableBitSet.of());
  }

  /** Rewrites a plan whose rows are dropped when one of some columns is NULL. */
  private static RelNode of(RelNode node, ImmutableBitSet compared) {
    if (node instanceof LogicalJoin join) {
      return of(join, compared);
    }
    if (node instanceof LogicalCorrelate lateral) {
      return of(lateral, compared);
    }
    ImmutableBitSet below = ImmutableBitSet.of();
    if (node instanceof LogicalFilter filter) {
      below = compared.union(compared(filter.getCondition()));
    } else if (node instanceof LogicalProject project && Reevaluation.isRepeatable(project)) {
      for (int column : compared) {
        below =
            project.getProjects().get(column) instanceof RexInputRef input
                ? below.set(input.getIndex())
                : below;
      }
    }
    var inputs = new ArrayList<RelNode>(node.getInputs().size());
    for (RelNode input : node.getInputs()) {
      inputs.add(of(input, below));
    }
    return inputs.equals(node.getInputs()) ? node : node.copy(node.getTraitSet(), inputs);
  }

  private static RelNode of(LogicalJoin join, ImmutableBitSet compared) {
    int width = join.getLeft().getRowType().getFieldCount();
    JoinRelType type = join.getJoinType();
    if (type.generatesNullsOnLeft() && !compared.get(0, width).isEmpty()) {
      type = type.cancelNullsOnLeft();
    }
    if (type.generatesNullsOnRight() && compared.length() > width) {
      type = type.cancelNullsOnRight();
    }
    ImmutableBitSet all =
        type == JoinRelType.INNER ? compared.union(compared(join.getCondition())) : compared;
    RelNode left = of(join.getLeft(), all.get(0, width));
    RelNode right =
        of(join.getRight(), all.get(width, Math.max(width, all.length())).shift(-width));
    return type == join.getJoinType()
            && left.equals(join.getLeft())
            && right.equals(join.getRight())
        ? join
        : join.copy(
            join.getTraitSet(), join.getCondition(), left, right, type, join.isSemiJoinDone());
  }

  private static RelNode of(LogicalCorrelate lateral, ImmutableBitSet compared) {
    int width = lateral.getLeft().getRowType().getFieldCount();
    JoinRelType type = compared.length() > width ? JoinRelType.INNER : lateral.getJoinType();
    RelNode left = of(lateral.getLeft());
    RelNode right = of(lateral.getRight());
    return type == lateral.getJoinType()
            && left.equals(lateral.getLeft())
            && right.equals(lateral.getRight())
        ? lateral
        : lateral.copy(
            lateral.getTraitSet(),
            left,
            right,
            lateral.getCorrelationId(),
            lateral.getRequiredColumns(),
            type);
  }

  /** The columns that must not be NULL for the strict calls among some conjuncts to hold. */
  private static ImmutableBitSet compared(RexNode condition) {
    ImmutableBitSet columns = ImmutableBitSet.of();
    for (RexNode conjunct : RelOptUtil.conjunctions(condition)) {
      if (conjunct instanceof RexCall call) {
        for (RexNode operand : strictOperands(call)) {
          columns =
              unlabelled(operand) instanceof RexInputRef input
                  ? columns.set(input.getIndex())
                  : columns;
        }
      }
    }
    return columns;
  }

  /** The operands that must not be NULL for a call to be true. ALL of no elements takes a NULL. */
  private static List<RexNode> strictOperands(RexCall call) {
    boolean isStrict =
        switch (call.getOperator()) {
          case PgOperator operator -> operator.function().isStrict();
          case PgForm special when special.form() instanceof PgForm.In(var equality) ->
              equality.isStrict();
          case PgForm special
              when special.form() instanceof PgForm.Quantified(var operator, var isAll) ->
              operator.isStrict() && !isAll;
          default -> false;
        };
    // The listed values of IN are constants, so none of them is a column.
    return isStrict ? call.getOperands() : List.of();
  }

  private static RexNode unlabelled(RexNode value) {
    return value instanceof RexCall call
            && call.getOperator() instanceof PgForm special
            && special.form() instanceof PgForm.Relabel
        ? call.getOperands().getFirst()
        : value;
  }
}
