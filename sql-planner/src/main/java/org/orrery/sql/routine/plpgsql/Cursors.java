package org.orrery.sql.routine.plpgsql;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.routine.Contexts;
import org.orrery.sql.routine.Row;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Query;
import org.orrery.sql.session.Given;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.StatementRunner;

/** OPEN, FETCH, MOVE and CLOSE, over the session's cursors. */
final class Cursors {

  private final Frame frame;
  private final Queries queries;
  private final Assigner assigner;

  Cursors(Frame frame, Queries queries, Assigner assigner) {
    this.frame = frame;
    this.queries = queries;
    this.assigner = assigner;
  }

  void open(PlpgsqlStatement.Open open) {
    leaveTrace();
    frame.put(open.cursor(), Frame.text(open(open.cursor(), open.query(), open.scroll(), false)));
  }

  /**
   * Opens the cursor of a variable.
   *
   * @param isHeld whether it stays open when the routine commits
   * @return its name
   */
  String open(int number, Query query, @Nullable Boolean scroll, boolean isHeld) {
    String name = queries.text(frame.value(number), BuiltinTypes.REFCURSOR);
    if (name == null) {
      SimpleStatementParser.checkChangeable(frame.variable(number), OrreryException.NO_POSITION);
    }
    var opening = new Opening(name, scroll, isHeld);
    return switch (query) {
      case Query.OfCursor(int cursor, var arguments) -> {
        Variable.Cursor bound = Objects.requireNonNull(frame.variable(cursor).cursor());
        queries.assignArguments(bound, arguments);
        yield open(opening, bound.query());
      }
      case Query.Written(SqlFragment sql) -> open(opening, sql);
      case Query.Dynamic dynamic -> open(opening, queries.compose(dynamic));
    };
  }

  /** Opens a cursor that no variable has and that only goes forward; returns its name. */
  String openUnnamed(SqlFragment query, boolean isHeld) {
    SqlFragment.Planned planned = queries.within(query, () -> query.plan(frame));
    return open(
        new Opening(null, false, isHeld),
        query.sql(),
        planned.plan(),
        SqlFragment.parameters(planned, frame));
  }

  /** The same for the only statement of EXECUTE. */
  String openUnnamed(Queries.Composed composed, PreparableStatement query, boolean isHeld) {
    Queries.Bound bound = queries.within(composed, () -> queries.plan(query, composed, true));
    return open(new Opening(null, false, isHeld), composed.sql(), bound.plan(), bound.parameters());
  }

  /** The next rows of a cursor, at most {@code count}. */
  StatementRunner.Result next(String cursor, int count) {
    return frame.session().runner().next(cursor, count);
  }

  /** A cursor that a variable names may outlive the call. */
  private void leaveTrace() {
    frame.session().runner().evaluation().leaveTrace();
  }

  /** How a cursor is to be opened. */
  private record Opening(@Nullable String name, @Nullable Boolean scroll, boolean isHeld) {}

  private String open(Opening how, SqlFragment query) {
    if (givesRowsWithoutPlan(query.statement())) {
      return open(how, query.sql(), queries.run(query, 0));
    }
    if (!(query.statement() instanceof PreparableStatement)) {
      throw Queries.noCursor(Contexts.command(query.statement(), query.sql()));
    }
    SqlFragment.Planned planned;
    List<@Nullable Object> parameters;
    try {
      planned = query.planCursor(frame);
      parameters = SqlFragment.parameters(planned, frame);
    } catch (OrreryException e) {
      throw query.explained(e);
    }
    return open(how, query.sql(), planned.plan(), parameters);
  }

  private static boolean givesRowsWithoutPlan(Statement statement) {
    return statement instanceof UtilityStatement.Explain
        || statement instanceof UtilityStatement.ShowVariable
        || statement instanceof UtilityStatement.Execute
        || statement instanceof UtilityStatement.Fetch
        || statement instanceof UtilityStatement.Call;
  }

  private String open(Opening how, String sql, Queries.Result result) {
    if (result.columns() == null) {
      throw Queries.noCursor(result.command());
    }
    return frame
        .session()
        .runner()
        .openCursor(how.name(), sql, result.columns(), result.rows(), how.scroll(), how.isHeld());
  }

  private String open(
      Opening how, String sql, PlannedStatement plan, List<@Nullable Object> parameters) {
    if (plan.columns() == null) {
      throw Queries.noCursor(plan.kind().command());
    }
    try {
      frame.call().requireAllowed(plan);
    } catch (OrreryException e) {
      throw Contexts.add(e, "SQL statement \"" + sql + "\"");
    }
    return frame
        .session()
        .runner()
        .openCursor(
            how.name(), sql, plan, parameters, frame.call().snapshot(), how.scroll(), how.isHeld());
  }

  private String open(Opening how, Queries.Composed composed) {
    List<ParsedStatement> all = queries.parse(composed);
    if (all.size() != 1) {
      throw OrreryException.of(
          SqlState.INVALID_CURSOR_DEFINITION, "cannot open multi-query plan as cursor");
    }
    if (givesRowsWithoutPlan(all.getFirst().statement())) {
      return open(how, composed.sql(), queries.run(composed, 0));
    }
    if (!(all.getFirst().statement() instanceof PreparableStatement statement)) {
      throw Queries.noCursor(Contexts.command(all.getFirst().statement(), composed.sql().strip()));
    }
    TransitionTables tables = frame.transitionTables();
    PlannedStatement plan =
        queries.within(
            composed,
            () ->
                frame
                    .session()
                    .authorize(
                        tables == null
                            ? Queries.requireParameters(
                                frame.session().planCursor(statement, composed.types()), composed)
                            : tables.plan(statement, composed.types())));
    return open(how, composed.sql(), plan, composed.values());
  }

  private String name(int cursor) {
    String name = queries.text(frame.value(cursor), BuiltinTypes.REFCURSOR);
    if (name == null) {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED,
          "cursor variable \"%s\" is null",
          frame.variable(cursor).name());
    }
    return name;
  }

  void fetch(PlpgsqlStatement.Fetch fetch) {
    leaveTrace();
    long count = fetch.count();
    SqlFragment computed = fetch.computedCount();
    if (computed != null) {
      Queries.Value value = queries.evaluate(computed);
      Object number = frame.convert(value.value(), value.type(), BuiltinTypes.INT4, -1);
      if (number == null) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "relative or absolute cursor position is null");
      }
      count = (Long) number;
    }
    boolean isNext =
        fetch.targets() != null
            && fetch.direction() == UtilityStatement.FetchDirection.FORWARD
            && count == 1;
    StatementRunner.Result result =
        isNext
            ? next(name(fetch.cursor()), 1)
            : frame
                .session()
                .runner()
                .run(
                    new UtilityStatement.Fetch(
                        fetch.targets() == null,
                        fetch.direction(),
                        count,
                        name(fetch.cursor()),
                        -1),
                    "FETCH",
                    Given.NOTHING);
    Batch batch = result.rows().reader().next();
    frame.rowCount = Queries.rowCount(result);
    frame.setFound(frame.rowCount > 0);
    if (fetch.targets() != null) {
      Row shape = Row.ofResult(result.columns(), result.rows().types());
      if (batch == null) {
        assigner.assignNoRow(fetch.targets(), shape);
      } else {
        assigner.assignRow(fetch.targets(), shape.with(batch, 0));
      }
    }
  }

  void close(PlpgsqlStatement.Close close) {
    leaveTrace();
    String cursor = name(close.cursor());
    var _ =
        frame
            .session()
            .runner()
            .run(new UtilityStatement.ClosePortal(cursor, -1), "CLOSE", Given.NOTHING);
  }
}
