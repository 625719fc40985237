package org.orrery.sql.node;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.BackendSession.StatementDescription;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.node.literal.SharedStatement;
import org.orrery.sql.node.portal.Portal;
import org.orrery.sql.node.transaction.Cancellation;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.sql.node.transaction.SessionTransaction.State;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.Statement;

/**
 * Serves the steps of the extended protocol that come before Execute, as {@link SqlSession} hands
 * them on. Thread: the session's.
 */
final class Preparations {

  private final SqlSession session;
  private final RunningSession access;
  private final Statements statements;
  private final SessionTransaction transaction;
  private final Cancellation cancellation;

  Preparations(SqlSession session, Statements statements, SessionTransaction transaction) {
    this.session = session;
    this.access = session.access();
    this.statements = statements;
    this.transaction = transaction;
    this.cancellation = session.cancellation();
  }

  void parse(String name, String sql, int[] parameterTypes) {
    cancellation.begin(session.settings().number("statement_timeout"));
    try {
      prepare(name, sql, parameterTypes);
      try {
        cancellation.checkRequest();
      } catch (OrreryException e) {
        statements.close(name);
        throw e;
      }
    } finally {
      cancellation.end();
    }
  }

  private void prepare(String name, String sql, int[] parameterTypes) {
    SharedStatement recognized = statements.recognize(name, sql, parameterTypes);
    if (recognized != null) {
      beginParsed(recognized.statement());
      if (statements.prepareRecognized(sql, recognized)) {
        return;
      }
    }
    PreparedStatement known = statements.recall(sql);
    if (known != null) {
      beginParsed(known.statement());
      if (statements.prepareRecalled(name, known, parameterTypes)) {
        return;
      }
    }
    List<ParsedStatement> parsed = statements.parse(sql);
    if (parsed.size() > 1) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR, "cannot insert multiple commands into a prepared statement");
    }
    Statement statement = parsed.isEmpty() ? null : parsed.getFirst().statement();
    beginParsed(statement);
    parsed.forEach(each -> each.notices().forEach(session.notices()::send));
    statements.prepare(name, sql, statement, statements.types(parameterTypes), false);
    if (name.isEmpty() && statement != null) {
      statements.rememberUnnamed(parsed.getFirst());
    }
    if (statement instanceof PreparableStatement && parsed.getFirst().notices().isEmpty()) {
      statements.rememberIfLong(statements.get(name));
    }
  }

  private void beginParsed(@Nullable Statement statement) {
    TransactionCommands.checkNotFailed(transaction, statement);
    transaction.ensure(session.statementMicros());
    access.newStatement(session.statementMicros());
  }

  void bind(
      String portal,
      String statement,
      short[] parameterFormats,
      List<byte @Nullable []> values,
      short[] resultFormats) {
    PreparedStatement prepared = statements.get(statement);
    session.log().arrived(prepared.sql());
    TransactionCommands.checkNotFailed(transaction, prepared.statement());
    transaction.ensure(session.node().clock().wallMicros());
    access.newStatement(session.statementMicros());
    // The plan may be made anew here.
    cancellation.begin(session.settings().number("statement_timeout"));
    List<@Nullable Object> parameters;
    List<ResultColumn> columns;
    try {
      parameters =
          Parameters.read(
              portal,
              prepared,
              statements.parameterTypes(prepared),
              parameterFormats,
              values,
              access.statement().format());
      if (prepared.latest().hasUncheckedConstants) {
        session.notices().dropDuring(() -> statements.checkConstants(prepared));
      }
      columns = session.router().columns(prepared);
      cancellation.checkRequest();
    } finally {
      cancellation.end();
    }
    List<ResultColumn> formatted =
        columns == null ? null : Parameters.formats(columns, resultFormats);
    session
        .portals()
        .put(
            new Portal(
                portal,
                prepared.sql(),
                prepared.statement(),
                formatted,
                null,
                session.statementMicros(),
                false,
                false),
            prepared,
            parameters);
  }

  StatementDescription describeStatement(String name) {
    PreparedStatement prepared = statements.get(name);
    if (transaction.state() == State.FAILED && prepared.columns() != null) {
      TransactionCommands.checkNotFailed(transaction, prepared.statement());
    }
    cancellation.begin(session.settings().number("statement_timeout"));
    try {
      List<ResultColumn> columns = session.router().columns(prepared);
      cancellation.checkRequest();
      return new StatementDescription(
          prepared.parameterTypes().stream().mapToInt(SqlType::oid).toArray(), columns);
    } finally {
      cancellation.end();
    }
  }
}
