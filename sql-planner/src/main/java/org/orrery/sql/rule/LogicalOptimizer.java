package org.orrery.sql.rule;

import java.util.IdentityHashMap;
import java.util.List;
import org.apache.calcite.plan.Contexts;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.hep.HepMatchOrder;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.plan.hep.HepProgramBuilder;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.rules.FilterAggregateTransposeRule;
import org.apache.calcite.rel.rules.FilterMergeRule;
import org.apache.calcite.rel.rules.FilterProjectTransposeRule;
import org.apache.calcite.rel.rules.FilterSetOpTransposeRule;
import org.apache.calcite.rel.rules.ProjectMergeRule;
import org.apache.calcite.rel.rules.ProjectRemoveRule;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.tools.RelBuilderFactory;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.RowFields;
import org.orrery.sql.algebra.RulePlanner;
import org.orrery.sql.exec.plan.Expr;

/**
 * Runs all rewrites in their order. In the program of Calcite's rules, filters go down through
 * projections, joins, unions and aggregates to the scans, and projections merge. Expressions are
 * never simplified by Calcite, whose arithmetic, NULLs and errors are not PostgreSQL's.
 */
public final class LogicalOptimizer {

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

  private static final HepProgram PROGRAM = program();

  /** So many joins deep a value is handed on; each time conditions go down to the scans anew. */
  private static final int SPREADS_MAX = 4;

  private LogicalOptimizer() {}

  private static HepProgram program() {
    List<RelOptRule> rules =
        List.of(
            FilterMergeRule.Config.DEFAULT.withRelBuilderFactory(BUILDER).toRule(),
            FilterProjectTransposeRule.Config.DEFAULT
                .withOperandSupplier(
                    filter ->
                        filter
                            .operand(Filter.class)
                            .oneInput(
                                project ->
                                    project
                                        .operand(Project.class)
                                        .predicate(Reevaluation::isRepeatable)
                                        .anyInputs()))
                .withRelBuilderFactory(BUILDER)
                .as(FilterProjectTransposeRule.Config.class)
                .withCopyFilter(true)
                .withCopyProject(true)
                .toRule(),
            new JoinRules.IntoJoin(BUILDER),
            new JoinRules.IntoInputs(BUILDER),
            new JoinRules.IntoLateral(BUILDER),
            FilterAggregateTransposeRule.Config.DEFAULT
                .withOperandSupplier(
                    filter ->
                        filter
                            .operand(Filter.class)
                            .predicate(each -> Reevaluation.isRepeatable(each.getCondition()))
                            .oneInput(
                                aggregate ->
                                    aggregate
                                        .operand(Aggregate.class)
                                        .predicate(LogicalOptimizer::needsRows)
                                        .anyInputs()))
                .withRelBuilderFactory(BUILDER)
                .toRule(),
            FilterSetOpTransposeRule.Config.DEFAULT
                .withOperandSupplier(
                    filter ->
                        filter
                            .operand(Filter.class)
                            .predicate(each -> Reevaluation.isRepeatable(each.getCondition()))
                            .oneInput(union -> union.operand(Union.class).anyInputs()))
                .withRelBuilderFactory(BUILDER)
                .toRule(),
            ProjectMergeRule.Config.DEFAULT
                .withOperandSupplier(
                    top ->
                        top.operand(Project.class)
                            .oneInput(
                                bottom ->
                                    bottom
                                        .operand(Project.class)
                                        .predicate(Reevaluation::isRepeatable)
                                        .anyInputs()))
                .withRelBuilderFactory(BUILDER)
                .as(ProjectMergeRule.Config.class)
                .withForce(false)
                .toRule(),
            ProjectRemoveRule.Config.DEFAULT.withRelBuilderFactory(BUILDER).toRule());
    return new HepProgramBuilder()
        .addMatchOrder(HepMatchOrder.DEPTH_FIRST)

        // ON reaches the scans before WHERE does, so that it is tested first.
        .addRuleInstance(new JoinRules.IntoInputs(BUILDER))
        .addRuleCollection(rules)
        .build();
  }

  /**
   * Whether every group needs a row of the input. The total of a ROLLUP is there without any, so a
   * condition on no column, such as one on a parameter, would not remove it from below.
   */
  private static boolean needsRows(Aggregate aggregate) {
    return aggregate.getGroupSets().stream().noneMatch(set -> set.isEmpty());
  }

  /** Bound algebra with plans for its subqueries, rewritten by all rules. */
  public static RelNode optimized(RelNode bound, PlanContext context) {
    return optimize(new SubqueryRewriter(context).rewrite(bound), context);
  }

  /** The condition of a filter with plans for its subqueries. */
  public static RexNode withSubqueries(LogicalFilter filter, PlanContext context) {
    RelNode rewritten = new SubqueryRewriter(context).rewrite(filter);
    return ((LogicalFilter) rewritten.accept(new SubqueryOptimizer(context))).getCondition();
  }

  /** Optimizes a plan and the plans of the subqueries in its expressions, inner ones first. */
  private static RelNode optimize(RelNode plan, PlanContext context) {
    RelNode withSubqueries =
        plan.accept(
            new PlanShuttle() {
              @Override
              public RelNode visit(RelNode node) {
                RulePlanner.check(node);
                return Reevaluation.withUniqueCalls(visitChildren(node))
                    .accept(new SubqueryOptimizer(context));
              }
            });
    RelNode switched = Switches.decided(OneRowJoins.removed(withSubqueries), context);
    RelNode plain = ConstantConditions.decided(switched, context);
    RelNode optimized = rewrite(GuardedValues.of(plain), context);
    RelNode moved =
        optimized
            .accept(new LinkedJoins(context))
            .accept(new EarlyLaterals())
            .accept(new LateOuterJoins());
    RelNode joined = moved.equals(optimized) ? optimized : rewrite(moved, context);
    RelNode anti = joined.accept(new AntiJoins(context));
    return anti.equals(joined) ? joined : pushed(anti, context);
  }

  /** Rewrites a plan; the row type stays the same. */
  private static RelNode rewrite(RelNode plan, PlanContext context) {
    RelNode optimized = opened(plan, context);
    // On their way down, conditions have taken in the constant columns and the rows of views.
    RelNode switched = Switches.decided(RowFields.taken(optimized), context);
    RelNode decided = Negations.moved(ConstantConditions.decided(switched, context), context);
    if (!decided.equals(optimized)) {
      optimized = opened(decided, context);
    }
    RelNode narrowed = LeadingFields.bounded(BranchConditions.spread(optimized), context);
    if (!narrowed.equals(optimized)) {
      optimized = pushed(narrowed, context);
    }
    for (int round = 0; round < SPREADS_MAX; round++) {
      RelNode known = KnownValues.spread(optimized, context);
      if (known.equals(optimized)) {
        break;
      }
      optimized = pushed(known, context);
    }
    RelNode lifted = LateSubqueries.lifted(LateProjections.lifted(NestedSorts.merged(optimized)));
    return lifted.equals(optimized) ? optimized : pushed(lifted, context);
  }

  /**
   * A filter that runs for each outer row, with its conditions on that row below the windows,
   * DISTINCT ON and set-returning calls whose keys they read; the same object when it has none.
   * They have stayed above so far, because there they could have become the keys of a join.
   */
  public static RelNode forOneOuterRow(LogicalFilter filter, PlanContext context) {
    RelNode admitted = Barriers.admitForOuterRow(filter);
    return admitted.equals(filter) ? filter : pushed(admitted, context);
  }

  static RelNode pushed(RelNode plan, PlanContext context) {
    RelNode admitted = plan;
    RelNode pushed;
    do {
      pushed = rewritten(admitted);
      admitted = FullJoinKeys.narrowed(Barriers.admit(pushed), context);
    } while (!admitted.equals(pushed));
    return pushed;
  }

  private static RelNode opened(RelNode plan, PlanContext context) {
    return pushed(StrictJoins.of(CommonConditions.taken(plan, context)), context);
  }

  private static RelNode rewritten(RelNode plan) {
    return WideUnions.rewritten(plan, LogicalOptimizer::ruled);
  }

  private static RelNode ruled(RelNode plan) {
    HepPlanner planner = RulePlanner.of(PROGRAM, plan.getCluster().getPlanner());
    planner.setRoot(plan);
    return planner.findBestExp();
  }

  private static final class SubqueryOptimizer extends RexShuttle {
    private final PlanContext context;

    /** The copies of a subquery keep one plan. */
    private final IdentityHashMap<RelNode, RelNode> plans = new IdentityHashMap<>();

    SubqueryOptimizer(PlanContext context) {
      this.context = context;
    }

    private RelNode optimized(PgForm.Subquery subquery) {
      RelNode plan = optimize(subquery.plan(), context);
      return subquery.kind() == Expr.Subquery.Kind.EXISTS && OuterValues.isRepeatable(plan)
          ? SubqueryRewriter.existing(plan)
          : plan;
    }

    @Override
    public RexNode visitCall(RexCall call) {
      RexCall inner = (RexCall) super.visitCall(call);
      if (!(inner.getOperator() instanceof PgForm form)
          || !(form.form() instanceof PgForm.Subquery subquery)) {
        return inner;
      }
      var optimized =
          new PgForm.Subquery(
              subquery.kind(),
              plans.computeIfAbsent(subquery.plan(), _ -> optimized(subquery)),
              subquery.correlation(),
              subquery.operators());
      return context
          .rexBuilder()
          .makeCall(inner.getType(), new PgForm(optimized, inner.getType()), inner.getOperands());
    }
  }
}
