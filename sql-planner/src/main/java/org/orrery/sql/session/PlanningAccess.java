package org.orrery.sql.session;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.ShownQueries;
import org.orrery.sql.privilege.RequiredPrivileges;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.role.Acting;
import org.orrery.sql.role.SecuredObject;
import org.orrery.storage.api.Snapshot;

/**
 * Plans statements and checks the rights to run them, in the name of the current role or of
 * another. Thread: the session's.
 */
public interface PlanningAccess extends SessionInfo {

  @Override
  CatalogValue catalog();

  /**
   * Does work in the name of a role: its rights count, and the work cannot switch to another role.
   * Settings that change during maintenance are set back.
   */
  <T> T actingAs(int roleOid, Acting.Reason reason, Supplier<T> work);

  /**
   * Does what {@link #actingAs(int, Acting.Reason, Supplier)} does with work that gives nothing.
   */
  default void actingAs(int roleOid, Acting.Reason reason, Runnable work) {
    Object _ =
        actingAs(
            roleOid,
            reason,
            () -> {
              work.run();
              return reason;
            });
  }

  /** Evaluates stored expressions of an object for maintenance, in the name of its owner. */
  default void maintain(Relation object, Runnable work) {
    actingAs(SecuredObject.of(catalog(), object).owner(), Acting.Reason.MAINTENANCE, work);
  }

  /** The planner. */
  StatementPlanner planner();

  /** The context for a plan that is made now. */
  PlanningContext planning();

  /** The basis of a plan that is made now. */
  PlanBasis planBasis();

  /** An execution of a plan with the client's parameters of the running utility statement. */
  ExecutionContext execution();

  /** An execution of expressions that read no tables. It begins no transaction in storage. */
  ExecutionContext executionOfValues(List<@Nullable Object> parameters);

  /** An execution of an internal plan. */
  ExecutionContext execution(List<@Nullable Object> parameters, Snapshot snapshot);

  /** Sends a notice to the client. */
  default void notice(Notice notice) {
    planning().evaluation().notice(notice);
  }

  /** Plans a statement and locks what it reads and writes, until the transaction ends. */
  default PlannedStatement plan(
      PreparableStatement statement, List<@Nullable SqlType> parameterTypes) {
    return plan(statement, parameterTypes, planning().reader());
  }

  /** Plans a statement for the rows that another role may see. */
  PlannedStatement plan(
      PreparableStatement statement, List<@Nullable SqlType> parameterTypes, RowReader reader);

  /**
   * Plans a statement of the server's own that comes again and again, such as the check of a
   * foreign key. The plan is remembered.
   */
  PlannedStatement planOwn(String sql, List<SqlType> parameterTypes);

  /**
   * Plans a query that will not run now, as a new view's: with the session's names, and without
   * policies.
   */
  PlannedStatement planView(SelectStatement query);

  /** Plans a query that the catalog keeps, or a statement that the server makes of one. */
  PlannedStatement planStored(
      PreparableStatement query, List<@Nullable SqlType> types, RowReader reader);

  /** Plans the query of a cursor, whose rows WHERE CURRENT OF finds again. */
  PlannedStatement planCursor(PreparableStatement query, List<@Nullable SqlType> parameterTypes);

  /**
   * Plans a query that a function is given as text, and checks the caller's rights to run it. An
   * error names that text, as its position is not in the calling statement.
   *
   * @throws OrreryException {@code 42P11} for a text that is not one SELECT, {@code 0A000} for one
   *     that writes or locks rows
   */
  default PlannedStatement planGiven(String sql) {
    try {
      List<ParsedStatement> parsed = PgParser.parse(sql);
      if (parsed.size() == 1 && parsed.getFirst().statement() instanceof SelectStatement query) {
        PlannedStatement plan = plan(query, List.of());
        plan.requireOnlyReading();
        return authorize(plan);
      }
    } catch (OrreryException e) {
      throw e.position() == OrreryException.NO_POSITION
          ? e.withContext("SQL statement \"" + sql + "\"")
          : e.at(OrreryException.NO_POSITION).within(sql, e.position());
    }
    throw OrreryException.of(
        SqlState.INVALID_CURSOR_DEFINITION, "cannot open non-SELECT query as cursor");
  }

  /** Refuses with {@code 42501} to run a statement of the user's for which a right is missing. */
  default PlannedStatement authorize(PlannedStatement plan) {
    permissions().check(plan.privileges());
    return plan;
  }

  /**
   * Refuses with {@code 42501} a plan that the server has made for itself over expressions of a
   * table when the role may not call one of their functions.
   */
  default PlannedStatement authorizeCalls(PlannedStatement plan) {
    authorizeCalls(plan.privileges().functions());
    return plan;
  }

  /** Checks the right to call the functions of expressions that are evaluated outside of a plan. */
  default void authorizeCalls(List<Expr> expressions) {
    Set<Integer> functions = new HashSet<>();
    for (Expr expression : expressions) {
      Exprs.visit(
          expression,
          node -> {
            if (node instanceof Expr.Call call) {
              functions.add(call.function().oid());
            }
          });
    }
    authorizeCalls(functions);
  }

  /** Checks the right to call functions, given by their OIDs. */
  default void authorizeCalls(Set<Integer> functions) {
    permissions().check(new RequiredPrivileges(List.of(), List.of(), functions));
  }

  @Override
  default ShownQueries shownQueries() {
    return planner()
        .shownQueries(planning().with((Variables) null).as(RowReader.SERVER).ofCatalog());
  }
}
