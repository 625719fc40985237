package org.orrery.sql.rule;

import java.util.IdentityHashMap;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.algebra.RowFields;
import org.orrery.sql.algebra.RulePlanner;
import org.orrery.sql.exec.plan.Expr;

/** Runs all rewrites in their order. */
public final class LogicalOptimizer {
  /** So many joins deep a value is handed on; each time conditions go down to the scans anew. */
  private static final int SPREADS_MAX = 4;

  private LogicalOptimizer() {}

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
    if (!Rels.has(withSubqueries, node -> node instanceof Filter) && !joins(withSubqueries)) {
      // The other rewrites are about conditions and joins.
      RelNode pushed = Pushdown.of(RowFields.taken(Pushdown.of(withSubqueries)));
      return IndexedValues.read(lifted(pushed, context), context);
    }
    RelNode switched = Switches.decided(OneRowJoins.removed(withSubqueries), context);
    RelNode plain = ConstantConditions.decided(switched, context);
    RelNode optimized = rewrite(GuardedValues.of(plain), context);
    return IndexedValues.read(joins(optimized) ? rejoined(optimized, context) : optimized, context);
  }

  private static boolean joins(RelNode plan) {
    return Rels.has(plan, node -> node instanceof BiRel);
  }

  /** A plan after the rewrites that move, add and remove joins. */
  private static RelNode rejoined(RelNode optimized, PlanContext context) {
    RelNode moved =
        JoinedTotals.removed(optimized, context)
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
    for (int round = 0; round < SPREADS_MAX && joins(optimized); round++) {
      RelNode known = KnownValues.spread(optimized, context);
      if (known.equals(optimized)) {
        break;
      }
      optimized = pushed(known, context);
    }
    return lifted(optimized, context);
  }

  /** A plan that sorts once, and computes its costly columns late. */
  private static RelNode lifted(RelNode plan, PlanContext context) {
    RelNode lifted =
        LateSubqueries.lifted(LateProjections.lifted(EarlyConditions.of(NestedSorts.merged(plan))));
    return lifted.equals(plan) ? plan : pushed(lifted, context);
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
      pushed = Pushdown.of(admitted);
      admitted = FullJoinKeys.narrowed(Barriers.admit(pushed, context), context);
    } while (!admitted.equals(pushed));
    return pushed;
  }

  private static RelNode opened(RelNode plan, PlanContext context) {
    return pushed(StrictJoins.of(CommonConditions.taken(plan, context)), context);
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
