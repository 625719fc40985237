package org.orrery.sql.routine.plpgsql;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.parser.lexer.TokenCursor;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.DiagnosticsItem;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Into;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Query;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.RaiseOption;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Target;
import org.orrery.sql.routine.plpgsql.SqlFragment.Kind;

/** Parses the statements of PL/pgSQL that hold no others. */
final class SimpleStatementParser {

  private static final Set<String> END = Set.of(";");
  private static final Set<String> RAISE_OPTIONS =
      Set.of(
          "message",
          "detail",
          "hint",
          "errcode",
          "column",
          "constraint",
          "datatype",
          "table",
          "schema");

  private final SourceReader reader;
  private final TokenCursor cursor;
  private final DeclarationParser declarations;
  private final CursorParser cursors;
  private @Nullable RoutineEntry routine;

  SimpleStatementParser(SourceReader reader, DeclarationParser declarations) {
    this.reader = reader;
    this.cursor = reader.cursor();
    this.declarations = declarations;
    this.cursors = new CursorParser(reader, declarations, this);
  }

  /** The routine whose result RETURN gives; without one there is none. */
  void setRoutine(RoutineEntry newRoutine) {
    routine = newRoutine;
  }

  PlpgsqlStatement read(VariableScope scope, int line) {
    int start = cursor.position();
    String word = cursor.text();
    switch (word) {
      case "exit",
          "continue",
          "return",
          "raise",
          "assert",
          "perform",
          "execute",
          "get",
          "open",
          "fetch",
          "move",
          "close",
          "null",
          "commit",
          "rollback" ->
          cursor.advance();
      default -> {
        return sql(scope, line, start, word);
      }
    }
    PlpgsqlStatement statement =
        switch (word) {
          case "exit", "continue" -> exit(scope, line, start, word.equals("continue"));
          case "return" -> result(scope, line, start);
          case "raise" -> raise(scope, line);
          case "assert" -> {
            SqlFragment condition = reader.expression(scope, ";", Set.of(",", ";"));
            SqlFragment message = cursor.accept(',') ? reader.expression(scope, ";", END) : null;
            yield new PlpgsqlStatement.Assert(line, condition, message);
          }
          case "perform" -> perform(scope, line, start);
          case "execute" -> execute(scope, line);
          case "get" -> diagnostics(scope, line, start);
          case "open" -> cursors.open(scope, line);
          case "fetch", "move" -> cursors.fetch(scope, line, start, word.equals("move"));
          case "close" -> new PlpgsqlStatement.Close(line, cursors.variable(scope).number());
          case "null" -> new PlpgsqlStatement.Nothing(line);
          default -> {
            boolean isChained = reader.accept("and");
            if (isChained) {
              isChained = !reader.accept("no");
              reader.expect("chain");
            }
            yield new PlpgsqlStatement.EndTransaction(line, word.equals("commit"), isChained);
          }
        };
    cursor.expect(';');
    return statement;
  }

  private PlpgsqlStatement sql(VariableScope scope, int line, int start, String word) {
    var into = new Into[1];
    SqlFragment statement = reader.statement(start, scope, () -> into[0] = into(scope));
    boolean isDo = word.equals("do");
    return isDo || word.equals("call")
        ? new PlpgsqlStatement.Call(line, statement, isDo)
        : new PlpgsqlStatement.Sql(line, statement, into[0]);
  }

  private Into into(VariableScope scope) {
    boolean isStrict = reader.accept("strict");
    return new Into(targets(scope), isStrict);
  }

  /** Variables and fields between commas. */
  List<Target> targets(VariableScope scope) {
    var targets = new ArrayList<Target>();
    do {
      int at = cursor.position();
      Target target = target(scope);
      Variable variable = declarations.variables().get(target.variable());
      if (target.field() == null && variable.isRow()) {
        if (!targets.isEmpty()) {
          throw notScalar(variable, at);
        }
        if (cursor.is(',')) {
          throw OrreryException.of(
                  SqlState.SYNTAX_ERROR,
                  "record variable cannot be part of multiple-item INTO list")
              .at(cursor.position());
        }
      }
      targets.add(target);
    } while (cursor.accept(','));
    return targets;
  }

  private static OrreryException notScalar(Variable variable, int at) {
    return OrreryException.of(
            SqlState.SYNTAX_ERROR, "\"%s\" is not a scalar variable", variable.name())
        .at(at);
  }

  static OrreryException unknown(List<String> names, int at) {
    return OrreryException.of(
            SqlState.SYNTAX_ERROR, "\"%s\" is not a known variable", String.join(".", names))
        .at(at);
  }

  private Target target(VariableScope scope) {
    int at = cursor.position();
    List<String> names = reader.dottedName();
    VariableScope.Found found = scope.find(names);
    if (found == null || found.rest().size() > 1) {
      throw unknown(names, at);
    }
    checkChangeable(declarations.variables().get(found.variable()), at);
    return new Target(
        found.variable(), found.rest().isEmpty() ? null : found.rest().getFirst(), List.of());
  }

  static void checkChangeable(Variable variable, int at) {
    if (variable.isConstant()) {
      throw OrreryException.of(
              SqlState.ERROR_IN_ASSIGNMENT, "variable \"%s\" is declared CONSTANT", variable.name())
          .at(at);
    }
  }

  private PlpgsqlStatement exit(VariableScope scope, int line, int start, boolean isContinue) {
    int at = cursor.position();
    String written = cursor.text();
    String label = cursor.is(';') || reader.isWord("when") ? null : reader.name();
    VariableScope left = scope.enclosing(label);
    if (left == null && label == null) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "%s",
              isContinue
                  ? "CONTINUE cannot be used outside a loop"
                  : "EXIT cannot be used outside a loop, unless it has a label")
          .at(start);
    }
    if (left == null) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "there is no label \"%s\" attached to any block or loop enclosing this statement",
              written)
          .at(at);
    }
    if (isContinue && !left.isLoop()) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "block label \"%s\" cannot be used in CONTINUE", written)
          .at(at);
    }
    SqlFragment condition = reader.accept("when") ? reader.expression(scope, ";", END) : null;
    return new PlpgsqlStatement.Exit(line, isContinue, label, condition);
  }

  private PlpgsqlStatement result(VariableScope scope, int line, int start) {
    if (reader.isWord("next")) {
      requireSet("RETURN NEXT", start);
      cursor.advance();
      boolean hasOutputs = routine != null && !routine.outputs().isEmpty();
      if (hasOutputs && !cursor.is(';')) {
        throw OrreryException.of(
                SqlState.DATATYPE_MISMATCH,
                "RETURN NEXT cannot have a parameter in function with OUT parameters")
            .at(cursor.position());
      }
      return new PlpgsqlStatement.ReturnNext(line, hasOutputs ? null : reader.returned(scope));
    }
    if (reader.isWord("query")) {
      requireSet("RETURN QUERY", start);
      cursor.advance();
      return new PlpgsqlStatement.ReturnQuery(line, query(scope));
    }
    String refused = refused();
    if (refused == null) {
      return new PlpgsqlStatement.Return(line, reader.returned(scope));
    }
    if (!cursor.is(';')) {
      OrreryException error =
          OrreryException.of(
              refused.equals("a procedure") ? SqlState.SYNTAX_ERROR : SqlState.DATATYPE_MISMATCH,
              "RETURN cannot have a parameter in %s",
              refused);
      throw (refused.endsWith("set") ? error.withHint("Use RETURN NEXT or RETURN QUERY.") : error)
          .at(cursor.position());
    }
    return new PlpgsqlStatement.Return(line, null);
  }

  private void requireSet(String what, int at) {
    if (routine == null || !routine.returnsSet()) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH, "cannot use %s in a non-SETOF function", what)
          .at(at);
    }
  }

  /** Where RETURN takes no value; null where it needs one. */
  private @Nullable String refused() {
    if (routine == null) {
      return "function returning void";
    }
    if (routine.returnsSet()) {
      return "function returning set";
    }
    if (routine.isProcedure()) {
      return "a procedure";
    }
    if (!routine.outputs().isEmpty()) {
      return "function with OUT parameters";
    }
    return routine.returnType() == BuiltinTypes.VOID || routine.isEventTrigger()
        ? "function returning void"
        : null;
  }

  /** A query up to the semicolon, or EXECUTE. */
  Query query(VariableScope scope) {
    return reader.accept("execute")
        ? dynamic(scope, END)
        : new Query.Written(reader.query(scope, ";", END));
  }

  private Query.Dynamic dynamic(VariableScope scope, Set<String> ends) {
    var all = new HashSet<>(ends);
    all.add("using");
    String end = ends.iterator().next();
    SqlFragment text = reader.expression(scope, end, all);
    List<SqlFragment> parameters =
        reader.accept("using") ? reader.expressions(scope, end, ends) : List.of();
    return new Query.Dynamic(text, parameters);
  }

  /** What a FOR loop runs over, up to LOOP. */
  Query loopQuery(VariableScope scope) {
    Set<String> ends = Set.of("loop");
    if (reader.accept("execute")) {
      return dynamic(scope, ends);
    }
    Query ofCursor = cursors.ofLoop(scope);
    return ofCursor != null ? ofCursor : new Query.Written(reader.query(scope, "loop", ends));
  }

  private PlpgsqlStatement perform(VariableScope scope, int line, int start) {
    int at = cursor.position();
    String rest =
        cursor.is(';') ? "" : reader.unchecked(Kind.EXPRESSION, at, scope, ";", END).sql();
    String sql = "SELECT " + rest;
    return new PlpgsqlStatement.Perform(
        line,
        reader.checked(new SqlFragment(Kind.STATEMENT, sql, sql, Math.max(start, at - 7), scope)));
  }

  private PlpgsqlStatement execute(VariableScope scope, int line) {
    SqlFragment text = reader.expression(scope, ";", Set.of("into", "using", ";"));
    Into into = null;
    List<SqlFragment> parameters = List.of();
    while (!cursor.is(';')) {
      if (into == null && reader.accept("into")) {
        into = into(scope);
      } else if (parameters.isEmpty() && reader.accept("using")) {
        parameters = reader.expressions(scope, ";", Set.of(";", "into"));
      } else {
        throw cursor.syntaxError();
      }
    }
    return new PlpgsqlStatement.Execute(line, new Query.Dynamic(text, parameters), into);
  }

  private PlpgsqlStatement diagnostics(VariableScope scope, int line, int start) {
    boolean isStacked = reader.accept("stacked");
    boolean _ = reader.accept("current");
    reader.expect("diagnostics");
    var items = new ArrayList<DiagnosticsItem>();
    do {
      int targetAt = cursor.position();
      Target target = target(scope);
      Variable variable = declarations.variables().get(target.variable());
      if ((target.field() == null && variable.isRow()) || cursor.is('[')) {
        throw notScalar(variable, targetAt);
      }
      if (!reader.acceptText("=") && !reader.acceptText(":=")) {
        throw cursor.syntaxError();
      }
      String item = cursor.text();
      boolean isCurrent =
          switch (item) {
            case "row_count", "pg_context", "pg_routine_oid" -> true;
            case "returned_sqlstate",
                "message_text",
                "pg_exception_detail",
                "pg_exception_hint",
                "pg_exception_context",
                "column_name",
                "constraint_name",
                "pg_datatype_name",
                "table_name",
                "schema_name" ->
                false;
            default -> throw cursor.syntaxError("unrecognized GET DIAGNOSTICS item");
          };
      cursor.advance();
      if (isCurrent == isStacked && !item.equals("pg_context")) {
        throw OrreryException.of(
                SqlState.SYNTAX_ERROR,
                "diagnostics item %s is not allowed in GET %s DIAGNOSTICS",
                item.toUpperCase(Locale.ROOT),
                isStacked ? "STACKED" : "CURRENT")
            .at(start);
      }
      items.add(new DiagnosticsItem(target, item));
    } while (cursor.accept(','));
    return new PlpgsqlStatement.GetDiagnostics(line, isStacked, items);
  }

  /** The five characters of SQLSTATE '…'. */
  static String sqlState(TokenCursor cursor) {
    if (cursor.isString() && !cursor.text().matches("[0-9A-Z]{5}")) {
      throw cursor.syntaxError("invalid SQLSTATE code");
    }
    return cursor.expectString();
  }

  private PlpgsqlStatement raise(VariableScope scope, int line) {
    if (cursor.is(';')) {
      return new PlpgsqlStatement.Raise(line, null, null, null, null, List.of(), List.of(), true);
    }
    Notice.Severity severity = severity();
    String format = null;
    String code = null;
    String name = null;
    List<SqlFragment> parameters = List.of();
    if (cursor.isString()) {
      format = cursor.expectString();
      if (cursor.accept(',')) {
        parameters = reader.expressions(scope, ";", Set.of(";", "using"));
      }
      checkCount(format, parameters.size());
    } else if (!reader.isWord("using")) {
      String word = reader.name();
      if (word.equals("sqlstate")) {
        code = sqlState(cursor);
        name = code;
      } else {
        code = ErrorCondition.codes(word).getFirst();
        name = word;
      }
    }
    var options = new ArrayList<RaiseOption>();
    if (reader.accept("using")) {
      do {
        if (!RAISE_OPTIONS.contains(cursor.text())) {
          throw cursor.syntaxError("unrecognized RAISE statement option");
        }
        String option = cursor.colLabel();
        if (!reader.acceptText("=") && !reader.acceptText(":=")) {
          throw cursor.syntaxError("syntax error, expected \"=\"");
        }
        options.add(new RaiseOption(option, reader.expression(scope, ";", Set.of(",", ";"))));
      } while (cursor.accept(','));
    }
    return new PlpgsqlStatement.Raise(
        line, severity, code, name, format, parameters, options, false);
  }

  private Notice.@Nullable Severity severity() {
    Notice.Severity severity =
        switch (cursor.isPlainWord() ? cursor.text() : "") {
          case "debug" -> Notice.Severity.DEBUG;
          case "log" -> Notice.Severity.LOG;
          case "info" -> Notice.Severity.INFO;
          case "notice" -> Notice.Severity.NOTICE;
          case "warning" -> Notice.Severity.WARNING;
          default -> null;
        };
    if (severity != null || reader.isWord("exception")) {
      cursor.advance();
    }
    return severity;
  }

  private static void checkCount(String format, int given) {
    int wanted = 0;
    for (int i = 0; i < format.length(); i++) {
      if (format.charAt(i) == '%') {
        if (i + 1 < format.length() && format.charAt(i + 1) == '%') {
          i++;
        } else {
          wanted++;
        }
      }
    }
    if (wanted != given) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR,
          "too %s parameters specified for RAISE",
          wanted > given ? "few" : "many");
    }
  }
}
