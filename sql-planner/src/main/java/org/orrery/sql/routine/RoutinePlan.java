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
 * The plan of a statement in a routine: made when the statement first runs, and again when the
 * settings, or what it uses of the catalog, are others. Thread: the session's.
 */
final class RoutinePlan {

  private final SessionAccess session;
  private final List<SqlType> parameterTypes;
  private final @Nullable Variables variables;
  private final boolean isOfCatalog;
  private @Nullable PlannedStatement plan;
  private @Nullable Catalog catalog;
  private @Nullable PlanBasis basis;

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
    PlannedStatement known = plan;
    if (known != null
        && session.catalog() == catalog
        && session.planBasis().equals(basis)
        && known.isValidIn(catalog, catalog)) {
      return known;
    }
    PlanningContext own = session.planning().with(variables);
    PlanningContext now = isOfCatalog ? own.ofCatalog() : own;
    PlannedStatement made =
        known != null && session.planBasis().equals(basis) && known.grounds().holdIn(now)
            ? known
            : session.planner().plan(statement, List.copyOf(parameterTypes), now);
    plan = made;
    catalog = now.catalog();
    basis = session.planBasis();
    return made;
  }
}
