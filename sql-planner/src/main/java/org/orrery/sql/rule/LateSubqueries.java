package org.orrery.sql.rule;

import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.rex.RexVisitorImpl;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.SubqueryFinder;

/**
 * Moves the subqueries of a projection to where fewer rows need them: above LIMIT, and into the one
 * expression that reads them. So a page of a table or view runs its subqueries for that page only.
 * Projections that call users' functions merge too, so that {@link LateOutputs} moves them above
 * the LIMIT.
 */
final class LateSubqueries extends PlanShuttle {

  /** The plan with such subqueries moved; the same object when there are none. */
  static RelNode lifted(RelNode plan) {
    return plan.accept(new LateSubqueries());
  }

  /** Whether a projection has subqueries, and may be computed for fewer rows. */
  static boolean isMovable(LogicalProject project) {
    return !columns(project).isEmpty()
        && project.getProjects().stream().allMatch(RexUtil::isDeterministic);
  }

  /** The columns of a projection that have a subquery. */
  static ImmutableBitSet columns(LogicalProject project) {
    ImmutableBitSet.Builder columns = ImmutableBitSet.builder();
    for (int i = 0; i < project.getProjects().size(); i++) {
      if (SubqueryFinder.hasSubquery(project.getProjects().get(i))) {
        columns.set(i);
      }
    }
    return columns.build();
  }

  @Override
  public RelNode visit(RelNode node) {
    RelNode visited = super.visit(node);
    return switch (visited) {
      case LogicalProject upper
          when upper.getInput() instanceof LogicalProject lower
              && isMovable(lower)
              && isReadOnce(lower, upper) ->
          merged(upper, lower);
      case LogicalProject upper
          when upper.getInput() instanceof LogicalProject lower
              && Reevaluation.isRepeatable(lower)
              && lower.getProjects().stream().anyMatch(Failures::callsRoutine) ->
          merged(upper, lower);
      case LimitRel limit -> LateOutputs.above(limit);
      default -> visited;
    };
  }

  private static RelNode merged(LogicalProject upper, LogicalProject lower) {
    return upper.copy(
        upper.getTraitSet(),
        lower.getInput(),
        RelOptUtil.pushPastProject(upper.getProjects(), lower),
        upper.getRowType());
  }

  /** Whether merging two projections would run no subquery twice. */
  private static boolean isReadOnce(LogicalProject lower, LogicalProject upper) {
    var reads = new int[lower.getProjects().size()];
    new RexVisitorImpl<Void>(true) {
      @Override
      public @Nullable Void visitInputRef(RexInputRef reference) {
        reads[reference.getIndex()]++;
        return null;
      }
    }.visitEach(upper.getProjects());
    return columns(lower).asList().stream().allMatch(column -> reads[column] <= 1);
  }
}
