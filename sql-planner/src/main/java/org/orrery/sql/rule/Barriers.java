package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.rex.RexVisitorImpl;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.DistinctOnRel;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.ProjectSetRel;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.WindowRel;

/**
 * Lets conditions below the nodes that Calcite's rules do not pass, where the rows that remain are
 * the same: below a sort, below windows and DISTINCT ON if they read only the keys, below a
 * projection whose subqueries and volatile calls they do not read, and below a {@link BarrierRel}
 * if they can tell nobody of the rows they see, because only leakproof functions read columns.
 *
 * @see <a href="https://www.postgresql.org/docs/15/rules-privileges.html">PostgreSQL, 41.5</a>
 */
final class Barriers extends PlanShuttle {

  /** The plan with such conditions below; the same object when there are none. */
  static RelNode admit(RelNode plan) {
    return plan.accept(new Barriers());
  }

  @Override
  public RelNode visit(RelNode node) {
    RelNode visited = super.visit(node);
    if (!(visited instanceof LogicalFilter filter)) {
      return visited;
    }
    RelNode input = filter.getInput();
    List<RexNode> admitted = new ArrayList<>();
    List<RexNode> others = new ArrayList<>();
    for (RexNode conjunct : RelOptUtil.conjunctions(filter.getCondition())) {
      (isAdmitted(conjunct, input) ? admitted : others).add(conjunct);
    }
    if (admitted.isEmpty()) {
      return visited;
    }
    RexBuilder rex = node.getCluster().getRexBuilder();
    if (input instanceof LogicalProject project) {
      admitted = RelOptUtil.pushPastProject(admitted, project);
    }
    RelNode filtered =
        LogicalFilter.create(input.getInput(0), RexUtil.composeConjunction(rex, admitted));
    RelNode below = input.copy(input.getTraitSet(), List.of(filtered));
    return others.isEmpty()
        ? below
        : filter.copy(filter.getTraitSet(), below, RexUtil.composeConjunction(rex, others));
  }

  private static boolean isAdmitted(RexNode condition, RelNode node) {
    return switch (node) {
      case BarrierRel _ -> isLeakproof(condition);
      case LogicalProject project ->
          !Reevaluation.isRepeatable(project)
              && RexUtil.isDeterministic(condition)
              && RelOptUtil.InputFinder.bits(condition).asList().stream()
                  .map(project.getProjects()::get)
                  .allMatch(Reevaluation::isRepeatable);
      case LogicalSort _ -> Reevaluation.isRepeatable(condition);
      case WindowRel window -> readsOnly(condition, ImmutableBitSet.of(window.partition()));
      case DistinctOnRel distinct -> readsOnly(condition, ImmutableBitSet.of(distinct.keys()));
      case ProjectSetRel set ->
          !Failures.mayFail(condition)
              && readsOnly(
                  condition, ImmutableBitSet.range(set.getInput().getRowType().getFieldCount()));
      default -> false;
    };
  }

  /** A condition on an outer row stays above, where it can become the key of a join. */
  private static boolean readsOnly(RexNode condition, ImmutableBitSet columns) {
    return Reevaluation.isRepeatable(condition)
        && columns.contains(RelOptUtil.InputFinder.bits(condition))
        && !readsOuter(condition);
  }

  private static boolean readsOuter(RexNode node) {
    return node instanceof RexCall call
        && ((call.getOperator() instanceof PgForm form && form.form() instanceof PgForm.Outer)
            || call.getOperands().stream().anyMatch(Barriers::readsOuter));
  }

  private static boolean isLeakproof(RexNode condition) {
    var leaks = new boolean[1];
    condition.accept(
        new RexVisitorImpl<Void>(true) {
          @Override
          public Void visitCall(RexCall call) {
            // What reads no column sees no row.
            leaks[0] |= RexUtil.containsInputRef(call) && !Failures.isLeakproof(call);
            return super.visitCall(call);
          }
        });
    return !leaks[0];
  }
}
