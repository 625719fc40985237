package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.HashKeys;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.SubqueryFinder;

/**
 * Makes a third input of an IN or EXISTS that alone ties the two sides of a join together, as in
 * {@code FROM a, b WHERE (a.id, b.id) IN (SELECT …)}. Both sides then meet the subquery's distinct
 * rows instead of each other.
 */
final class LinkedJoins extends PlanShuttle {
  private final PlanContext context;

  LinkedJoins(PlanContext context) {
    this.context = context;
  }

  /** An equality that partners meet, with the operand at {@code inner} over the subquery's rows. */
  private record Key(RexCall call, int inner) {
    RexNode ofOuter() {
      return call.getOperands().get(1 - inner);
    }
  }

  @Override
  public RelNode visit(RelNode node) {
    RelNode visited = super.visit(node);
    if (!(visited instanceof LogicalJoin join)
        || join.getJoinType() != JoinRelType.INNER
        || !SubqueryFinder.hasSubquery(join.getCondition())
        || Reevaluation.hasVolatileCall(join)) {
      return visited;
    }
    List<RexNode> conjuncts = RelOptUtil.conjunctions(join.getCondition());
    if (conjuncts.stream().anyMatch(each -> each.getKind() == SqlKind.EQUALS)) {
      return visited;
    }
    int width = join.getRowType().getFieldCount();
    for (RexNode conjunct : conjuncts) {
      SubqueryJoin link = SubqueryJoin.of(conjunct, width, context);
      List<Key> keys = link == null || link.isNegated() ? List.of() : keys(link, width);
      if (link != null && tie(keys, join)) {
        var others = new ArrayList<>(conjuncts);
        others.remove(conjunct);
        return linked(join, others, link.rows(), keys);
      }
    }
    return visited;
  }

  /** The conditions as keys; none when one is no key. */
  private static List<Key> keys(SubqueryJoin link, int width) {
    var keys = new ArrayList<Key>();
    for (RexNode condition : link.conditions()) {
      if (!(condition instanceof RexCall call)
          || call.getKind() != SqlKind.EQUALS
          || !(call.getOperator() instanceof PgOperator)
          || !Reevaluation.isRepeatable(call)) {
        return List.of();
      }
      List<RexNode> sides = call.getOperands();
      var key = new Key(call, isWithin(sides.getFirst(), 0, width) ? 1 : 0);
      // The join's other conditions no longer come before the key.
      if (!isWithin(key.ofOuter(), 0, width)
          || !Failures.isSafe(key.ofOuter())
          || !isWithin(sides.get(key.inner), width, Integer.MAX_VALUE)
          || !HashKeys.isSame(
              PgRelType.typeOf(sides.getFirst().getType()),
              PgRelType.typeOf(sides.getLast().getType()))) {
        return List.of();
      }
      keys.add(key);
    }
    return keys;
  }

  private static boolean isWithin(RexNode expression, int from, int to) {
    ImmutableBitSet read = RelOptUtil.InputFinder.bits(expression);
    return !read.isEmpty() && read.nth(0) >= from && read.length() <= to;
  }

  /** Whether each side of a join has a key. */
  private static boolean tie(List<Key> keys, LogicalJoin join) {
    int left = join.getLeft().getRowType().getFieldCount();
    return keys.stream().anyMatch(key -> isWithin(key.ofOuter(), 0, left))
        && keys.stream().anyMatch(key -> isWithin(key.ofOuter(), left, Integer.MAX_VALUE));
  }

  private RelNode linked(LogicalJoin join, List<RexNode> others, RelNode rows, List<Key> keys) {
    RexBuilder rex = context.rexBuilder();
    int width = join.getRowType().getFieldCount();
    var columns = new ArrayList<RexNode>();
    var equalities = new ArrayList<RexNode>();
    for (Key key : keys) {
      var sides = new ArrayList<>(key.call.getOperands());
      RexNode column = sides.get(key.inner);
      sides.set(key.inner, new RexInputRef(width + columns.size(), column.getType()));
      columns.add(RexUtil.shift(column, -width));
      equalities.add(key.call.clone(key.call.getType(), sides));
    }
    RelNode distinct =
        LogicalAggregate.create(
            LogicalProject.create(rows, List.of(), columns, (List<String>) null, Set.of()),
            List.of(),
            ImmutableBitSet.range(columns.size()),
            null,
            List.of());
    RelNode all = joined(joined(join.getLeft(), join.getRight(), others), distinct, equalities);
    return LogicalProject.create(
        all,
        List.of(),
        rex.identityProjects(join.getRowType()),
        join.getRowType().getFieldNames(),
        Set.of());
  }

  private RelNode joined(RelNode left, RelNode right, List<RexNode> conditions) {
    RexNode when = RexUtil.composeConjunction(context.rexBuilder(), conditions);
    return LogicalJoin.create(left, right, List.of(), when, Set.of(), JoinRelType.INNER);
  }
}
