package org.orrery.sql.rule;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.Contexts;
import org.apache.calcite.plan.RelHintsPropagator;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.rules.FilterAggregateTransposeRule;
import org.apache.calcite.rel.rules.FilterMergeRule;
import org.apache.calcite.rel.rules.FilterProjectTransposeRule;
import org.apache.calcite.rel.rules.FilterSetOpTransposeRule;
import org.apache.calcite.rel.rules.ProjectMergeRule;
import org.apache.calcite.rel.rules.ProjectRemoveRule;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.tools.RelBuilderFactory;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.algebra.RulePlanner;

/**
 * Applies Calcite's rules: filters go down through projections, joins, unions and aggregates to the
 * scans, and projections merge. Expressions are never simplified by Calcite, whose arithmetic,
 * NULLs and errors are not PostgreSQL's.
 *
 * <p>One walk from above calls the rules. Calcite's {@code HepPlanner} would copy the plan into a
 * graph, which costs three times as much as the rules, and search that graph again after each step.
 */
final class Pushdown extends PlanShuttle {
  private static final RelBuilderFactory BUILDER =
      RelBuilder.proto(
          Contexts.of(
              RelBuilder.Config.DEFAULT
                  .withSimplify(false)
                  .withSimplifyLimit(false)
                  .withSimplifyValues(false)
                  .withPruneInputOfAggregate(false)
                  .withPushJoinCondition(false)
                  .withBloat(-1)));

  private static final RelOptRule MERGE_FILTERS = rule(FilterMergeRule.Config.DEFAULT);
  private static final RelOptRule BELOW_PROJECT =
      rule(FilterProjectTransposeRule.Config.DEFAULT.withCopyFilter(true).withCopyProject(true));
  private static final RelOptRule BELOW_AGGREGATE =
      rule(FilterAggregateTransposeRule.Config.DEFAULT);
  private static final RelOptRule BELOW_UNION = rule(FilterSetOpTransposeRule.Config.DEFAULT);
  private static final RelOptRule INTO_JOIN = new JoinRules.IntoJoin(BUILDER);
  private static final RelOptRule INTO_INPUTS = new JoinRules.IntoInputs(BUILDER);
  private static final RelOptRule INTO_LATERAL = new JoinRules.IntoLateral(BUILDER);
  private static final RelOptRule MERGE_PROJECTS =
      rule(ProjectMergeRule.Config.DEFAULT.withForce(false));

  /** Gives a node after one rule; the same object if no rule applies. */
  private final UnaryOperator<RelNode> step;

  /** No rule applies to these nodes, nor below them. */
  private final Set<RelNode> settled = new HashSet<>();

  private Pushdown(UnaryOperator<RelNode> step) {
    this.step = step;
  }

  private static RelOptRule rule(RelRule.Config config) {
    return config.withRelBuilderFactory(BUILDER).toRule();
  }

  /** A plan to which no rule applies any more; the same object if none did. */
  static RelNode of(RelNode plan) {
    // ON reaches the scans before WHERE does, so that it is tested first.
    RelNode joined =
        Rels.has(plan, node -> node instanceof Join)
            ? new Pushdown(Pushdown::ofJoin).visit(plan)
            : plan;
    return new Pushdown(Pushdown::ofAny).visit(joined);
  }

  @Override
  public RelNode visit(RelNode plan) {
    RelNode node = plan;
    while (!settled.contains(node)) {
      RelNode next = step.apply(node);
      if (next.equals(node)) {
        next = visitChildren(node);
      }
      if (next.equals(node)) {
        settled.add(node);
      }
      node = next;
    }
    return node;
  }

  private static RelNode ofAny(RelNode node) {
    return switch (node) {
      case Filter filter -> ofFilter(filter);
      case Project project -> ofProject(project);
      default -> ofJoin(node);
    };
  }

  private static RelNode ofJoin(RelNode node) {
    return node instanceof Join ? applied(INTO_INPUTS, node) : node;
  }

  private static RelNode ofFilter(Filter filter) {
    RexNode condition = filter.getCondition();
    RelOptRule rule =
        switch (filter.getInput()) {
          case Filter _ -> MERGE_FILTERS;
          case Project project when Reevaluation.isRepeatable(project) -> BELOW_PROJECT;
          case Join _ -> INTO_JOIN;
          case Correlate _ -> INTO_LATERAL;
          case Aggregate groups when needsRows(groups) && Reevaluation.isRepeatable(condition) ->
              BELOW_AGGREGATE;
          case Union _ when Reevaluation.isRepeatable(condition) -> BELOW_UNION;
          default -> null;
        };
    return rule == null ? filter : applied(rule, filter, filter.getInput());
  }

  private static RelNode ofProject(Project project) {
    if (ProjectRemoveRule.isTrivial(project)) {
      return project.getInput();
    }
    return project.getInput() instanceof Project below && Reevaluation.isRepeatable(below)
        ? applied(MERGE_PROJECTS, project, below)
        : project;
  }

  /**
   * Whether every group needs a row of the input. The total of a ROLLUP is there without any, so a
   * condition on no column, such as one on a parameter, would not remove it from below.
   */
  private static boolean needsRows(Aggregate aggregate) {
    return !aggregate.getGroupSets().contains(ImmutableBitSet.of());
  }

  /** What a rule makes of the first of its nodes. */
  private static RelNode applied(RelOptRule rule, RelNode... nodes) {
    RulePlanner.check(nodes[0]);
    var call = new RuleCall(rule, nodes);
    if (rule.matches(call)) {
      rule.onMatch(call);
    }
    return call.result;
  }

  private static final class RuleCall extends RelOptRuleCall {
    private RelNode result;

    RuleCall(RelOptRule rule, RelNode[] nodes) {
      super(nodes[0].getCluster().getPlanner(), rule.getOperand(), nodes, Map.of());
      this.result = nodes[0];
    }

    @Override
    public void transformTo(RelNode node, Map<RelNode, RelNode> equal, RelHintsPropagator hints) {
      RelOptUtil.verifyTypeEquivalence(result, node, result);
      result = node;
    }
  }
}
