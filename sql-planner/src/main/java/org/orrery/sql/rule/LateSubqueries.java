package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.rex.RexVisitorImpl;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.SubqueryFinder;

/**
 * Moves the subqueries of a projection to where fewer rows need them: above LIMIT, and into the one
 * expression that reads them. So a page of a table or view runs its subqueries for that page only.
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
          upper.copy(
              upper.getTraitSet(),
              lower.getInput(),
              RelOptUtil.pushPastProject(upper.getProjects(), lower),
              upper.getRowType());
      case LimitRel limit when limit.fetch() != null -> aboveLimit(limit);
      default -> visited;
    };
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

  private static RelNode aboveLimit(LimitRel limit) {
    LogicalSort sort = limit.getInput() instanceof LogicalSort sorted ? sorted : null;
    RelNode below = sort == null ? limit.getInput() : sort.getInput();
    if (!(below instanceof LogicalProject project)
        || !isMovable(project)
        || (sort == null && limit.withTies())) {
      return limit;
    }
    List<RelFieldCollation> order =
        sort == null ? List.of() : sort.getCollation().getFieldCollations();
    RelNode rows = project.getInput();
    var early =
        new ArrayList<RexNode>(
            rows.getCluster().getRexBuilder().identityProjects(rows.getRowType()));
    var late = new ArrayList<>(project.getProjects());
    var keys = new ArrayList<RelFieldCollation>();
    for (RelFieldCollation key : order) {
      RexNode value = project.getProjects().get(key.getFieldIndex());
      int place = value instanceof RexInputRef reference ? reference.getIndex() : early.size();
      if (place == early.size()) {
        early.add(value);
      }
      late.set(key.getFieldIndex(), new RexInputRef(place, value.getType()));
      keys.add(key.withFieldIndex(place));
    }
    if (late.stream()
        .noneMatch(each -> SubqueryFinder.hasSubquery(each) && RexUtil.containsInputRef(each))) {
      return limit;
    }
    if (early.size() > rows.getRowType().getFieldCount()) {
      List<String> names = IntStream.range(0, early.size()).mapToObj(i -> "$" + i).toList();
      rows = LogicalProject.create(rows, List.of(), early, names, Set.of());
    }
    if (sort != null) {
      rows = LogicalSort.create(rows, RelCollations.of(keys), null, null);
    }
    return project.copy(
        project.getTraitSet(),
        limit.copy(limit.getTraitSet(), List.of(rows)),
        late,
        project.getRowType());
  }
}
