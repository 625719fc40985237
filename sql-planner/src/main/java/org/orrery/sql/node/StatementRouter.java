package org.orrery.sql.node;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.ReadWaits;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.pgwire.spi.ResultSink;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.EventTriggerEntry;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.command.CommandRunner;
import org.orrery.sql.copy.CopyCommand;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.node.portal.Execution;
import org.orrery.sql.node.portal.QueryExecution;
import org.orrery.sql.node.portal.UtilityExecution;
import org.orrery.sql.node.transaction.PlanLocks;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.Definition;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.role.Acting;
import org.orrery.sql.routine.CallCommand;
import org.orrery.sql.routine.Row;
import org.orrery.sql.routine.event.EventTriggers;
import org.orrery.sql.session.Given;
import org.orrery.sql.session.PlanVariants;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.storage.api.Snapshot;

/** Sends each statement to what runs it. Thread: the session's. */
final class StatementRouter {

  private final SqlSession session;
  private final Statements statements;
  private final Portals portals;
  private final SessionTransaction transaction;
  private final TransactionCommands transactions;
  private final SettingCommands settings;
  private final CursorCommands cursors;
  private final ExplainCommand explain;
  private final CommandRunner commands;

  StatementRouter(
      SqlSession session, Statements statements, Portals portals, SessionTransaction transaction) {
    this.session = session;
    this.statements = statements;
    this.portals = portals;
    this.transaction = transaction;
    this.transactions = new TransactionCommands(session, portals, transaction);
    this.settings = new SettingCommands(session, transaction);
    this.cursors = new CursorCommands(session, statements, portals, transaction, this);
    this.explain = new ExplainCommand(session, statements, cursors);
    this.commands = new CommandRunner(session.access());
  }

  /** The prepared statements and remembered plans. */
  Statements statements() {
    return statements;
  }

  /** The columns a prepared statement gives; null for no rows. */
  @Nullable List<ResultColumn> columns(PreparedStatement prepared) {
    Statement statement = prepared.statement();
    if (statement instanceof UtilityStatement.Call call) {
      List<ResultColumn> columns = outputColumns(statements.planCall(prepared, call));
      return columns.isEmpty() ? null : columns;
    }
    return statement instanceof PreparableStatement
        ? statements.columns(prepared)
        : statement == null ? null : utilityColumns(statement);
  }

  private @Nullable List<ResultColumn> utilityColumns(Statement statement) {
    return switch (statement) {
      case UtilityStatement.ShowVariable show -> settings.columns(show);
      case UtilityStatement.Explain explained -> ExplainCommand.columns(explained);

      case UtilityStatement.Fetch fetch when !fetch.move() -> cursors.columns(fetch.cursor());
      case UtilityStatement.Execute execute -> columns(statements.get(execute.name()));
      default -> null;
    };
  }

  /** Columns of a FETCH from a binary cursor keep the cursor's formats; all others are text. */
  List<ResultColumn> withCursorFormats(Statement statement, List<ResultColumn> columns) {
    if (statement instanceof UtilityStatement.Fetch fetch) {
      return Objects.requireNonNullElse(cursors.columns(fetch.cursor()), columns);
    }
    return columns;
  }

  /** Starts a prepared statement with its parameters. */
  Execution startPrepared(
      PreparedStatement prepared,
      Statement statement,
      List<@Nullable Object> parameters,
      ResultSink receiver) {
    if (statement instanceof PreparableStatement preparable && !preparable.isSelectInto()) {
      PlannedStatement plan =
          statements.plan(prepared, preparable, each -> prepared.valuesFor(each, parameters));
      SharedPlans.SharedPlan shared = prepared.latest().shared;
      return query(plan, shared == null ? parameters : shared.values());
    }
    if (statement instanceof UtilityStatement.Call call) {
      return call(statements.planCall(prepared, call), parameters);
    }
    RunningSession access = session.access();
    Given around = access.give(new Given(prepared.parameterTypes(), null, () -> parameters));
    try {
      return start(statement, prepared.sql(), parameters, receiver);
    } finally {
      access.give(around);
    }
  }

  /**
   * Starts a statement that came as text, if it can be with a plan that it shares with others which
   * differ in literals only.
   */
  Execution start(SimpleQueries.Part part, ResultSink receiver) {
    SharedPlans.SharedPlan plan = statements.share(part);
    if (plan == null) {
      return start(part.written().get(), part.text(), List.of(), receiver);
    }
    return part.like() instanceof UtilityStatement.Call
        ? call(plan.plan(), plan.values())
        : query(plan.plan(), plan.values());
  }

  /** Starts a statement. Utility statements run to their end here. */
  Execution start(
      Statement statement, String sql, List<@Nullable Object> parameters, ResultSink receiver) {
    return switch (statement) {
      case PreparableStatement preparable -> {
        if (preparable.isSelectInto()) {
          yield UtilityExecution.done(run(statement));
        }
        PlannedStatement plan = statements.plan(preparable, sql, List.of(), PlanLocks.Run.ANY);
        if (plan.parameterTypes().size() > parameters.size()) {
          throw OrreryException.of(
              SqlState.UNDEFINED_PARAMETER, "there is no parameter $%d", parameters.size() + 1);
        }
        yield query(plan, parameters);
      }
      case UtilityStatement utility -> utility(utility, sql, receiver);
      case DdlStatement.CreateTableAs create
          when create.query() instanceof UtilityStatement.Execute execute ->
          cursors.executeInto(create, execute, receiver);
      default -> UtilityExecution.done(run(statement));
    };
  }

  private Execution utility(UtilityStatement statement, String sql, ResultSink receiver) {
    String lasting = lasting(statement);
    if (lasting != null) {
      Acting.requireNoMaintenance(session.access().acting(), "execute " + lasting);
    }
    return switch (statement) {
      case UtilityStatement.Transaction control -> transactions.run(control);
      case UtilityStatement.SetTransaction modes -> transactions.setModes(modes);
      case UtilityStatement.VariableStatement variable -> settings.run(variable);
      case UtilityStatement.ShowVariable show -> settings.show(show);
      case UtilityStatement.Prepare prepare -> cursors.prepare(prepare, sql);
      case UtilityStatement.Execute execute -> cursors.execute(execute, receiver);
      case UtilityStatement.Deallocate deallocate -> cursors.deallocate(deallocate);
      case UtilityStatement.DeclareCursor declare -> cursors.declare(declare, sql);
      case UtilityStatement.Fetch fetch -> cursors.fetch(fetch);
      case UtilityStatement.ClosePortal close -> cursors.close(close);
      case UtilityStatement.Discard discard -> cursors.discard(discard);
      case UtilityStatement.Explain explained -> {
        transaction.modes().markRun();
        yield explain.run(explained);
      }
      case UtilityStatement.Call call -> call(call);
      case UtilityStatement.Listen listen -> {
        if (session.client().isBackground()) {
          throw OrreryException.notSupported("cannot execute LISTEN within a background process");
        }
        session.channels().listen(listen.channel());
        yield UtilityExecution.done("LISTEN");
      }
      case UtilityStatement.Unlisten unlisten -> {
        session.channels().unlisten(unlisten.channel());
        yield UtilityExecution.done("UNLISTEN");
      }
      case UtilityStatement.Notify notify -> {
        String payload = Objects.requireNonNullElse(notify.payload(), "");
        session.channels().send(notify.channel(), payload);
        yield UtilityExecution.done("NOTIFY");
      }
      case UtilityStatement.Copy copy -> {
        transaction.modes().markRun();
        if (copy.from()) {
          portals.beforeWrite();
        }
        var command = new CopyCommand(session.access(), statements::planInternal);
        yield UtilityExecution.done(cancellable(() -> command.run(copy, receiver)));
      }
      default -> UtilityExecution.done(run(statement));
    };
  }

  /** What a statement is called that changes the session beyond the work it is part of, or null. */
  private static @Nullable String lasting(UtilityStatement statement) {
    return switch (statement) {
      case UtilityStatement.Prepare _ -> "PREPARE";
      case UtilityStatement.Deallocate _ -> "DEALLOCATE";
      case UtilityStatement.ClosePortal _ -> "CLOSE";
      case UtilityStatement.Discard _ -> "DISCARD";
      case UtilityStatement.Listen _ -> "LISTEN";
      case UtilityStatement.Unlisten _ -> "UNLISTEN";
      default -> null;
    };
  }

  /**
   * CALL with the parameters of the routine that it stands in, which the procedure must not see.
   */
  private Execution call(UtilityStatement.Call call) {
    Given given = session.access().give(Given.NOTHING);
    PlannedStatement plan =
        new CallCommand(session.access()).plan(call, new ArrayList<>(given.types()), given.names());
    return call(plan, given.values().get());
  }

  /** CALL gives a procedure's output arguments as a row. */
  private Execution call(PlannedStatement plan, List<@Nullable Object> parameters) {
    transaction.modes().markRun();
    var command = new CallCommand(session.access());
    boolean isAtomic = transaction.isBlock() || session.access().routines().isAtomic();
    Row outputs = command.run(plan, parameters, isAtomic);
    if (outputs == null) {
      return UtilityExecution.done("CALL");
    }
    var rows = new RowStore(outputs.types());
    int _ = rows.appendRow(outputs.vectors(), 0);
    return UtilityExecution.rows("CALL", outputColumns(plan), rows);
  }

  private static List<ResultColumn> outputColumns(PlannedStatement plan) {
    RoutineEntry procedure = CallCommand.procedure(plan);
    return procedure == null || !(Plans.onlyExpression(plan.plan()) instanceof Expr.Call call)
        ? List.of()
        : call.function().outputs().stream()
            .map(output -> ResultColumn.of(output.name(), output.type()))
            .toList();
  }

  private String run(Statement statement) {
    boolean needsBlock =
        statement instanceof UtilityStatement.Lock
            || statement instanceof UtilityStatement.SetConstraints;
    if (!needsBlock && !(statement instanceof UtilityStatement.Checkpoint)) {
      // These three read no rows, so SET TRANSACTION may follow them.
      transaction.modes().markRun();
    }
    boolean isBlock =
        (needsBlock ? transaction.outlastsStatement() : transaction.isBlock())
            || session.access().routines().isAtomic();
    Supplier<String> command =
        () ->
            EventTriggers.of(session.access())
                .around(statement, () -> cancellable(() -> commands.run(statement, isBlock)));
    if (!(statement instanceof Definition)) {
      return transaction.races().run(command);
    }
    // Triggers must not fire twice.
    boolean isRepeatable =
        !(statement instanceof DdlStatement.Truncate && hasTruncateTriggers())
            && transaction.catalog().current().all(EventTriggerEntry.class).isEmpty();
    return transaction.races().define(command, isRepeatable);
  }

  private String cancellable(Supplier<String> command) {
    return ReadWaits.cancellable(session.cancellation()::check, command);
  }

  private boolean hasTruncateTriggers() {
    return transaction.catalog().current().all(TriggerEntry.class).stream()
        .anyMatch(trigger -> trigger.events().contains(TriggerEntry.Event.TRUNCATE));
  }

  /** Starts a planned statement. */
  private Execution query(PlannedStatement plan, List<@Nullable Object> parameters) {
    return query(plan, parameters, null);
  }

  /** Starts a planned statement on a snapshot; null for a new one. */
  QueryExecution query(
      PlannedStatement general, List<@Nullable Object> parameters, @Nullable Snapshot snapshot) {
    RunningSession access = session.access();
    PlannedStatement plan = variant(general, parameters);
    access.authorize(plan);
    access.beforeRun(plan);
    transaction.modes().markRun();
    Snapshot read =
        snapshot != null
            ? plan.snapshotUnder(snapshot, transaction.storage())
            : plan.onlyAppends() ? transaction.storage().snapshotToAppend() : access.snapshot();
    return new QueryExecution(plan, access.execution(parameters, read), portals.running());
  }

  /** The plan that runs for some parameters, with its relations locked as the general one's are. */
  PlannedStatement variant(PlannedStatement general, List<@Nullable Object> parameters) {
    PlanVariants variants = general.variants();
    if (variants == null || parameters.size() < general.parameterTypes().size()) {
      return general;
    }
    RunningSession access = session.access();
    access.authorize(general);
    CatalogValue known = access.catalog();
    PlannedStatement plan;
    try (ExecutionContext values = access.executionOfValues(parameters)) {
      plan = variants.of(new OperatorFactory(values).expressions(), access.planning());
    }
    return plan != null
            && plan.parameterTypes().equals(general.parameterTypes())
            && Objects.equals(plan.columns(), general.columns())
            && access.planLocks().lockVariant(plan, _ -> parameters, known)
        ? plan
        : general;
  }

  /** Types of a statement's columns. */
  static List<SqlType> types(List<ResultColumn> columns) {
    var types = new SqlType[columns.size()];
    Arrays.setAll(types, i -> columns.get(i).type());
    return List.of(types);
  }
}
