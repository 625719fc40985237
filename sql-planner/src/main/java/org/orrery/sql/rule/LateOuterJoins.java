package org.orrery.sql.rule;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.sql.algebra.PlanShuttle;

/**
 * Moves an inner join below the LEFT JOINs whose right sides it does not read. A LEFT JOIN never
 * drops a row, so it is best made last. The inner joins then also form one chain, which is ordered.
 */
final class LateOuterJoins extends PlanShuttle {
  /** Joins in another order, with the place that each former column has in them. */
  private record Moved(RelNode node, int[] places) {
    static Moved not(RelNode node) {
      var places = new int[width(node)];
      Arrays.setAll(places, i -> i);
      return new Moved(node, places);
    }
  }

  @Override
  public RelNode visit(RelNode node) {
    if (!(node instanceof LogicalJoin join && join.getLeft() instanceof LogicalJoin)) {
      return visitChildren(node);
    }
    Moved moved = moved(node);
    if (Arrays.equals(moved.places, Moved.not(node).places)) {
      return moved.node;
    }
    RexBuilder rex = node.getCluster().getRexBuilder();
    List<RexInputRef> columns =
        Arrays.stream(moved.places).mapToObj(i -> rex.makeInputRef(moved.node, i)).toList();
    return LogicalProject.create(
        moved.node, List.of(), columns, node.getRowType().getFieldNames(), Set.of());
  }

  private Moved moved(RelNode node) {
    if (!(node instanceof LogicalJoin join)
        || !join.getVariablesSet().isEmpty()
        || (join.getJoinType() != JoinRelType.INNER && join.getJoinType() != JoinRelType.LEFT)) {
      return Moved.not(super.visit(node));
    }
    Moved left = moved(join.getLeft());
    RelNode right = visit(join.getRight());
    IntUnaryOperator places = i -> i < left.places.length ? left.places[i] : i;
    RexNode condition = CorrelatedRows.moved(join.getCondition(), places);
    boolean isSame = left.node.equals(join.getLeft()) && right.equals(join.getRight());
    LogicalJoin joined = isSame ? join : joined(left.node, right, condition, join.getJoinType());
    Moved sunk = join.getJoinType() == JoinRelType.INNER ? sunk(joined) : Moved.not(joined);
    return new Moved(
        sunk.node,
        IntStream.range(0, width(join)).map(i -> sunk.places[places.applyAsInt(i)]).toArray());
  }

  private static Moved sunk(LogicalJoin inner) {
    if (!(inner.getLeft() instanceof LogicalJoin outer)
        || outer.getJoinType() != JoinRelType.LEFT
        || !outer.getVariablesSet().isEmpty()) {
      return Moved.not(inner);
    }
    int kept = width(outer.getLeft());
    int padded = width(outer.getRight());
    int added = width(inner.getRight());
    ImmutableBitSet read = RelOptUtil.InputFinder.bits(inner.getCondition());
    if (read.get(0, kept).isEmpty()
        || !read.get(kept, kept + padded).isEmpty()
        || !OuterValues.isRepeatable(inner)) {
      return Moved.not(inner);
    }
    IntUnaryOperator unpadded = i -> i < kept ? i : i - padded;
    RexNode condition = CorrelatedRows.moved(inner.getCondition(), unpadded);
    Moved below = sunk(joined(outer.getLeft(), inner.getRight(), condition, JoinRelType.INNER));
    IntUnaryOperator places =
        i -> i >= kept && i < kept + padded ? i + added : below.places[unpadded.applyAsInt(i)];
    return new Moved(
        joined(
            below.node,
            outer.getRight(),
            CorrelatedRows.moved(outer.getCondition(), places),
            JoinRelType.LEFT),
        IntStream.range(0, width(inner)).map(places).toArray());
  }

  private static LogicalJoin joined(RelNode left, RelNode right, RexNode when, JoinRelType type) {
    return LogicalJoin.create(left, right, List.of(), when, Set.of(), type);
  }

  private static int width(RelNode node) {
    return node.getRowType().getFieldCount();
  }
}
