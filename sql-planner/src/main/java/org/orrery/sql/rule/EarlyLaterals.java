package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.sql.algebra.PlanShuttle;

/**
 * Moves a LATERAL below a cross join of which it reads one side only. In {@code FROM a, b,
 * unnest(b.keys) k WHERE a.id = k} the condition can then join the two sides.
 */
final class EarlyLaterals extends PlanShuttle {

  @Override
  public RelNode visit(RelNode node) {
    RelNode visited = super.visit(node);
    return visited instanceof LogicalCorrelate lateral ? moved(lateral) : visited;
  }

  private static RelNode moved(LogicalCorrelate lateral) {
    if (!(lateral.getLeft() instanceof LogicalJoin cross)
        || cross.getJoinType() != JoinRelType.INNER
        || !cross.getCondition().isAlwaysTrue()
        || !OuterValues.isRepeatable(lateral.getRight())) {
      return lateral;
    }
    int correlation = lateral.getCorrelationId().getId();
    int width = cross.getLeft().getRowType().getFieldCount();
    ImmutableBitSet read = OuterValues.columnsReadBy(lateral.getRight(), correlation);
    if (!read.isEmpty() && read.nth(0) >= width) {
      RelNode shifted = OuterValues.shifted(lateral.getRight(), correlation, -width);
      return joined(cross.getLeft(), over(cross.getRight(), shifted, lateral), cross);
    }
    if (read.length() > width) {
      return lateral;
    }
    RelNode joined =
        joined(over(cross.getLeft(), lateral.getRight(), lateral), cross.getRight(), cross);
    int added = lateral.getRight().getRowType().getFieldCount();
    List<RexNode> columns =
        new ArrayList<>(lateral.getCluster().getRexBuilder().identityProjects(joined.getRowType()));
    Collections.rotate(columns.subList(width, columns.size()), -added);
    return LogicalProject.create(
        joined, List.of(), columns, lateral.getRowType().getFieldNames(), Set.of());
  }

  private static RelNode over(RelNode left, RelNode right, LogicalCorrelate lateral) {
    return moved(
        LogicalCorrelate.create(
            left,
            right,
            List.of(),
            lateral.getCorrelationId(),
            ImmutableBitSet.of(),
            lateral.getJoinType()));
  }

  private static RelNode joined(RelNode left, RelNode right, LogicalJoin cross) {
    return LogicalJoin.create(
        left, right, List.of(), cross.getCondition(), Set.of(), JoinRelType.INNER);
  }
}
