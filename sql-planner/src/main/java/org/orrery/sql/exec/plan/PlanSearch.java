package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One walk over a plan that ends at the first node or part of an expression that passes its test: a
 * node, its expressions, its inputs, then its subqueries. Plans are asked much each time they
 * start, so each expression is gone through once.
 */
final class PlanSearch {
  private final @Nullable Predicate<PhysicalPlan> ofNodes;
  private final @Nullable Predicate<Expr> ofExpressions;
  private final Predicate<Expr> ofParts = this::passes;

  /** The plans of the subqueries that were met in the expressions of the current node. */
  private @Nullable List<PhysicalPlan> met;

  /** The numbers of the shared results that were searched. */
  private @Nullable Set<Integer> results;

  private boolean skipsScanValues;
  private boolean isInScan;

  PlanSearch(@Nullable Predicate<PhysicalPlan> ofNodes, @Nullable Predicate<Expr> ofExpressions) {
    this.ofNodes = ofNodes;
    this.ofExpressions = ofExpressions;
  }

  /** Has the search take {@link ScanValues} for constants. */
  PlanSearch withoutScanValues() {
    skipsScanValues = true;
    return this;
  }

  boolean finds(PhysicalPlan plan) {
    if (plan instanceof PhysicalPlan.Spool spool) {
      results = results == null ? new HashSet<>() : results;
      if (!results.add(spool.number())) {
        return false;
      }
    }
    if (ofNodes != null && ofNodes.test(plan)) {
      return true;
    }
    isInScan = plan instanceof PhysicalPlan.TableScan;
    List<Expr> expressions = Plans.expressions(plan);
    for (int i = 0; i < expressions.size(); i++) {
      if (Exprs.has(expressions.get(i), ofParts)) {
        return true;
      }
    }
    List<PhysicalPlan> subqueries = met;
    met = null;
    return findsInAny(Plans.inputs(plan)) || (subqueries != null && findsInAny(subqueries));
  }

  private boolean findsInAny(List<PhysicalPlan> plans) {
    for (int i = 0; i < plans.size(); i++) {
      if (finds(plans.get(i))) {
        return true;
      }
    }
    return false;
  }

  private boolean passes(Expr node) {
    if (skipsScanValues && (ScanValues.isSubquery(node) || (isInScan && ScanValues.isCall(node)))) {
      return false;
    }
    if (node instanceof Expr.Subquery subquery) {
      met = met == null ? new ArrayList<>() : met;
      // The plan of its membership reads and computes nothing else.
      met.add(subquery.plan());
    }
    return ofExpressions != null && ofExpressions.test(node);
  }
}
