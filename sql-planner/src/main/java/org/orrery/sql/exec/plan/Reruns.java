package org.orrery.sql.exec.plan;

/**
 * What matters of a plan that runs again and again: for each outer row, or in each round of a
 * recursion.
 *
 * @param isRepeatable see {@link Plans#isRepeatable}
 * @param mayRewind whether its expressions may serve several runs. A subquery keeps results, which
 *     stay right only if it reads nothing but its own captured values
 * @param asksForSettings see {@link Plans#asksForSettings}
 */
public record Reruns(boolean isRepeatable, boolean mayRewind, boolean asksForSettings) {

  private static final Reruns PLAIN = new Reruns(true, true, false);

  public static Reruns of(PhysicalPlan plan) {
    // Asked each time a statement starts, and most plans need only this one walk.
    if (!new PlanSearch(Modify.class::isInstance, Exprs::mayLeaveTrace).finds(plan)) {
      return PLAIN;
    }
    return new Reruns(
        Plans.isRepeatable(plan),
        !Plans.hasExpression(
            plan, node -> node instanceof Expr.Subquery subquery && !isOnItsOwn(subquery)),
        Plans.asksForSettings(plan));
  }

  private static boolean isOnItsOwn(Expr.Subquery subquery) {
    return Plans.isRepeatable(subquery.plan())
        && Plans.unbound(subquery.plan()).stream()
            .allMatch(Plans.Binding.outerRow(subquery.correlation())::equals);
  }
}
