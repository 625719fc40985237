package org.orrery.sql.node;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.node.portal.Portal;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.parser.lexer.LoggedText;
import org.orrery.sql.parser.lexer.QueryShape;

/**
 * Measures what the client runs in a database that has {@code pg_stat_statements}. Thread: the
 * session's.
 */
final class StatementMeter {

  private static final int SHAPES_MAX = 256;
  private static final double NANOS_PER_MILLI = 1e6;

  private final SqlSession session;
  private final Statements statements;
  private final Map<String, QueryShape> shapes =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, QueryShape> eldest) {
          return size() > SHAPES_MAX;
        }
      };

  private @Nullable RoleEntry user;
  private int database;
  private long begunNanos;

  StatementMeter(SqlSession session, Statements statements) {
    this.session = session;
    this.statements = statements;
  }

  /** A statement begins, or goes on. */
  void begin() {
    Catalog catalog = session.access().catalog();
    user =
        catalog.extension(AvailableExtension.PG_STAT_STATEMENTS.sqlName()) == null
            ? null
            : catalog.role(session.access().identity().currentOid());
    if (user != null) {
      database = catalog.database().oid();
      begunNanos = session.node().clock().nanos();
    }
  }

  /** The client will ask for further rows. */
  void suspend(Portal portal, long rows) {
    if (user != null) {
      portal.addSpent(session.node().clock().nanos() - begunNanos, rows);
    }
  }

  /** A statement has ended well. */
  void end(Portal portal, String tag) {
    Statement statement = portal.statement();
    if (user == null
        || statement instanceof UtilityStatement.Prepare
        || statement instanceof UtilityStatement.Deallocate) {
      return;
    }
    long nanos = session.node().clock().nanos() - begunNanos + portal.spentNanos();
    session
        .node()
        .statistics()
        .statements()
        .add(
            user.oid(),
            database,
            shape(statement, portal.sql()),
            nanos / NANOS_PER_MILLI,
            rows(tag) + portal.spentRows());
  }

  /** Executions like a portal's have ended well together. Each has written at most one row. */
  void end(Portal model, int count, int rows) {
    if (user == null) {
      return;
    }
    double millis = (session.node().clock().nanos() - begunNanos) / NANOS_PER_MILLI / count;
    QueryShape shape = query(model.sql());
    for (int i = 0; i < count; i++) {
      session
          .node()
          .statistics()
          .statements()
          .add(user.oid(), database, shape, millis, i < rows ? 1 : 0);
    }
  }

  private QueryShape shape(@Nullable Statement statement, String sql) {
    if (statement instanceof UtilityStatement.Execute execute) {
      return query(statements.get(execute.name()).sql());
    }
    return statement instanceof PreparableStatement
        ? query(sql)
        : QueryShape.ofCommand(LoggedText.of(bare(sql)));
  }

  private QueryShape query(String sql) {
    if (sql.length() > Statements.PLAN_CHARACTERS_MAX) {
      return QueryShape.ofQuery(bare(sql));
    }
    return shapes.computeIfAbsent(sql, text -> QueryShape.ofQuery(bare(text)));
  }

  private static String bare(String sql) {
    String text = sql.strip();
    return text.endsWith(";") ? text.substring(0, text.length() - 1).stripTrailing() : text;
  }

  /** The number at the end of a command's tag. */
  private static long rows(String tag) {
    String last = tag.substring(tag.lastIndexOf(' ') + 1);
    return Character.isDigit(last.charAt(0)) ? Long.parseLong(last) : 0;
  }
}
