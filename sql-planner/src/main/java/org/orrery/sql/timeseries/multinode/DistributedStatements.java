package org.orrery.sql.timeseries.multinode;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.Definition;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.session.Given;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.StatementRunner;
import org.orrery.sql.timeseries.hypertable.DataNodes;
import org.orrery.storage.api.cluster.NodeStatus;

/**
 * {@code distributed_exec}. All nodes share one catalog, so a statement runs once for all of them.
 * TimescaleDB's users have usually run the same statement on the access node just before: an object
 * that is there already, or gone already, is therefore no error. Thread: the session's.
 */
final class DistributedStatements {
  private static final Set<SqlState> EXISTS =
      EnumSet.of(
          SqlState.DUPLICATE_OBJECT,
          SqlState.DUPLICATE_TABLE,
          SqlState.DUPLICATE_SCHEMA,
          SqlState.DUPLICATE_FUNCTION,
          SqlState.DUPLICATE_DATABASE);
  private static final Set<SqlState> IS_MISSING =
      EnumSet.of(
          SqlState.UNDEFINED_OBJECT,
          SqlState.UNDEFINED_TABLE,
          SqlState.INVALID_SCHEMA_NAME,
          SqlState.UNDEFINED_FUNCTION,
          SqlState.INVALID_CATALOG_NAME);

  private final EvaluationContext context;
  private final SessionAccess session;

  DistributedStatements(EvaluationContext context) {
    this.context = context;
    this.session = SessionAccess.of(context);
  }

  /**
   * Runs statements with the rights of the current role.
   *
   * @param nodeList an array of names; null for all nodes
   */
  void run(@Nullable String sql, @Nullable Object nodeList, boolean isTransactional) {
    if (sql == null) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "empty command string");
    }
    if (!isTransactional) {
      session.refuseBlock("distributed_exec()");
    }
    boolean isForAll = nodeList == null || namesAll(nodeList);
    try {
      List<ParsedStatement> statements = PgParser.parse(sql);
      statements.forEach(each -> check(each.statement(), isForAll));
      for (ParsedStatement each : statements) {
        run(repeatable(each.statement()), sql, !isTransactional && statements.size() == 1);
      }
    } catch (OrreryException e) {
      throw e.position() == OrreryException.NO_POSITION ? e : e.within(sql, e.position());
    }
  }

  /** Whether a list has all nodes, or all but the leader, which TimescaleDB calls access node. */
  private boolean namesAll(Object nodeList) {
    DataNodes nodes = DataNodes.of(context);
    List<String> listed = nodes.listed(nodeList, BuiltinTypes.NAME);
    if (listed.isEmpty()) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid data nodes list")
          .withDetail("The array of data nodes cannot be empty.");
    }
    return nodes.statuses().stream()
        .allMatch(each -> each.role() == NodeStatus.Role.LEADER || listed.contains(each.name()));
  }

  private static void check(Statement statement, boolean isForAll) {
    boolean changesRows =
        (statement instanceof PreparableStatement && !(statement instanceof SelectStatement))
            || statement instanceof UtilityStatement.Copy
            || is(statement, "TRUNCATE");
    if (changesRows) {
      throw OrreryException.notSupported("distributed_exec() cannot change rows")
          .withDetail("A data node has no rows of its own: every table is the same on all nodes.")
          .withHint("Run the statement itself, once.");
    }
    if (statement instanceof UtilityStatement.Transaction) {
      throw OrreryException.notSupported("distributed_exec() cannot run transaction commands");
    }
    if (!isForAll && !is(statement, "CREATE") && !is(statement, "GRANT")) {
      throw OrreryException.notSupported("this statement cannot run on some of the data nodes")
          .withDetail("All nodes share one catalog.")
          .withHint("Leave out the list of nodes.");
    }
  }

  private static boolean is(Statement statement, String verb) {
    return statement instanceof Definition definition && definition.tag().startsWith(verb);
  }

  /** The errors by which a statement says that it has run before. */
  private static Set<SqlState> errorsIfDone(Statement statement) {
    return switch (statement) {
      case AlterStatement.AddEnumValue _ -> EXISTS;
      // Skipping a statement of several commands could skip one that is not done.
      case AlterStatement.AlterTable alter
          when alter.commands().size() == 1
              && alter.commands().getFirst() instanceof AlterTableCommand.AddConstraint ->
          // The name of a key's index may belong to any relation, so that error says nothing.
          EnumSet.of(SqlState.DUPLICATE_OBJECT);
      default -> is(statement, "CREATE") ? EXISTS : is(statement, "DROP") ? IS_MISSING : Set.of();
    };
  }

  /** Gives IF EXISTS or IF NOT EXISTS to each command of an ALTER TABLE that adds or drops. */
  private static Statement repeatable(Statement statement) {
    if (!(statement instanceof AlterStatement.AlterTable alter)) {
      return statement;
    }
    List<AlterTableCommand> commands =
        alter.commands().stream().map(DistributedStatements::repeatableCommand).toList();
    return new AlterStatement.AlterTable(
        alter.kind(), alter.name(), alter.only(), alter.ifExists(), commands, alter.position());
  }

  private static AlterTableCommand repeatableCommand(AlterTableCommand command) {
    return switch (command) {
      case AlterTableCommand.AddColumn(var column, _, boolean cascade, int position) ->
          new AlterTableCommand.AddColumn(column, true, cascade, position);
      case AlterTableCommand.DropColumn(String column, _, boolean cascade, int position) ->
          new AlterTableCommand.DropColumn(column, true, cascade, position);
      case AlterTableCommand.DropConstraint(String name, _, boolean cascade, int position) ->
          new AlterTableCommand.DropConstraint(name, true, cascade, position);
      default -> command;
    };
  }

  private void run(Statement statement, String sql, boolean isAlone) {
    StatementRunner runner = session.runner();
    Set<SqlState> done = errorsIfDone(statement);
    try {
      if (isAlone) {
        var _ = runner.runAlone(statement, sql);
      } else if (done.isEmpty()) {
        var _ = runner.run(statement, sql, Given.NOTHING);
      } else {
        runInSubtransaction(runner, statement, sql);
      }
    } catch (OrreryException e) {
      if (!done.contains(e.state())) {
        throw e;
      }
      context.notice(Notice.notice(e.state(), e.message() + ", skipping"));
    }
  }

  private static void runInSubtransaction(StatementRunner runner, Statement statement, String sql) {
    boolean isKept = false;
    runner.begin();
    try {
      var _ = runner.run(statement, sql, Given.NOTHING);
      isKept = true;
    } finally {
      runner.end(isKept);
    }
  }
}
