package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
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
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.exec.plan.Expr;

/**
 * Makes an outer join an inner one when a filter or a join above it cannot hold while a column is
 * NULL that the outer join pads, and so drops all padded rows. The tables can then be joined in any
 * order.
 */
final class StrictJoins {
  private StrictJoins() {}

  /** The plan with such joins changed; the same object when there are none. */
  static RelNode of(RelNode plan) {
    return Rels.has(plan, node -> isOuter(node) || node instanceof LogicalCorrelate)
        ? of(plan, ImmutableBitSet.of())
        : plan;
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
      if (Rels.has(filter, StrictJoins::isOuter)) {
        for (RexNode conjunct : RelOptUtil.conjunctions(filter.getCondition())) {
          below = below.union(sought(conjunct));
        }
      }
    } else if (node instanceof LogicalProject project && Reevaluation.isRepeatable(project)) {
      for (int column : compared) {
        below = below.union(nulling(project.getProjects().get(column)));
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
    // A volatile call on the right side is made for the padded rows too.
    RelNode left =
        OuterValues.isRepeatable(lateral.getRight())
            ? of(lateral.getLeft(), compared.get(0, width))
            : of(lateral.getLeft());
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

  private static boolean isOuter(RelNode node) {
    return node instanceof LogicalJoin join && join.getJoinType().isOuterJoin();
  }

  /** The columns that must not be NULL for IN or EXISTS to find a row; none for other conjuncts. */
  private static ImmutableBitSet sought(RexNode conjunct) {
    ImmutableBitSet columns = ImmutableBitSet.of();
    if (!(conjunct instanceof RexCall call
            && call.getOperator() instanceof PgForm form
            && form.form() instanceof PgForm.Subquery subquery)
        || !OuterValues.isRepeatable(subquery.plan())) {
      return columns;
    }
    if (subquery.kind() == Expr.Subquery.Kind.ANY
        && subquery.operators().size() == 1
        && subquery.operators().getFirst().isStrict()) {
      return nulling(call.getOperands().getFirst());
    }
    CorrelatedRows rows =
        subquery.kind() == Expr.Subquery.Kind.EXISTS
            ? CorrelatedRows.of(SubqueryJoin.read(subquery), subquery.correlation())
            : null;
    for (RexNode condition : rows == null ? List.<RexNode>of() : rows.conditions()) {
      if (condition instanceof RexCall comparison && isStrict(comparison)) {
        for (RexNode side : comparison.getOperands()) {
          int captured = OuterValues.captured(side, subquery.correlation());
          columns =
              captured < 0 ? columns : columns.union(nulling(call.getOperands().get(captured)));
        }
      }
    }
    return columns;
  }

  /** The columns that must not be NULL for a condition to be true. */
  static ImmutableBitSet compared(RexNode condition) {
    if (!(condition instanceof RexCall call)) {
      return nulling(condition);
    }
    Stream<RexNode> operands = call.getOperands().stream();
    return switch (call.getKind()) {
      case AND -> ImmutableBitSet.union(operands.map(StrictJoins::compared).toList());
      case OR -> common(operands.map(StrictJoins::compared));
      case IS_TRUE -> compared(call.getOperands().getFirst());
      case IS_NOT_NULL, IS_FALSE -> nulling(call.getOperands().getFirst());
      // ANY of no elements is false for a NULL, and ALL of none is true.
      default ->
          call.getOperator() instanceof PgForm special
                  && special.form() instanceof PgForm.Quantified(var operator, var isAll)
                  && operator.isStrict()
                  && !isAll
              ? ImmutableBitSet.union(operands.map(StrictJoins::nulling).toList())
              : nulling(call);
    };
  }

  /** The columns of which one NULL makes a value NULL. */
  private static ImmutableBitSet nulling(RexNode value) {
    if (!(value instanceof RexCall call)) {
      return value instanceof RexInputRef input
          ? ImmutableBitSet.of(input.getIndex())
          : ImmutableBitSet.of();
    }
    Stream<ImmutableBitSet> ofOperands = call.getOperands().stream().map(StrictJoins::nulling);
    return switch (call.getKind()) {
      case AND, OR -> common(ofOperands);
      default -> isStrict(call) ? ImmutableBitSet.union(ofOperands.toList()) : ImmutableBitSet.of();
    };
  }

  private static ImmutableBitSet common(Stream<ImmutableBitSet> columns) {
    return columns.reduce(ImmutableBitSet::intersect).orElse(ImmutableBitSet.of());
  }

  /** Whether a call is NULL when an operand is. The listed values of IN read no column. */
  private static boolean isStrict(RexCall call) {
    return switch (call.getOperator()) {
      case PgOperator operator -> operator.function().isStrict();
      case PgForm special ->
          switch (special.form()) {
            case PgForm.In(var equality) -> equality.isStrict();
            case PgForm.Relabel _, PgForm.TextCast _ -> true;
            default -> false;
          };
      default -> call.getKind() == SqlKind.NOT;
    };
  }
}
