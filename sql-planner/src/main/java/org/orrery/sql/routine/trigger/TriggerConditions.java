package org.orrery.sql.routine.trigger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.session.SessionAccess;

/** The WHEN conditions of triggers, which a session keeps bound until the catalog changes. */
public final class TriggerConditions {

  private record Key(int tableOid, String sql) {}

  private final SessionAccess session;
  private final Map<Key, Expr> bound = new HashMap<>();
  private @Nullable Catalog boundIn;

  public TriggerConditions(SessionAccess session) {
    this.session = session;
  }

  static TriggerConditions of(SessionAccess session) {
    return session.part(TriggerConditions.class);
  }

  /** A condition over the former row followed by the new one, which the current role may run. */
  Expr condition(Relation table, String sql) {
    Expr condition = bound(table, sql);
    session.authorizeCalls(List.of(condition));
    return condition;
  }

  /** OIDs of the volatile functions of users that a condition calls. Needs no privilege. */
  List<Integer> volatileRoutines(Relation table, String sql) {
    var routines = new ArrayList<Integer>();
    Exprs.visit(
        bound(table, sql),
        node -> {
          FunctionDef function = Exprs.called(node);
          if (function != null && function.isVolatile() && function.runsStatements()) {
            routines.add(function.oid());
          }
        });
    return routines;
  }

  @SuppressWarnings("ReferenceEquality") // Each version of the catalog is one object.
  private Expr bound(Relation table, String sql) {
    if (boundIn != session.catalog()) {
      boundIn = session.catalog();
      bound.clear();
    }
    return bound.computeIfAbsent(
        new Key(table.oid(), sql), _ -> session.planner().when(table, sql, session.planning()));
  }
}
