package org.orrery.sql.routine;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.session.PlanBasis;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.PlanningContext;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.Variables;

/**
 * The plan of a statement in a routine: made when the statement first runs, and again for other
 * settings, another role's policies, or a change in what it uses of the catalog. Thread: the
 * session's.
 */
final class RoutinePlan {

  /** A plan, and the last catalog that it has served. */
  private record Kept(PlannedStatement plan, Catalog catalog, PlanBasis basis) {}

  private final SessionAccess session;
  private final List<SqlType> parameterTypes;
  private final @Nullable Variables variables;
  private final boolean isOfCatalog;
  private final OtherPlans<Kept> others = new OtherPlans<>();
  private @Nullable Kept kept;

  /**
   * No plan yet.
   *
   * @param parameterTypes of $1, $2, …
   * @param variables further parameters by name; null for none
   * @param isOfCatalog whether the text means the same whatever the search path is
   */
  RoutinePlan(
      SessionAccess session,
      List<SqlType> parameterTypes,
      @Nullable Variables variables,
      boolean isOfCatalog) {
    this.session = session;
    this.parameterTypes = parameterTypes;
    this.variables = variables;
    this.isOfCatalog = isOfCatalog;
  }

  /** The plan, whose relations are locked. */
  PlannedStatement of(PreparableStatement statement) {
    return session.runner().locked(() -> unlocked(statement));
  }

  private PlannedStatement unlocked(PreparableStatement statement) {
    PlanBasis basis = session.planBasis();
    Kept last = kept;
    if (last != null && !last.basis.equals(basis)) {
      kept = others.exchange(last.basis, last, basis);
      if (kept == null && last.plan.grounds().holdForRole(last.basis, basis, planning())) {
        kept = new Kept(last.plan, last.catalog, basis);
      }
    }
    Kept known = kept;
    if (known != null
        && session.catalog() == known.catalog
        && known.plan.isValidIn(known.catalog, known.catalog)) {
      return known.plan;
    }
    PlanningContext now = planning();
    PlannedStatement made =
        known != null && known.plan.grounds().holdIn(now)
            ? known.plan
            : session.planner().plan(statement, List.copyOf(parameterTypes), now);
    kept = new Kept(made, now.catalog(), basis);
    return made;
  }

  private PlanningContext planning() {
    PlanningContext own = session.planning().with(variables);
    return isOfCatalog ? own.ofCatalog() : own;
  }
}
