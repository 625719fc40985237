package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.FunctionScanRel;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Reevaluation;

/**
 * Moves a LATERAL below a cross join of which it reads one side only. In {@code FROM a, b,
 * unnest(b.keys) k WHERE a.id = k} the condition can then join the two sides. Likewise in {@code
 * FROM a, unnest(a.keys) k LEFT JOIN b ON b.id = k} only the function runs for each row.
 */
final class EarlyLaterals extends PlanShuttle {

  @Override
  public RelNode visit(RelNode node) {
    RelNode visited = super.visit(node);
    return visited instanceof LogicalCorrelate lateral ? belowJoins(lateral) : visited;
  }

  /** Takes the tables that are joined to a function's rows out of a LATERAL. */
  private static RelNode belowJoins(LogicalCorrelate lateral) {
    int correlation = lateral.getCorrelationId().getId();
    if (lateral.getJoinType() != JoinRelType.INNER
        || !(lateral.getRight() instanceof LogicalJoin join)
        || (join.getJoinType() != JoinRelType.INNER && join.getJoinType() != JoinRelType.LEFT)
        || !beginsWithFunction(join)
        || !Reevaluation.isRepeatable(join.getCondition())
        || OuterValues.isReadBy(join.getRight(), correlation)
        || !OuterValues.isRepeatable(join.getRight())
        || hasFallibleColumn(join.getRight())) {
      return moved(lateral);
    }
    RelDataType outer = lateral.getLeft().getRowType();
    RexNode condition =
        OuterValues.replaced(
            RexUtil.shift(join.getCondition(), outer.getFieldCount()),
            correlation,
            List.copyOf(lateral.getCluster().getRexBuilder().identityProjects(outer)));
    return LogicalJoin.create(
        belowJoins(with(lateral.getLeft(), join.getLeft(), lateral)),
        join.getRight(),
        List.of(),
        Objects.requireNonNull(condition),
        Set.of(),
        join.getJoinType());
  }

  /** One join for all outer rows would compute it also for the rows that nothing looks up. */
  private static boolean hasFallibleColumn(RelNode rows) {
    return switch (rows) {
      case LogicalProject project when !project.getProjects().stream().allMatch(Failures::isSafe) ->
          true;
      case LogicalJoin _, LogicalProject _, LogicalFilter _ ->
          rows.getInputs().stream().anyMatch(EarlyLaterals::hasFallibleColumn);
      default -> false;
    };
  }

  private static boolean beginsWithFunction(RelNode rows) {
    return switch (rows) {
      case LogicalJoin _, LogicalProject _, LogicalFilter _ -> beginsWithFunction(rows.getInput(0));
      default -> rows instanceof FunctionScanRel;
    };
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
      RelNode shifted =
          OuterValues.moved(lateral.getRight(), correlation, column -> column - width);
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
    return moved(with(left, right, lateral));
  }

  /** A LATERAL with other inputs. */
  static LogicalCorrelate with(RelNode left, RelNode right, LogicalCorrelate lateral) {
    return LogicalCorrelate.create(
        left,
        right,
        List.of(),
        lateral.getCorrelationId(),
        ImmutableBitSet.of(),
        lateral.getJoinType());
  }

  private static RelNode joined(RelNode left, RelNode right, LogicalJoin cross) {
    return LogicalJoin.create(
        left, right, List.of(), cross.getCondition(), Set.of(), JoinRelType.INNER);
  }
}
