package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.orrery.data.type.Oids;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PlanShuttle;

/**
 * Takes conditions that stand in every branch of an OR out of it: {@code (a AND b) OR (a AND c)} is
 * {@code a AND (b OR c)}. Joins and scans find keys and ranges only outside of an OR, and not
 * inside {@code (…) = true}.
 */
final class CommonConditions extends PlanShuttle {

  private static final Set<SqlKind> LOGIC = Set.of(SqlKind.AND, SqlKind.OR);

  private final ListedValues lists;

  private CommonConditions(ListedValues lists) {
    this.lists = lists;
  }

  /** The plan with such conditions outside; the same object when there are none. */
  static RelNode taken(RelNode plan, PlanContext context) {
    return plan.accept(new CommonConditions(new ListedValues(plan.getCluster(), context)));
  }

  @Override
  public RelNode visit(RelNode node) {
    RelNode visited = super.visit(node);
    RexBuilder rex = node.getCluster().getRexBuilder();
    return switch (visited) {
      case LogicalFilter filter -> {
        RexNode condition = taken(filter.getCondition().accept(lists), rex);
        yield condition.equals(filter.getCondition())
            ? filter
            : filter.copy(filter.getTraitSet(), filter.getInput(), condition);
      }
      case LogicalJoin join -> {
        RexNode condition = taken(join.getCondition().accept(lists), rex);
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
      default -> visited;
    };
  }

  private static RexNode taken(RexNode condition, RexBuilder rex) {
    List<RexNode> conjuncts = RelOptUtil.conjunctions(condition);
    var result = new ArrayList<RexNode>();
    for (RexNode conjunct : conjuncts) {
      RexNode bare = bare(conjunct);
      if (bare.equals(conjunct)) {
        addParts(conjunct, result, rex);
      } else {
        result.addAll(RelOptUtil.conjunctions(taken(bare, rex)));
      }
    }
    return result.equals(conjuncts) ? condition : RexUtil.composeConjunction(rex, result);
  }

  /** A conjunct without the {@code = true} that query builders put around a comparison. */
  private static RexNode bare(RexNode conjunct) {
    if (conjunct instanceof RexCall call
        && call.getKind() == SqlKind.EQUALS
        && call.getOperator() instanceof PgOperator equality
        && Oids.isBuiltIn(equality.function().oid())) {
      for (List<RexNode> sides : List.of(call.getOperands(), call.getOperands().reversed())) {
        RexNode tested = sides.getFirst();
        if (sides.getLast().isAlwaysTrue()
            && (tested.isA(SqlKind.BINARY_COMPARISON) || tested.isA(LOGIC))) {
          return tested;
        }
      }
    }
    return conjunct;
  }

  /** Adds a condition, or what is common to its branches and then the rest of it. */
  private static void addParts(RexNode condition, List<RexNode> result, RexBuilder rex) {
    List<RexNode> branches =
        condition.getKind() == SqlKind.OR ? RelOptUtil.disjunctions(condition) : List.of();
    Set<RexNode> common = new LinkedHashSet<>();
    for (int i = 0; i < branches.size(); i++) {
      List<RexNode> ofBranch = RelOptUtil.conjunctions(branches.get(i));
      if (i == 0) {
        common.addAll(ofBranch);
        common.removeIf(each -> !RexUtil.isDeterministic(each));
      } else {
        common.retainAll(Set.copyOf(ofBranch));
      }
      if (common.isEmpty()) {
        break;
      }
    }
    if (common.isEmpty()) {
      result.add(condition);
      return;
    }
    result.addAll(common);
    var rests = new ArrayList<RexNode>();
    for (RexNode branch : branches) {
      List<RexNode> rest = new ArrayList<>(RelOptUtil.conjunctions(branch));
      rest.removeAll(common);
      if (rest.isEmpty()) {
        return;
      }
      rests.add(RexUtil.composeConjunction(rex, rest));
    }
    result.add(RexUtil.composeDisjunction(rex, rests));
  }
}
