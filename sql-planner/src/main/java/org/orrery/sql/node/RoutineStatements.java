package org.orrery.sql.node;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.pgwire.spi.ResultSink;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.node.portal.CursorRows;
import org.orrery.sql.node.portal.Execution;
import org.orrery.sql.node.portal.Portal;
import org.orrery.sql.node.portal.QueryExecution;
import org.orrery.sql.node.portal.UtilityExecution;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.sql.node.transaction.TransactionModes;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.parser.ast.UtilityStatement.Fetch;
import org.orrery.sql.parser.ast.UtilityStatement.FetchDirection;
import org.orrery.sql.session.Given;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.StatementRunner;
import org.orrery.storage.api.Snapshot;

/** A session's runner of statements of routines. */
final class RoutineStatements implements StatementRunner {

  /** A routine's statements cannot talk to the client. */
  private static final ResultSink NO_CLIENT =
      new NoRows() {
        @Override
        OrreryException noCopy(String statement) {
          return OrreryException.notSupported("cannot COPY to/from client in PL/pgSQL");
        }
      };

  private final SqlSession session;
  private final SessionTransaction transaction;

  RoutineStatements(SqlSession session, SessionTransaction transaction) {
    this.session = session;
    this.transaction = transaction;
  }

  @Override
  public PlannedStatement locked(Supplier<PlannedStatement> plans) {
    return session.access().locked(plans);
  }

  @Override
  public List<ParsedStatement> parse(String sql) {
    return session.router().statements().parseComposed(sql);
  }

  @Override
  public Kept plan(PreparableStatement statement, String sql, List<@Nullable SqlType> types) {
    return session.router().statements().planComposed(statement, sql, types);
  }

  @Override
  public long run(
      PlannedStatement plan,
      List<@Nullable Object> parameters,
      @Nullable Snapshot snapshot,
      Consumer<Batch> output) {
    transaction.modes().markRun();
    long rows = 0;
    try (QueryExecution execution = session.router().query(plan, parameters, snapshot)) {
      for (Batch batch = execution.next(); batch != null; batch = execution.next()) {
        rows += batch.size();
        output.accept(batch);
      }
      return execution.rowCount(rows);
    }
  }

  @Override
  public Result run(Statement statement, String sql, Given parameters) {
    String lone = LoneStatements.name(statement);
    if (lone != null) {
      session.access().refuseBlock(lone);
      throw OrreryException.of(
          SqlState.ACTIVE_SQL_TRANSACTION, "%s cannot be executed from a function", lone);
    }
    return execute(statement, sql, parameters);
  }

  @Override
  public Result runAlone(Statement statement, String sql) {
    return execute(statement, sql, Given.NOTHING);
  }

  private Result execute(Statement statement, String sql, Given parameters) {
    session.access().routines().leaveTrace();
    boolean hasQuery =
        statement instanceof PreparableStatement
            || statement instanceof UtilityStatement.DeclareCursor
            || statement instanceof UtilityStatement.Explain
            || statement instanceof UtilityStatement.Call
            || statement instanceof DdlStatement.CreateTableAs;
    Given around = session.access().give(hasQuery ? parameters : Given.NOTHING);
    try (Execution execution = session.router().start(statement, sql, List.of(), NO_CLIENT)) {
      List<ResultColumn> columns = execution.columns();
      var rows = new RowStore(StatementRouter.types(columns == null ? List.of() : columns));
      long count = 0;
      for (Batch batch = execution.next(); batch != null; batch = execution.next()) {
        rows.append(batch);
        count += batch.size();
      }
      return new Result(execution.tag(count), columns, rows);
    } finally {
      session.access().give(around);
    }
  }

  @Override
  public String openCursor(
      @Nullable String name,
      String sql,
      PlannedStatement plan,
      List<@Nullable Object> parameters,
      @Nullable Snapshot snapshot,
      @Nullable Boolean scroll,
      boolean isHeld) {
    String chosen = freeName(name);
    Portal cursor =
        declare(
            chosen, sql, session.router().query(plan, parameters, snapshot).forCursor(), isHeld);
    cursor.remember(new CursorRows(cursor, plan, scroll, session.access().memory()));
    return chosen;
  }

  @Override
  public String openCursor(
      @Nullable String name,
      String sql,
      List<ResultColumn> columns,
      RowStore rows,
      @Nullable Boolean scroll,
      boolean isHeld) {
    String chosen = freeName(name);
    Portal cursor = declare(chosen, sql, UtilityExecution.rows("SELECT", columns, rows), isHeld);
    cursor.remember(new CursorRows(cursor, rows.types(), scroll, session.access().memory()));
    return chosen;
  }

  private String freeName(@Nullable String name) {
    String chosen = name == null ? "<unnamed portal " + session.portals().mark() + ">" : name;
    if (session.portals().has(chosen)) {
      throw OrreryException.of(SqlState.DUPLICATE_CURSOR, "cursor \"%s\" already in use", chosen);
    }
    return chosen;
  }

  private Portal declare(String name, String sql, Execution execution, boolean isHeld) {
    var cursor =
        new Portal(
            name,
            sql,
            null,
            execution.columns(),
            execution,
            session.statementMicros(),
            true,
            isHeld);
    session.portals().declare(cursor);
    return cursor;
  }

  @Override
  public List<ResultColumn> columns(String cursor) {
    return Objects.requireNonNullElse(session.portals().cursor(cursor).columns(), List.of());
  }

  @Override
  public void closeCursor(String name) {
    session.portals().close(name);
  }

  @Override
  public Result next(String cursor, int count) {
    var fetch = new Fetch(false, FetchDirection.FORWARD, count, cursor, -1);
    Portal portal = session.portals().cursor(cursor);
    CursorRows place = portal.rows();
    if (place == null) {
      return run(fetch, "FETCH", Given.NOTHING);
    }
    List<ResultColumn> columns = Objects.requireNonNullElse(portal.columns(), List.of());
    var rows = new RowStore(StatementRouter.types(columns));
    long _ = place.fetch(fetch, rows);
    return new Result("FETCH", columns, rows);
  }

  @Override
  public QueryMemory memory() {
    return session.access().memory();
  }

  @Override
  public EvaluationContext evaluation() {
    return session.access().statement();
  }

  @Override
  public void begin() {
    transaction.beginInner(session.portals().mark());
  }

  @Override
  public void end(boolean isKept) {
    if (!isKept) {
      session.portals().closeFrom(transaction.portalMark());
    }
    transaction.endInner(isKept);
    refresh();
  }

  @Override
  public void nextTransaction(boolean isCommitted) {
    if (transaction.hasInner()) {
      throw OrreryException.of(
          SqlState.INVALID_TRANSACTION_TERMINATION,
          "cannot %s while a subtransaction is active",
          isCommitted ? "commit" : "roll back");
    }
    session.portals().beforeEnd(isCommitted);
    session.access().nextTransaction(isCommitted);
    session.portals().afterEnd();
  }

  @Override
  public void endTransaction(boolean isCommitted, boolean isChained) {
    TransactionModes modes = transaction.modes();
    TransactionModes.Chained before = modes.chained();
    nextTransaction(isCommitted);
    modes.restart(isChained ? before : modes.chained());
  }

  @Override
  public Runnable setWhile(String name, String value) {
    return name.equalsIgnoreCase("transaction_read_only")
        ? transaction
            .modes()
            .changeReadOnlyWhile(SettingCommands.isOn(session.settings(), name, List.of(value)))
        : session.settings().setWhile(name, value);
  }

  @Override
  public void refresh() {
    session.access().refresh();
  }

  @Override
  public boolean endsWithin(long nanos, Runnable work) {
    return session.cancellation().endsWithin(nanos, work);
  }

  @Override
  public void cancelHandled() {
    session.cancellation().handled();
  }
}
