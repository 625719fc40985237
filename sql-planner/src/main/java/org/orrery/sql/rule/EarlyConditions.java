package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.algebra.WindowRel;

/**
 * Tests a condition that cannot go below a projection before the columns that it does not read are
 * computed. That is a condition on a view's subquery, or on a window over the view.
 */
final class EarlyConditions extends PlanShuttle {

  /** The plan with such projections split; the same object when there are none. */
  static RelNode of(RelNode plan) {
    return plan.accept(new EarlyConditions());
  }

  @Override
  public RelNode visit(RelNode node) {
    RelNode visited = super.visit(node);
    if (!(visited instanceof LogicalFilter filter)) {
      return visited;
    }
    return switch (filter.getInput()) {
      case LogicalProject project when !Reevaluation.isRepeatable(project) ->
          within(filter, project);
      case WindowRel window when window.getInput() instanceof LogicalProject project ->
          aboveWindow(filter, window, project);
      default -> filter;
    };
  }

  /** Conditions on the results of users' functions wait for the others. */
  private static RelNode within(LogicalFilter filter, LogicalProject project) {
    List<RexNode> rest = new ArrayList<>(RelOptUtil.conjunctions(filter.getCondition()));
    List<RexNode> first = taken(rest, project, Failures::callsRoutine);
    first = first.isEmpty() ? taken(rest, project, _ -> false) : first;
    SplitProjection split =
        first.isEmpty()
            ? null
            : SplitProjection.of(project, RelOptUtil.InputFinder.bits(first, null));
    if (split == null) {
      return filter;
    }
    RexBuilder rex = filter.getCluster().getRexBuilder();
    RelNode passed = LogicalFilter.create(split.early(), RexUtil.composeConjunction(rex, first));
    LogicalProject late =
        project.copy(project.getTraitSet(), passed, split.late(), project.getRowType());
    return rest.isEmpty()
        ? late
        : within(LogicalFilter.create(late, RexUtil.composeConjunction(rex, rest)), late);
  }

  /** Takes the conditions out that may come first. One that may fail passes no other. */
  private static List<RexNode> taken(
      List<RexNode> conditions, LogicalProject project, Predicate<RexNode> isWaitedFor) {
    var taken = new ArrayList<RexNode>();
    var left = new ArrayList<RexNode>();
    for (RexNode condition : conditions) {
      boolean isFirst =
          !Reevaluation.hasVolatileCall(condition)
              && (left.isEmpty() || !Failures.mayFail(condition))
              && RelOptUtil.InputFinder.bits(condition).asList().stream()
                  .map(project.getProjects()::get)
                  .noneMatch(each -> Reevaluation.hasVolatileCall(each) || isWaitedFor.test(each));
      (isFirst ? taken : left).add(condition);
    }
    conditions.clear();
    conditions.addAll(left);
    return taken;
  }

  /** Built-in calls stay below a window, where all processors compute them. */
  private static RelNode aboveWindow(
      LogicalFilter filter, WindowRel window, LogicalProject project) {
    List<RexNode> columns = project.getProjects();
    ImmutableBitSet.Builder read =
        RelOptUtil.InputFinder.bits(filter.getCondition()).rebuild().addAll(window.inputsRead());
    for (int i = 0; i < columns.size(); i++) {
      if (!SubqueryFinder.hasSubquery(columns.get(i)) && !Failures.callsRoutine(columns.get(i))) {
        read.set(i);
      }
    }
    SplitProjection split =
        Reevaluation.hasVolatileCall(project) ? null : SplitProjection.of(project, read.build());
    if (split == null) {
      return filter;
    }
    WindowRel early = window.over(split.early());
    int added = project.getInput().getRowType().getFieldCount();
    var late = new ArrayList<>(split.late());
    for (int i = 0; i < window.calls().size(); i++) {
      late.add(new RexInputRef(columns.size() + added + i, window.calls().get(i).type()));
    }
    RelNode passed =
        LogicalFilter.create(early, RexUtil.shift(filter.getCondition(), columns.size(), added));
    return LogicalProject.create(passed, List.of(), late, filter.getRowType(), Set.of());
  }
}
