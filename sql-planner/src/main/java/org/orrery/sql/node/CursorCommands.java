package org.orrery.sql.node;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.pgwire.spi.ResultSink;
import org.orrery.sql.bind.expression.Positions;
import org.orrery.sql.catalog.OidNames;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.node.literal.Literal;
import org.orrery.sql.node.portal.CursorRows;
import org.orrery.sql.node.portal.Execution;
import org.orrery.sql.node.portal.Portal;
import org.orrery.sql.node.portal.UtilityExecution;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.ast.UtilityStatement.ClosePortal;
import org.orrery.sql.parser.ast.UtilityStatement.Deallocate;
import org.orrery.sql.parser.ast.UtilityStatement.DeclareCursor;
import org.orrery.sql.parser.ast.UtilityStatement.Discard;
import org.orrery.sql.parser.ast.UtilityStatement.DiscardTarget;
import org.orrery.sql.parser.ast.UtilityStatement.Execute;
import org.orrery.sql.parser.ast.UtilityStatement.Fetch;
import org.orrery.sql.parser.ast.UtilityStatement.Prepare;
import org.orrery.sql.role.Acting;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.RoleSwitch;
import org.orrery.storage.api.RowLock;

/** PREPARE, EXECUTE, DEALLOCATE, DECLARE, FETCH, MOVE, CLOSE and DISCARD. */
final class CursorCommands {

  private final SqlSession session;
  private final Statements statements;
  private final Portals portals;
  private final SessionTransaction transaction;
  private final StatementRouter router;

  CursorCommands(
      SqlSession session,
      Statements statements,
      Portals portals,
      SessionTransaction transaction,
      StatementRouter router) {
    this.session = session;
    this.statements = statements;
    this.portals = portals;
    this.transaction = transaction;
    this.router = router;
  }

  Execution prepare(Prepare prepare, String sql) {
    var types = new ArrayList<@Nullable SqlType>();
    for (TypeName type : prepare.parameterTypes()) {
      SqlType declared = session.node().planner().type(type, session.access().planning()).type();
      types.add(declared == BuiltinTypes.UNKNOWN ? null : declared);
    }
    statements.prepare(prepare.name(), sql, prepare.statement(), types, true);
    return UtilityExecution.done("PREPARE");
  }

  Execution execute(Execute execute, ResultSink receiver) {
    PreparedStatement prepared = statements.get(execute.name());
    if (prepared.statement() == null) {
      return UtilityExecution.done("");
    }
    List<@Nullable Object> arguments = arguments(execute, prepared);
    return router.startPrepared(prepared, prepared.statement(), arguments, receiver);
  }

  /** CREATE TABLE AS EXECUTE. */
  Execution executeInto(DdlStatement.CreateTableAs create, Execute execute, ResultSink receiver) {
    PreparedStatement prepared = statements.get(execute.name());
    return router.startPrepared(
        prepared, withQuery(create, prepared), arguments(execute, prepared), receiver);
  }

  /** CREATE TABLE AS with a prepared statement's query in the place of EXECUTE. */
  static DdlStatement.CreateTableAs withQuery(
      DdlStatement.CreateTableAs create, PreparedStatement prepared) {
    if (!(prepared.statement() instanceof SelectStatement query)) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "prepared statement is not a SELECT");
    }
    return create.withQuery(query);
  }

  /** What EXECUTE gives a statement. */
  List<@Nullable Object> arguments(Execute execute, PreparedStatement prepared) {
    List<SqlType> types = statements.parameterTypes(prepared);
    if (execute.arguments().size() != types.size()) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "wrong number of parameters for prepared statement \"%s\"",
              execute.name())
          .withDetail(
              "Expected "
                  + types.size()
                  + " parameters but got "
                  + execute.arguments().size()
                  + ".");
    }
    return evaluate(execute.arguments(), types);
  }

  /** Values of expressions without inputs, converted to types as assignments do. */
  private List<@Nullable Object> evaluate(List<Expression> arguments, List<SqlType> types) {
    var values = new ArrayList<@Nullable Object>();
    for (int i = 0; i < arguments.size(); i++) {
      Literal literal = Literal.of(arguments.get(i));
      Object value =
          literal == null
              ? null
              : literal.value(types.get(i), true, session.access().statement().format());
      if (value == null) {
        break;
      }
      values.add(value);
    }
    if (values.size() == arguments.size()) {
      return values;
    }
    values.clear();
    var targets = new ArrayList<TargetItem>();
    for (int i = 0; i < arguments.size(); i++) {
      Expression argument = arguments.get(i);
      session.node().planner().checkArgument(argument, session.access().planning());
      targets.add(
          new TargetItem(
              hasType(argument) ? argument : typed(argument, types.get(i)),
              null,
              argument.position()));
    }
    var query = SelectStatement.of(QueryBody.Select.of(targets, List.of(), null, -1));
    RunningSession access = session.access();
    PlannedStatement plan = access.authorize(access.plan(query, List.of()));
    List<SqlType> given = plan.plan().types();
    for (int i = 0; i < types.size(); i++) {
      if (!session
          .node()
          .planner()
          .isAssignable(given.get(i), types.get(i).base(), access.planning())) {
        throw wrongType(i, given.get(i), types.get(i), arguments.get(i));
      }
    }
    try (Operator rows = new OperatorFactory(access.execution()).start(plan.plan())) {
      Batch batch = rows.next();
      for (int i = 0; batch != null && i < types.size(); i++) {
        values.add(
            access
                .routines()
                .conversions()
                .convert(batch.column(i).get(batch.position(0)), given.get(i), types.get(i), -1));
      }
    }
    return values;
  }

  /** Whether an expression says by itself of which type its value is. */
  private static boolean hasType(Expression argument) {
    return !(argument instanceof Expression.StringLiteral
        || argument instanceof Expression.NullLiteral);
  }

  private static Expression typed(Expression argument, SqlType wanted) {
    // A cast to a domain would cut the text to its length; an interval's says how to read it.
    boolean isCut =
        wanted.variety() == SqlType.Variety.DOMAIN && wanted.base() != BuiltinTypes.INTERVAL;
    // By its OID, since the search path need not lead to it.
    String name = OidNames.of((isCut ? wanted.base() : wanted).oid());
    TypeName type = TypeName.system(name, argument.position());
    return new Expression.TypeCast(argument, type, argument.position());
  }

  private static OrreryException wrongType(
      int index, SqlType given, SqlType wanted, Expression argument) {
    return OrreryException.of(
            SqlState.DATATYPE_MISMATCH,
            "parameter $%d of type %s cannot be coerced to the expected type %s",
            index + 1,
            TypeNames.format(given, -1),
            TypeNames.format(wanted, -1))
        .withHint("You will need to rewrite or cast the expression.")
        .at(Positions.start(argument));
  }

  Execution deallocate(Deallocate deallocate) {
    String name = deallocate.name();
    if (name == null) {
      statements.closeAll();
      return UtilityExecution.done("DEALLOCATE ALL");
    }
    statements.get(name);
    statements.close(name);
    return UtilityExecution.done("DEALLOCATE");
  }

  Execution declare(DeclareCursor declare, String sql) {
    var with = declare.query().with();
    if (with != null && with.isWriting()) {
      throw OrreryException.notSupported(
          "DECLARE CURSOR must not contain data-modifying statements in WITH");
    }
    if (!declare.hold()
        && !transaction.outlastsStatement()
        && !session.access().routines().isRunning()) {
      throw OrreryException.of(
          SqlState.NO_ACTIVE_SQL_TRANSACTION,
          "DECLARE CURSOR can only be used in transaction blocks");
    }
    checkLocking(declare);
    if (declare.hold()) {
      Acting.requireNoMaintenance(session.access().acting(), "create a cursor WITH HOLD");
    }
    PlannedStatement plan = session.access().planCursor(declare.query(), List.of());
    List<ResultColumn> columns = plan.columns() == null ? List.of() : plan.columns();
    short format = (short) (declare.binary() ? 1 : 0);
    var cursor =
        new Portal(
            declare.name(),
            sql,
            declare.query(),
            columns.stream().map(column -> column.in(format)).toList(),
            router.query(plan, session.access().given(), null).forCursor(),
            session.statementMicros(),
            true,
            declare.hold());
    portals.declare(cursor);
    cursor.remember(new CursorRows(cursor, plan, declare.scroll(), session.access().memory()));
    return UtilityExecution.done("DECLARE CURSOR");
  }

  /** Rows that are locked are read once and in their transaction. */
  private static void checkLocking(DeclareCursor declare) {
    if (declare.query().locking().isEmpty()) {
      return;
    }
    String strength = declare.query().locking().getFirst().strength().name();
    String lock = RowLock.valueOf(strength).sql();
    if (declare.hold()) {
      throw OrreryException.notSupported("DECLARE CURSOR WITH HOLD ... %s is not supported", lock)
          .withDetail("Holdable cursors must be READ ONLY.");
    }
    if (Boolean.TRUE.equals(declare.scroll())) {
      throw OrreryException.notSupported("DECLARE SCROLL CURSOR ... %s is not supported", lock)
          .withDetail("Scrollable cursors must be READ ONLY.");
    }
    if (Boolean.TRUE.equals(declare.insensitive())) {
      throw OrreryException.of(
              SqlState.INVALID_CURSOR_DEFINITION,
              "DECLARE INSENSITIVE CURSOR ... %s is not valid",
              lock)
          .withDetail("Insensitive cursors must be READ ONLY.");
    }
  }

  @Nullable List<ResultColumn> columns(String cursor) {
    return portals.cursor(cursor).columns();
  }

  Execution fetch(Fetch fetch) {
    Portal cursor = portals.cursor(fetch.cursor());
    List<ResultColumn> columns = cursor.columns();
    if (columns == null) {
      throw OrreryException.of(
          SqlState.INVALID_CURSOR_DEFINITION, "cursor \"%s\" does not return rows", fetch.cursor());
    }
    List<SqlType> types = StatementRouter.types(columns);
    CursorRows place = cursor.rows();
    if (place == null) {
      // A portal of the protocol, which only goes forward and is not looked back at.
      place = new CursorRows(cursor, types, false, session.access().memory());
      cursor.remember(place);
    }
    if (fetch.move()) {
      return UtilityExecution.done("MOVE " + place.fetch(fetch, null));
    }
    var rows = new RowStore(types, session.access().memory().share("FETCH"));
    try {
      return UtilityExecution.rows("FETCH " + place.fetch(fetch, rows), columns, rows);
    } catch (RuntimeException e) {
      rows.close();
      throw e;
    }
  }

  Execution close(ClosePortal close) {
    String name = close.name();
    if (name == null) {
      portals.closeAll();
      return UtilityExecution.done("CLOSE CURSOR ALL");
    }
    if (portals.cursor(name).isGiving()) {
      throw OrreryException.of(
          SqlState.INVALID_CURSOR_STATE, "cannot drop active portal \"%s\"", name);
    }
    portals.close(name);
    return UtilityExecution.done("CLOSE CURSOR");
  }

  Execution discard(Discard discard) {
    if (discard.target() == DiscardTarget.ALL) {
      if (transaction.isBlock()) {
        throw session.access().notAlone("DISCARD ALL");
      }
      portals.closeAll();
      statements.closeAll();
      statements.forgetPlans();
      RoleSwitch.reset(session.access(), RoleSwitch.SESSION, false);
      session.settings().resetAll();
      session.locks().releaseSession();
      new Drops(session.access()).dropTemporary();
      session.sequenceValues().clear();
      session.channels().unlisten(null);
      if (session.access().isAlone()) {
        // An error later in the pipeline must not bring back the former client's role and settings.
        session.access().runner().endTransaction(true, false);
      }
    } else if (discard.target() == DiscardTarget.PLANS) {
      statements.forgetPlans();
    } else if (discard.target() == DiscardTarget.TEMP) {
      new Drops(session.access()).dropTemporary();
    } else if (discard.target() == DiscardTarget.SEQUENCES) {
      session.sequenceValues().clear();
    }
    return UtilityExecution.done("DISCARD " + discard.target().name());
  }
}
