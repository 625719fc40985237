package org.orrery.sql.dump;

import java.util.List;
import org.orrery.sql.exec.operator.Executor;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.session.SessionAccess;

/** Statements of our own, by their texts. */
record ServerStatements(SessionAccess session) {

  /** Runs one in the session's transaction. */
  void run(String sql) {
    Statement statement = PgParser.parse(sql).getFirst().statement();
    if (statement instanceof PreparableStatement query) {
      Executor.run(
          session.plan(query, List.of()).plan(),
          session.execution(List.of(), session.transaction().newest()),
          _ -> {});
    } else {
      session.run(statement);
    }
  }
}
