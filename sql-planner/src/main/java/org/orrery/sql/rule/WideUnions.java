package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.rules.ProjectRemoveRule;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.RulePlanner;

/**
 * Rewrites unions of many inputs, such as partitioned tables, input by input. A planner by rules
 * goes through its whole plan after each step, so a plan with all inputs would cost their square.
 */
final class WideUnions {

  /** Unions of fewer inputs are cheaper to rewrite with the plan around them. */
  private static final int INPUTS_MIN = 16;

  private final UnaryOperator<RelNode> rules;

  private WideUnions(UnaryOperator<RelNode> rules) {
    this.rules = rules;
  }

  /** Stands for a union while the plan around it is rewritten. */
  private static final class Folded extends AbstractRelNode {
    private final Union union;

    Folded(Union union) {
      super(union.getCluster(), union.getTraitSet());
      this.union = union;
      this.rowType = union.getRowType();
    }

    @Override
    public RelWriter explainTerms(RelWriter writer) {
      return super.explainTerms(writer).item("union", union.getId());
    }
  }

  /**
   * A plan rewritten by rules.
   *
   * @param rules rewrites a plan without wide unions
   */
  static RelNode rewritten(RelNode plan, UnaryOperator<RelNode> rules) {
    return new WideUnions(rules).rewritten(plan);
  }

  private RelNode rewritten(RelNode plan) {
    boolean[] isFolded = {false};
    RelNode folded =
        plan.accept(
            new PlanShuttle() {
              @Override
              public RelNode visit(RelNode node) {
                if (node instanceof Union union && union.getInputs().size() >= INPUTS_MIN) {
                  isFolded[0] = true;
                  return new Folded(union);
                }
                return super.visit(node);
              }
            });
    RelNode done = rules.apply(folded);
    return isFolded[0]
        ? done.accept(
            new PlanShuttle() {
              @Override
              public RelNode visit(RelNode node) {
                if (node instanceof Folded union) {
                  return unfolded(union, null);
                }
                return node instanceof Filter filter
                        && filter.getInput() instanceof Folded union
                        && Reevaluation.isRepeatable(filter.getCondition())
                    ? unfolded(union, filter.getCondition())
                    : super.visit(node);
              }
            })
        : done;
  }

  /** The union again, its inputs rewritten with a condition on them. */
  private RelNode unfolded(Folded folded, @Nullable RexNode condition) {
    var inputs = new ArrayList<RelNode>();
    for (RelNode input : folded.union.getInputs()) {
      RulePlanner.check(input);
      inputs.add(isDone(input) ? filtered(input, condition) : rewritten(filter(input, condition)));
    }
    return folded.union.copy(folded.union.getTraitSet(), inputs);
  }

  /** Rows with a condition on them; it is next to the scan where no rule is needed for that. */
  static RelNode with(RelNode input, RexNode condition) {
    return isDone(input) ? filtered(input, condition) : filter(input, condition);
  }

  private static RelNode filter(RelNode input, @Nullable RexNode condition) {
    return condition == null ? input : LogicalFilter.create(input, condition);
  }

  /** Whether no rule applies: columns of what is read, maybe filtered. */
  private static boolean isDone(RelNode input) {
    if (!(input instanceof Project project)
        || ProjectRemoveRule.isTrivial(project)
        || !Reevaluation.isRepeatable(project)) {
      return false;
    }
    RelNode below = project.getInput();
    RelNode source = below instanceof Filter filter ? filter.getInput() : below;
    return source.getInputs().isEmpty() && !(source instanceof Folded);
  }

  /** The same with a condition below the columns. */
  private static RelNode filtered(RelNode input, @Nullable RexNode condition) {
    if (condition == null) {
      return input;
    }
    var project = (Project) input;
    RexNode wanted = RelOptUtil.pushPastProject(condition, project);
    RelNode below = project.getInput();
    RelNode filtered =
        below instanceof Filter filter
            ? LogicalFilter.create(
                filter.getInput(),
                RexUtil.composeConjunction(
                    input.getCluster().getRexBuilder(), List.of(filter.getCondition(), wanted)))
            : LogicalFilter.create(below, wanted);
    return project.copy(project.getTraitSet(), List.of(filtered));
  }
}
