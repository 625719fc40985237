package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Reevaluation;

/**
 * Takes what every branch of an OR says of one input of a join to this input: of {@code (a.x = 1
 * AND b.y = 2) OR (a.x = 3 AND b.y = 4)} follows {@code a.x = 1 OR a.x = 3}. The OR itself stays
 * where it is.
 */
final class BranchConditions {

  private BranchConditions() {}

  /** The plan with all such conditions; the same object when there are none. */
  static RelNode spread(RelNode plan) {
    return plan.accept(
        new PlanShuttle() {
          @Override
          public RelNode visit(RelNode node) {
            return node instanceof LogicalJoin join ? join(join, List.of()) : visitChildren(node);
          }
        });
  }

  /** A join below further conditions over its columns, which go as far down as joins do. */
  private static RelNode join(LogicalJoin join, List<RexNode> further) {
    int width = join.getLeft().getRowType().getFieldCount();
    ImmutableBitSet ofLeft = ImmutableBitSet.range(width);
    ImmutableBitSet ofRight = ImmutableBitSet.range(width, join.getRowType().getFieldCount());
    JoinRelType type = join.getJoinType();
    RexBuilder rex = join.getCluster().getRexBuilder();
    // Rows that the condition leaves out are kept with NULLs, or left out.
    boolean isLeftNarrowed =
        type != JoinRelType.LEFT && type != JoinRelType.FULL && type != JoinRelType.ANTI;
    boolean isRightNarrowed = type != JoinRelType.RIGHT && type != JoinRelType.FULL;
    List<RexNode> left = new ArrayList<>();
    List<RexNode> right = new ArrayList<>();
    List<RexNode> above = new ArrayList<>();
    for (RexNode condition : RelOptUtil.conjunctions(join.getCondition())) {
      if (isLeftNarrowed) {
        addFollowing(condition, ofLeft, left, rex);
      }
      if (isRightNarrowed) {
        addFollowing(condition, ofRight, right, rex);
      }
    }
    for (RexNode condition : further) {
      ImmutableBitSet read = RelOptUtil.InputFinder.bits(condition);
      if (type == JoinRelType.INNER && ofLeft.contains(read)) {
        left.add(condition);
      } else if (type == JoinRelType.INNER && ofRight.contains(read)) {
        right.add(condition);
      } else {
        above.add(condition);
        if (type == JoinRelType.INNER) {
          addFollowing(condition, ofLeft, left, rex);
          addFollowing(condition, ofRight, right, rex);
        }
      }
    }
    right.replaceAll(condition -> RexUtil.shift(condition, -width));
    RelNode newLeft = filtered(join.getLeft(), left);
    RelNode newRight = filtered(join.getRight(), right);
    boolean isSame = newLeft.equals(join.getLeft()) && newRight.equals(join.getRight());
    RelNode joined = isSame ? join : join.copy(join.getTraitSet(), List.of(newLeft, newRight));
    return KnownValues.filtered(joined, above);
  }

  private static RelNode filtered(RelNode input, List<RexNode> conditions) {
    return input instanceof LogicalJoin join
        ? join(join, conditions)
        : KnownValues.filtered(spread(input), conditions);
  }

  /** Adds what follows from an OR for certain columns: nothing when a branch has no such part. */
  private static void addFollowing(
      RexNode condition, ImmutableBitSet columns, List<RexNode> target, RexBuilder rex) {
    List<RexNode> branches = RelOptUtil.disjunctions(condition);
    if (branches.size() < 2) {
      return;
    }
    List<RexNode> parts = new ArrayList<>();
    for (RexNode branch : branches) {
      List<RexNode> ofBranch = new ArrayList<>(RelOptUtil.conjunctions(branch));
      ofBranch.removeIf(part -> !isOf(part, columns));
      if (ofBranch.isEmpty()) {
        return;
      }
      parts.add(RexUtil.composeConjunction(rex, ofBranch));
    }
    target.add(RexUtil.composeDisjunction(rex, parts));
  }

  private static boolean isOf(RexNode part, ImmutableBitSet columns) {
    ImmutableBitSet read = RelOptUtil.InputFinder.bits(part);
    return !read.isEmpty() && columns.contains(read) && Reevaluation.isRepeatable(part);
  }
}
