package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.collation.SortKeys;

/**
 * Adds what a comparison of rows says of their first fields, so that joins and subqueries find a
 * range. {@code (a, b) > (x, y)} is bound as {@code a > x OR a = x AND b > y}, which implies {@code
 * a >= x}. Between {@code (x, y)} and {@code (x, z)} only the branches with {@code a = x} are left.
 * Conditions on one table stay as they are written: its scan derives that bound itself.
 */
final class LeadingFields extends PlanShuttle {

  private final PlanContext context;
  private final RexBuilder rex;

  private LeadingFields(PlanContext context) {
    this.context = context;
    this.rex = context.rexBuilder();
  }

  /** Rewrites a plan whose conditions have gone down; the same object when nothing is added. */
  static RelNode bounded(RelNode plan, PlanContext context) {
    return plan.accept(new LeadingFields(context));
  }

  @Override
  public RelNode visit(RelNode node) {
    RelNode visited = super.visit(node);
    if (visited instanceof LogicalFilter filter) {
      RexNode bounded = bounded(filter.getCondition(), filter);
      return bounded == null
          ? filter
          : filter.copy(filter.getTraitSet(), filter.getInput(), bounded);
    }
    if (visited instanceof LogicalJoin join) {
      RexNode bounded = bounded(join.getCondition(), join);
      return bounded == null
          ? join
          : join.copy(
              join.getTraitSet(),
              bounded,
              join.getLeft(),
              join.getRight(),
              join.getJoinType(),
              join.isSemiJoinDone());
    }
    return visited;
  }

  /**
   * An OR of which one branch orders two values, and all others say that they are equal.
   *
   * @param bound the same comparison as {@code strict}, but true for equal values too
   */
  private record Fields(RexCall strict, RexNode bound, List<RexNode> ties) {
    boolean opposes(@Nullable Fields other) {
      return other != null
          && strict.getKind() != other.strict.getKind()
          && strict.getOperands().equals(other.strict.getOperands());
    }
  }

  /** Null when the condition stays as it is. */
  private @Nullable RexNode bounded(RexNode condition, RelNode holder) {
    List<RexNode> conjuncts = RelOptUtil.conjunctions(condition);
    List<RexNode> bounded = bounded(conjuncts, holder);
    return bounded.equals(conjuncts) ? null : RexUtil.composeConjunction(rex, bounded);
  }

  private List<RexNode> bounded(List<RexNode> conjuncts, RelNode holder) {
    boolean isOfJoin = holder instanceof LogicalJoin;
    var all = new ArrayList<@Nullable Fields>();
    for (RexNode each : conjuncts) {
      boolean joinsRows =
          each.isA(SqlKind.OR) && (isOfJoin || OuterValues.isReadBy(each, OuterValues.OF_ANY));
      all.add(joinsRows ? fields(RelOptUtil.disjunctions(each)) : null);
    }
    var bounded = new ArrayList<RexNode>();
    boolean isOpened = false;
    for (int i = 0; i < conjuncts.size(); i++) {
      Fields fields = all.get(i);
      if (fields != null
          && all.stream().anyMatch(fields::opposes)
          && !Failures.needsGuard(conjuncts.get(i))
          && fields.ties().stream()
              .flatMap(tie -> RelOptUtil.conjunctions(tie).stream())
              .allMatch(part -> ConditionParts.mayStandAlone(part, holder))) {
        bounded.addAll(RelOptUtil.conjunctions(RexUtil.composeDisjunction(rex, fields.ties())));
        isOpened = true;
        continue;
      }
      if (fields != null
          && !conjuncts.contains(fields.bound())
          && ConditionParts.mayStandAlone(fields.bound(), holder)) {
        // In this place it is computed for the same rows as the OR.
        bounded.add(fields.bound());
      }
      bounded.add(conjuncts.get(i));
    }
    return isOpened ? bounded(bounded, holder) : bounded;
  }

  private @Nullable Fields fields(List<RexNode> branches) {
    for (RexNode branch : branches) {
      if (branch instanceof RexCall strict
          && strict.getOperator() instanceof PgOperator operator
          && (strict.isA(SqlKind.LESS_THAN) || strict.isA(SqlKind.GREATER_THAN))) {
        SqlKind kind =
            strict.isA(SqlKind.LESS_THAN)
                ? SqlKind.LESS_THAN_OR_EQUAL
                : SqlKind.GREATER_THAN_OR_EQUAL;
        FunctionDef function = context.sibling(operator.function(), kind.sql);
        List<RexNode> ties = branches.stream().filter(each -> !each.equals(strict)).toList();
        if (function == null
            || ties.isEmpty()
            || !Reevaluation.isRepeatable(strict)
            || !ties.stream().allMatch(each -> isTie(each, strict))) {
          return null;
        }
        var closed = new PgOperator(function, kind, strict.getType());
        return new Fields(
            strict, rex.makeCall(strict.getType(), closed, strict.getOperands()), ties);
      }
    }
    return null;
  }

  /** Whether a branch says that the operands of a comparison are equal. */
  private boolean isTie(RexNode branch, RexCall strict) {
    for (RexNode part : RelOptUtil.conjunctions(branch)) {
      if (part instanceof RexCall call
          && call.getOperator() instanceof PgOperator operator
          && context.isEquality(operator.function())
          && (areSame(call.getOperands(), strict)
              || areSame(call.getOperands().reversed(), strict))) {
        return true;
      }
    }
    return false;
  }

  /** Equal texts have equal sort keys, by which a language's collation orders them. */
  private static boolean areSame(List<RexNode> equal, RexCall strict) {
    List<RexNode> ordered = strict.getOperands();
    return equal.equals(ordered)
        || (ordered.getFirst() instanceof RexCall first
            && ordered.getLast() instanceof RexCall second
            && first.getOperator() instanceof PgOperator key
            && key.equals(second.getOperator())
            && SortKeys.collationOf(key.function()) != null
            && equal.equals(
                List.of(first.getOperands().getFirst(), second.getOperands().getFirst())));
  }
}
