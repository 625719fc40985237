package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;

/**
 * The query of IN or EXISTS, apart from the expressions that its conditions on the outer row guard
 * ({@link Failures#needsGuard}). A join computes these for partners only.
 *
 * @param tests the guarded conditions, over {@code rows}
 * @param fields the select list, over {@code rows}
 */
record GuardedSubquery(RelNode rows, List<RexNode> tests, List<? extends RexNode> fields) {

  /** Takes an optimized query apart. */
  static GuardedSubquery of(RelNode query, int correlation) {
    RexBuilder rex = query.getCluster().getRexBuilder();
    RelNode below = query instanceof LogicalProject project ? project.getInput() : query;
    List<? extends RexNode> fields =
        query instanceof LogicalProject project
            ? project.getProjects()
            : rex.identityProjects(query.getRowType());
    if (below instanceof LogicalFilter filter
        && Failures.needsGuard(filter.getCondition())
        && BarrierRel.hasGuard(filter.getInput())) {
      return new GuardedSubquery(
          filter.getInput(), RelOptUtil.conjunctions(filter.getCondition()), fields);
    }
    return correlation >= 0 && CorrelatedRows.needsGuard(query)
        ? new GuardedSubquery(below, List.of(), fields)
        : new GuardedSubquery(query, List.of(), rex.identityProjects(query.getRowType()));
  }

  /**
   * A query as it was bound, with a barrier that keeps guarded conditions above those on the outer
   * row. PostgreSQL never joins such a query, so its authors count on that order.
   *
   * @param isOwnGuarded whether this also holds within one WHERE. It does not for EXISTS, which
   *     PostgreSQL joins too, and where an index on the expression may find the few partners
   */
  static RelNode withBarrier(RelNode query, int correlation, boolean isOwnGuarded) {
    return hasIndexedCast(query) ? query : withBarrier(query, correlation, isOwnGuarded, false);
  }

  private static RelNode withBarrier(
      RelNode rows, int correlation, boolean isOwnGuarded, boolean isBelowRisk) {
    boolean isRisky = false;
    if (rows instanceof LogicalFilter filter) {
      RexNode condition = filter.getCondition();
      if (OuterValues.isReadBy(condition, correlation)
          && !OuterValues.isReadBy(filter.getInput(), correlation)) {
        RelNode own = isOwnGuarded || isBelowRisk ? split(filter, correlation) : filter;
        return isBelowRisk && own.equals(filter) ? BarrierRel.guard(own) : own;
      }
      isRisky =
          Failures.needsGuard(condition) || Failures.readsRiskyColumn(condition, filter.getInput());
    } else if (rows instanceof LogicalSort sort) {
      isRisky = CorrelatedRows.needsGuard(sort.getInput());
    } else if (!(rows instanceof LogicalProject || rows instanceof LogicalAggregate)) {
      return rows;
    }
    RelNode input =
        withBarrier(rows.getInput(0), correlation, isOwnGuarded, isBelowRisk || isRisky);
    return input.equals(rows.getInput(0)) ? rows : rows.copy(rows.getTraitSet(), List.of(input));
  }

  /** Whether an index has a cast of a text. A barrier would keep conditions from that index. */
  private static boolean hasIndexedCast(RelNode rows) {
    return rows instanceof ScanRel scan
        ? scan.kept().stream()
            .anyMatch(each -> Exprs.has(each.value(), Expr.TextCast.class::isInstance))
        : rows.getInputs().stream().anyMatch(GuardedSubquery::hasIndexedCast);
  }

  /**
   * A filter with a barrier before its first guarded conjunct, if the outer row is read so far and
   * only guarded conjuncts follow. An index may serve others.
   */
  private static RelNode split(LogicalFilter filter, int correlation) {
    RexBuilder rex = filter.getCluster().getRexBuilder();
    var conjuncts = new ArrayList<>(Failures.safeFirst(filter.getCondition()));
    conjuncts.sort(
        Comparator.comparing(each -> !Failures.isSafe(each) || !RexUtil.isDeterministic(each)));
    int first = (int) conjuncts.stream().takeWhile(each -> !Failures.needsGuard(each)).count();
    RexNode guard = RexUtil.composeConjunction(rex, conjuncts.subList(0, first));
    List<RexNode> guarded = conjuncts.subList(first, conjuncts.size());
    if (guarded.isEmpty()
        || !guarded.stream().allMatch(Failures::needsGuard)
        || !OuterValues.isReadBy(guard, correlation)) {
      return filter;
    }
    return filter.copy(
        filter.getTraitSet(),
        BarrierRel.guard(filter.copy(filter.getTraitSet(), filter.getInput(), guard)),
        RexUtil.composeConjunction(rex, guarded));
  }
}
