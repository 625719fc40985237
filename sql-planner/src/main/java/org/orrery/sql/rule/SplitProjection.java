package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.PgRelType;

/**
 * A projection in two steps, so that a node which drops rows can come between them.
 *
 * @param early has the columns that the node reads in their places, and behind all places the
 *     columns of the projection's input
 * @param late the projection's columns, over those of {@code early}
 */
record SplitProjection(LogicalProject early, List<RexNode> late) {

  /** The steps of a projection; null if it computes nothing of its rows but what is read. */
  static @Nullable SplitProjection of(LogicalProject project, ImmutableBitSet read) {
    RexBuilder rex = project.getCluster().getRexBuilder();
    List<RexNode> columns = project.getProjects();
    var early = new ArrayList<RexNode>();
    var late = new ArrayList<RexNode>();
    for (int i = 0; i < columns.size(); i++) {
      RexNode column = columns.get(i);
      boolean isLate = !read.get(i) && isComputed(column);
      early.add(isLate ? Folding.constant(rex, PgRelType.typeOf(column.getType()), null) : column);
      late.add(
          isLate ? RexUtil.shift(column, columns.size()) : new RexInputRef(i, column.getType()));
    }
    if (late.stream().noneMatch(RexCall.class::isInstance)) {
      return null;
    }
    early.addAll(rex.identityProjects(project.getInput().getRowType()));
    return new SplitProjection(over(project.getInput(), early), late);
  }

  private static boolean isComputed(RexNode column) {
    return column instanceof RexCall
        && (RexUtil.containsInputRef(column) || !RexUtil.isDeterministic(column));
  }

  /** Both steps, one right above the other. */
  LogicalProject whole() {
    return over(early, late);
  }

  /** A projection whose columns nobody names. */
  static LogicalProject over(RelNode rows, List<RexNode> columns) {
    List<String> names = IntStream.range(0, columns.size()).mapToObj(i -> "$" + i).toList();
    return LogicalProject.create(rows, List.of(), columns, names, Set.of());
  }
}
