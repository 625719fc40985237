package org.orrery.sql.node;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.ReadWaits;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.cagg.AggregateCreation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.command.table.CreateTableAsCommand;
import org.orrery.sql.command.table.MaterializedViewCommands;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.explain.ExplainOptions;
import org.orrery.sql.explain.Explanation;
import org.orrery.sql.node.portal.Execution;
import org.orrery.sql.node.portal.QueryExecution;
import org.orrery.sql.node.portal.UtilityExecution;
import org.orrery.sql.node.transaction.PlanLocks;
import org.orrery.sql.parser.ast.DdlStatement.CreateTableAs;
import org.orrery.sql.parser.ast.DdlStatement.RefreshMaterializedView;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement.DeclareCursor;
import org.orrery.sql.parser.ast.UtilityStatement.Execute;
import org.orrery.sql.parser.ast.UtilityStatement.Explain;
import org.orrery.sql.session.Given;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.table.TableRows;

/** EXPLAIN [ANALYZE]. */
final class ExplainCommand {

  private final SqlSession session;
  private final Statements statements;
  private final CursorCommands cursors;

  ExplainCommand(SqlSession session, Statements statements, CursorCommands cursors) {
    this.session = session;
    this.statements = statements;
    this.cursors = cursors;
  }

  /** The one column of its result. */
  static List<ResultColumn> columns(Explain explain) {
    boolean isJson = ExplainOptions.of(explain.options()).format() == ExplainOptions.Format.JSON;
    return List.of(ResultColumn.of("QUERY PLAN", isJson ? BuiltinTypes.JSON : BuiltinTypes.TEXT));
  }

  Execution run(Explain explain) {
    ExplainOptions options = ExplainOptions.of(explain.options());
    List<String> lines =
        switch (explain.statement()) {
          case CreateTableAs create -> creation(create, options);
          case SelectStatement select when select.isSelectInto() ->
              creation(CreateTableAsCommand.ofSelectInto(select), options);
          case RefreshMaterializedView _ when options.format() == ExplainOptions.Format.TEXT ->
              List.of("Utility statements have no plan structure");
          default -> query(explain.statement(), options, options.isAnalyze());
        };
    List<List<@Nullable String>> rows = new ArrayList<>();
    lines.forEach(line -> rows.add(List.of(line)));
    return UtilityExecution.texts("EXPLAIN", columns(explain), rows);
  }

  private List<String> query(Statement statement, ExplainOptions options, boolean isRun) {
    long started = session.node().clock().nanos();
    RunningSession access = session.access();
    PlannedStatement plan;
    List<@Nullable Object> parameters;
    if (statement instanceof Execute execute) {
      PreparedStatement prepared = statements.get(execute.name());
      parameters = cursors.arguments(execute, prepared);
      plan = statements.plan(prepared, queryOf(prepared.statement(), statement), PlanLocks.Run.ANY);
    } else {
      parameters = access.given();
      plan = statements.planInternal(queryOf(statement, statement));
    }
    plan = session.router().variant(plan, parameters);
    // As in PostgreSQL a plan shows only what its reader could run.
    access.authorize(plan);
    long planned = session.node().clock().nanos();
    PlanMeasures measures = new PlanMeasures();
    if (isRun) {
      run(plan, parameters, measures);
    }
    return lines(plan.plan(), parameters, options, measures, started, planned);
  }

  /** The plan of the query that fills a new relation, which ANALYZE does create. */
  private List<String> creation(CreateTableAs create, ExplainOptions options) {
    RunningSession access = session.access();
    if (!options.isAnalyze()) {
      return query(create.query(), options, false);
    }
    if (!(create.query() instanceof Execute execute)) {
      return create(create, options);
    }
    PreparedStatement prepared = statements.get(execute.name());
    CreateTableAs withQuery = CursorCommands.withQuery(create, prepared);
    List<@Nullable Object> parameters = cursors.arguments(execute, prepared);
    Given around = access.give(new Given(prepared.parameterTypes(), null, () -> parameters));
    try {
      return create(withQuery, options);
    } finally {
      access.give(around);
    }
  }

  private List<String> create(CreateTableAs create, ExplainOptions options) {
    RunningSession access = session.access();
    if (AggregateCreation.isAskedFor(create.options())) {
      throw create.unsupported("EXPLAIN ANALYZE of a new continuous aggregate");
    }
    access.checkWritable(create.tag());
    long started = session.node().clock().nanos();
    var lines = new ArrayList<String>();
    ToLongBiFunction<TableEntry, PhysicalPlan> filling =
        (table, rows) -> {
          long planned = session.node().clock().nanos();
          var measures = new PlanMeasures();
          ExecutionContext context = access.execution();
          context.measure(measures);
          long count = TableRows.insert(context, TableRows.target(access, table), rows);
          lines.addAll(lines(rows, access.given(), options, measures, started, planned));
          return count;
        };
    String _ =
        create.materializedView()
            ? new MaterializedViewCommands(access).create(create, filling)
            : new CreateTableAsCommand(access).run(create, filling);
    return create.withData() ? lines : query(create.query(), options, false);
  }

  private List<String> lines(
      PhysicalPlan plan,
      List<@Nullable Object> parameters,
      ExplainOptions options,
      PlanMeasures measures,
      long started,
      long planned) {
    RunningSession access = session.access();
    long ended = session.node().clock().nanos();
    try (ExecutionContext context = access.execution(parameters)) {
      // Their values say which chunks are read.
      PhysicalPlan _ = new OperatorFactory(context).afterInits(plan);
      if (options.isAnalyze()) {
        context.measure(measures);
      }
      return Explanation.of(
          plan,
          access.catalog(),
          context,
          node ->
              ReadWaits.cancellable(
                  context::checkCancelled,
                  () -> session.node().planner().rowsEstimate(node, access.planning())),
          options,
          new Explanation.Times(planned - started, options.isAnalyze() ? ended - planned : null));
    }
  }

  private static PreparableStatement queryOf(@Nullable Statement statement, Statement written) {
    return switch (statement) {
      case PreparableStatement preparable -> preparable;
      case DeclareCursor declare -> declare.query();
      case null, default -> throw written.unsupported("EXPLAIN of this statement");
    };
  }

  private void run(
      PlannedStatement plan, List<@Nullable Object> parameters, PlanMeasures measures) {
    try (QueryExecution execution = session.router().query(plan, parameters, null)) {
      execution.measure(measures);
      Batch batch = execution.next();
      while (batch != null) {
        batch = execution.next();
      }
    }
  }
}
