package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Reevaluation;

/**
 * Moves a projection above a join when one of its columns {@link Failures#needsGuard} or has a
 * subquery, and the join does not read that column. A view's cast is then computed only for the
 * rows that find a partner. If the join reads one of its subqueries, its other columns move. A
 * view's joins likewise come next to the inner join that reads the view, so that all are ordered as
 * one chain. Below a page of sorted rows, calls of users' functions move too, so that {@link
 * LateOutputs} finds them.
 */
final class LateProjections extends PlanShuttle {

  /** The joins below a page of sorted rows, with their columns that are read before its LIMIT. */
  private final IdentityHashMap<RelNode, ImmutableBitSet> belowPage = new IdentityHashMap<>();

  /** The plan with such projections moved; the same object when there are none. */
  static RelNode lifted(RelNode plan) {
    return plan.accept(new LateProjections());
  }

  @Override
  public RelNode visit(RelNode node) {
    if (node instanceof LimitRel limit && LateOutputs.isSortedPage(limit)) {
      notePage((LogicalSort) limit.getInput());
    }
    RelNode visited = super.visit(node);
    if (!(visited instanceof LogicalJoin join) || !join.getVariablesSet().isEmpty()) {
      return visited;
    }
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    ImmutableBitSet read = RelOptUtil.InputFinder.bits(join.getCondition());
    ImmutableBitSet early = belowPage.get(node);
    // On the side that may have no row, a column must become NULL after it is computed.
    LogicalProject left =
        join.getJoinType().generatesNullsOnLeft()
            ? null
            : late(join, join.getLeft(), read, early, 0);
    LogicalProject right =
        join.getJoinType().generatesNullsOnRight()
            ? null
            : late(join, join.getRight(), read, early, leftWidth);
    if ((left == null && right == null) || !Reevaluation.isRepeatable(join.getCondition())) {
      return visited;
    }
    RexBuilder rex = join.getCluster().getRexBuilder();
    RelNode leftRows = left == null ? join.getLeft() : left.getInput();
    RelNode rightRows = right == null ? join.getRight() : right.getInput();
    var columns =
        new ArrayList<RexNode>(
            left == null ? rex.identityProjects(leftRows.getRowType()) : left.getProjects());
    for (RexNode column :
        right == null ? rex.identityProjects(rightRows.getRowType()) : right.getProjects()) {
      columns.add(RexUtil.shift(column, leftRows.getRowType().getFieldCount()));
    }
    RexNode condition =
        join.getCondition()
            .accept(
                new RexShuttle() {
                  @Override
                  public RexNode visitInputRef(RexInputRef reference) {
                    return columns.get(reference.getIndex());
                  }
                });
    RelNode joined =
        LogicalJoin.create(leftRows, rightRows, List.of(), condition, Set.of(), join.getJoinType());
    return LogicalProject.create(
        joined, List.of(), columns, join.getRowType().getFieldNames(), Set.of());
  }

  private void notePage(LogicalSort sort) {
    List<Integer> keys = sort.getCollation().getKeys();
    if (!(sort.getInput() instanceof LogicalProject project)) {
      noteJoins(sort.getInput(), ImmutableBitSet.of(keys));
    } else if (Each.all(project.getProjects(), RexUtil::isDeterministic)) {
      List<RexNode> values = Each.mapped(keys, project.getProjects()::get);
      noteJoins(project.getInput(), RelOptUtil.InputFinder.bits(values, null));
    }
  }

  /** A call that stopped on its way to the LIMIT would be made for each of its row's partners. */
  private void noteJoins(RelNode rows, ImmutableBitSet readAbove) {
    if (!(rows instanceof LogicalJoin join) || !Reevaluation.isRepeatable(join.getCondition())) {
      return;
    }
    ImmutableBitSet read = readAbove.union(RelOptUtil.InputFinder.bits(join.getCondition()));
    belowPage.put(join, read);
    int width = join.getLeft().getRowType().getFieldCount();
    if (!join.getJoinType().generatesNullsOnLeft()) {
      noteJoins(join.getLeft(), read.get(0, width));
    }
    if (!join.getJoinType().generatesNullsOnRight()) {
      noteJoins(join.getRight(), read.except(ImmutableBitSet.range(width)).shift(-width));
    }
  }

  /**
   * An input as a projection that is to be moved; its columns begin at {@code first}.
   *
   * @param early the columns that are read before the LIMIT of a page; null below no page
   */
  private static @Nullable LogicalProject late(
      LogicalJoin join,
      RelNode input,
      ImmutableBitSet read,
      @Nullable ImmutableBitSet early,
      int first) {
    if (!(input instanceof LogicalProject project)) {
      return null;
    }
    if (!Reevaluation.isRepeatable(project)) {
      // A row with several partners runs its subqueries for each.
      if (!LateSubqueries.isMovable(project) || Reevaluation.hasVolatileCall(project)) {
        return null;
      }
      ImmutableBitSet own = read.except(ImmutableBitSet.range(first)).shift(-first);
      if (!LateSubqueries.columns(project).intersects(own)) {
        return project;
      }
      SplitProjection split = SplitProjection.of(project, own);
      return split == null ? null : split.whole();
    }
    List<RexNode> columns = project.getProjects();
    if (early != null && hasUnreadCalls(columns, early, first)) {
      return project;
    }
    List<Integer> risky =
        IntStream.range(0, columns.size())
            .filter(i -> Failures.needsGuard(columns.get(i)))
            .boxed()
            .toList();
    // In another order of the joins, a key would meet rows that the view's joins leave out.
    boolean isMoved =
        risky.isEmpty()
            ? join.getJoinType() == JoinRelType.INNER
                && project.getInput() instanceof LogicalJoin
                && IntStream.range(0, columns.size())
                    .noneMatch(i -> read.get(first + i) && !Failures.isSafe(columns.get(i)))
            : risky.stream().anyMatch(i -> !read.get(first + i));
    return isMoved ? project : null;
  }

  /** Whether some columns call users' functions, and only plain columns are read. */
  private static boolean hasUnreadCalls(List<RexNode> columns, ImmutableBitSet read, int first) {
    return columns.stream().anyMatch(Failures::callsRoutine)
        && IntStream.range(0, columns.size())
            .noneMatch(i -> read.get(first + i) && !(columns.get(i) instanceof RexInputRef));
  }
}
