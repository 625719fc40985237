package org.orrery.sql.routine;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.DdlStatement.FunctionBody;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;

/** The statements of a routine in SQL. */
final class SqlStatements {

  private SqlStatements() {}

  /** A statement with its text. */
  record Part(Statement statement, String sql) {}

  /** The statements to look at; tables that they write may have placeholders for names. */
  static List<Part> of(RoutineEntry routine) {
    return of(routine, routine.body());
  }

  /** The statements to bind. */
  static List<Part> of(Catalog catalog, RoutineEntry routine) {
    return of(routine, routine.body(catalog));
  }

  private static List<Part> of(RoutineEntry routine, @Nullable String body) {
    return body == null ? ofText(routine.source()) : ofBody(body, PgParser.routineBody(body));
  }

  private static List<Part> ofText(String source) {
    var parts = new ArrayList<Part>();
    for (ParsedStatement parsed : PgParser.parse(source)) {
      parts.add(new Part(parsed.statement(), source.substring(parsed.start(), parsed.end())));
    }
    return parts;
  }

  private static List<Part> ofBody(String text, FunctionBody body) {
    var parts = new ArrayList<Part>();
    body.statements().forEach(statement -> parts.add(new Part(statement, text)));
    Expression returned = body.returned();
    if (returned != null) {
      parts.add(new Part(SelectStatement.of(returned), text));
    }
    return parts;
  }
}
