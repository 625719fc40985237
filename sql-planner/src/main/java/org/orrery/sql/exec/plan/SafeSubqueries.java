package org.orrery.sql.exec.plan;

import java.util.Set;

/**
 * Tells which subqueries on outer rows may be computed before a row asks for them, and more than
 * once. They cannot fail, and their value does not depend on the order in which rows are read.
 */
final class SafeSubqueries {

  private static final Set<String> AGGREGATES = Set.of("min", "max", "count");

  private SafeSubqueries() {}

  /** Whether a subquery is such a value. Of an ARRAY, only the order of elements may vary. */
  static boolean isValue(Expr.Subquery subquery) {
    return switch (subquery.kind()) {
          case SCALAR -> isOneRow(subquery.plan());
          case ARRAY -> true;
          case EXISTS, ANY, ALL -> false;
        }
        && !Plans.has(subquery.plan(), node -> !isSafe(node))
        && !Plans.hasExpression(subquery.plan(), node -> !isSafe(node));
  }

  private static boolean isOneRow(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project -> isOneRow(project.input());
      case PhysicalPlan.KeyedRows keyed -> isOneRow(keyed.each());
      case PhysicalPlan.HashAggregate groups ->
          groups.keys().isEmpty() && groups.groupingSets().size() == 1;
      default -> false;
    };
  }

  private static boolean isSafe(PhysicalPlan node) {
    return switch (node) {
      case PhysicalPlan.TableScan _, PhysicalPlan.Filter _, PhysicalPlan.Project _ -> true;
      case PhysicalPlan.HashJoin _, PhysicalPlan.Append _, PhysicalPlan.KeyedRows _ -> true;
      case PhysicalPlan.HashAggregate groups ->
          groups.calls().stream()
              .map(AggregateCall::function)
              .allMatch(
                  each -> each.schema().equals("pg_catalog") && AGGREGATES.contains(each.name()));
      default -> false;
    };
  }

  private static boolean isSafe(Expr node) {
    return switch (node) {
      case Expr.Input _, Expr.Constant _, Expr.Parameter _, Expr.Outer _, Expr.Relabel _ -> true;
      case Expr.And _, Expr.Or _, Expr.Not _, Expr.IsNull _ -> true;
      case Expr.Call(var function, var _, var _) ->
          function.isLeakproof() && !function.isVolatile() && !function.runsStatements();
      default -> false;
    };
  }
}
