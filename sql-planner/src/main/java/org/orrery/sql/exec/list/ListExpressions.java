package org.orrery.sql.exec.list;

import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.eval.SubqueryAnswers;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanValues;

/**
 * Decides which expressions may be computed for the rows of all lists. A subquery that reads only
 * its own row runs as it does anywhere. One that reads the rows around the list must be a list
 * itself.
 */
final class ListExpressions {

  private final ListPlanner planner;

  /**
   * The lists of such subqueries. One WITH query may be the plan of subqueries of several kinds.
   */
  private final IdentityHashMap<PhysicalPlan, Map<Expr.Subquery.Kind, ListPlan>> nested =
      new IdentityHashMap<>(1);

  ListExpressions(ListPlanner planner) {
    this.planner = planner;
  }

  /**
   * The list of a subquery in expressions that {@link #suit}; null if it reads only its own row.
   */
  @Nullable ListPlan listOf(Expr.Subquery subquery) {
    return nested.getOrDefault(subquery.plan(), Map.of()).get(subquery.kind());
  }

  /**
   * Whether nobody can tell that expressions are computed for further rows.
   *
   * @param areSpare whether single runs may not get to most of these rows
   */
  boolean suit(List<Expr> expressions, boolean areSpare) {
    return Each.all(expressions, each -> Exprs.all(each, node -> suits(node, areSpare)));
  }

  private boolean suits(Expr node, boolean isSpare) {
    if (!(node instanceof Expr.Subquery subquery)) {
      return !(Exprs.isVolatileCall(node)
              || Exprs.isCallWithEffects(node)
              || Exprs.isCountedSet(node))
          && (!Exprs.isSettingRead(node) || planner.factory().keepsSettings());
    }
    if (!Each.all(subquery.operators(), each -> Oids.isBuiltIn(each.oid()))) {
      return false;
    }
    if (isOnItsOwn(subquery.plan(), subquery.correlation())) {
      return ScanValues.isSubquery(subquery)
          || (isQuiet(subquery.plan()) && (!isSpare || isCheap(subquery)));
    }
    ListPlan known = listOf(subquery);
    ListPlan plan = known == null ? planner.of(subquery) : known;
    if (plan == null || !SubqueryAnswers.takeLists(subquery)) {
      return false;
    }
    nested
        .computeIfAbsent(subquery.plan(), _ -> new EnumMap<>(Expr.Subquery.Kind.class))
        .put(subquery.kind(), plan);
    return true;
  }

  /** Whether a subquery needs no run for each of many rows. */
  private boolean isCheap(Expr.Subquery subquery) {
    return subquery.correlation() < 0
        || subquery.membership() != null
        || planner.of(subquery.plan(), new ListDemand(SubqueryAnswers.need(subquery))) != null;
  }

  /** Whether a plan reads no outer row but one. */
  static boolean isOnItsOwn(PhysicalPlan plan, int correlation) {
    return Plans.unbound(plan).stream().allMatch(Plans.Binding.outerRow(correlation)::equals);
  }

  /** Whether nobody can tell how often a plan runs. */
  static boolean isQuiet(PhysicalPlan plan) {
    return Plans.isPure(plan) && !Plans.has(plan, PhysicalPlan.LockRows.class::isInstance);
  }

  /** Whether an expression reads an outer row, or has a subquery that runs more than once. */
  static boolean varies(Expr expression) {
    return Exprs.has(
        expression,
        node ->
            node instanceof Expr.Outer
                || (node instanceof Expr.Subquery subquery
                    && (subquery.correlation() >= 0 || !Plans.isClosed(subquery.plan()))));
  }

  /**
   * Whether a node computes with strings of the outer rows alone, at any cost. A single run does
   * that once.
   */
  static boolean isOuterWork(Expr node) {
    return (node instanceof Expr.Call
            || node instanceof Expr.TextCast
            || node instanceof Expr.ArrayCast)
        && isOfOuterRow(node)
        && Exprs.has(node, part -> part.type().kind() == PhysicalKind.BYTES);
  }

  /** Whether an expression reads outer rows and nothing of its own row. */
  private static boolean isOfOuterRow(Expr expression) {
    return !Exprs.has(expression, part -> part instanceof Expr.Input || part instanceof Expr.Held)
        && varies(expression);
  }
}
