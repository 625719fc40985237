package org.orrery.sql.exec.plan;

/**
 * The values in a scan's conditions that count as constants, although they call a user's function
 * or are subqueries. Row policies are full of them: {@code tenant = current_tenant()}, {@code owner
 * = (SELECT user_id())}. A scan computes them for its start, not for each row.
 */
public final class ScanValues {

  private ScanValues() {}

  /** Whether a node calls a user's function that is not volatile, with arguments of no row. */
  public static boolean isCall(Expr node) {
    return node instanceof Expr.Call call && call.function().runsStatements() && readsNoRow(call);
  }

  /** Whether all subqueries of an expression, if it has any, are such values. */
  public static boolean areAllSubqueries(Expr expression) {
    return !Exprs.has(expression, node -> node instanceof Expr.Subquery && !isSubquery(node));
  }

  /** Whether a node is a subquery without tables that runs once, wherever it stands. */
  public static boolean isSubquery(Expr node) {
    return node instanceof Expr.Subquery subquery
        && subquery.kind() == Expr.Subquery.Kind.SCALAR
        && subquery.plan() instanceof PhysicalPlan.Spool
        && isOneRow(subquery.plan());
  }

  private static boolean readsNoRow(Expr value) {
    return Exprs.all(
        value,
        node -> !(node instanceof Expr.Input || node instanceof Expr.Held) && isSteady(node));
  }

  private static boolean isOneRow(PhysicalPlan plan) {
    boolean isOne =
        switch (plan) {
          case PhysicalPlan.Spool spool -> isOneRow(spool.input());
          case PhysicalPlan.Project project -> isOneRow(project.input());
          case PhysicalPlan.Values values -> values.rows().size() == 1;
          default -> false;
        };
    return isOne
        && !Exprs.any(Plans.expressions(plan), each -> !Exprs.all(each, ScanValues::isSteady));
  }

  private static boolean isSteady(Expr node) {
    return !(node instanceof Expr.Outer
        || node instanceof Expr.Subquery
        || Exprs.isVolatileCall(node));
  }
}
