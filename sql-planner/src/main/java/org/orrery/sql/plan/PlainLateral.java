package org.orrery.sql.plan;

import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.rule.CorrelatedRows;
import org.orrery.sql.rule.OuterValues;

/**
 * A LATERAL that only reads tables and compares their rows with the left row, so that it can be a
 * join. The keys of its few rows then find the left rows.
 *
 * @param rows the rows for all left rows at once
 * @param conditions over the left columns, then the columns of {@code rows}
 * @param outputs the LATERAL's columns, over the same. They are computed for partners only
 */
record PlainLateral(RelNode rows, List<RexNode> conditions, List<RexNode> outputs) {
  /** Takes a LATERAL apart; null when it is not plain, or might fail for rows without a partner. */
  static @Nullable PlainLateral of(LogicalCorrelate lateral) {
    RelNode right = lateral.getRight();
    RelNode read = right instanceof LogicalProject project ? project.getInput() : right;
    int correlation = lateral.getCorrelationId().getId();
    CorrelatedRows inner =
        lateral.getJoinType() == JoinRelType.INNER && isPlain(read)
            ? CorrelatedRows.of(read, correlation)
            : null;
    RexBuilder rex = lateral.getCluster().getRexBuilder();
    List<? extends RexNode> outputs =
        right instanceof LogicalProject project
            ? project.getProjects()
            : rex.identityProjects(right.getRowType());
    if (inner == null || !outputs.stream().allMatch(Reevaluation::isRepeatable)) {
      return null;
    }
    List<RexNode> left = List.copyOf(rex.identityProjects(lateral.getLeft().getRowType()));
    UnaryOperator<RexNode> overPair =
        each ->
            Objects.requireNonNull(
                OuterValues.replaced(RexUtil.shift(each, left.size()), correlation, left));
    return new PlainLateral(
        inner.rows(),
        inner.conditions().stream().map(overPair).toList(),
        outputs.stream().map(overPair).toList());
  }

  private static boolean isPlain(RelNode node) {
    List<RexNode> expressions =
        switch (node) {
          case BarrierRel _, ScanRel _ -> List.of();
          case LogicalFilter filter -> RelOptUtil.conjunctions(filter.getCondition());
          case LogicalJoin join -> RelOptUtil.conjunctions(join.getCondition());
          case LogicalProject project -> project.getProjects();
          default -> null;
        };
    return expressions != null
        && expressions.stream().allMatch(PlainLateral::isHarmless)
        && node.getInputs().stream().allMatch(PlainLateral::isPlain);
  }

  private static boolean isHarmless(RexNode expression) {
    return Reevaluation.isRepeatable(expression) && Failures.isSafe(expression);
  }
}
