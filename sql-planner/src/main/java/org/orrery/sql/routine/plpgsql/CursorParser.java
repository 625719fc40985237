package org.orrery.sql.routine.plpgsql;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.parser.ast.UtilityStatement.Fetch;
import org.orrery.sql.parser.ast.UtilityStatement.FetchDirection;
import org.orrery.sql.parser.lexer.TokenCursor;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Query;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Target;

/** Parses OPEN, FETCH, MOVE and CLOSE, and the cursor of a FOR loop. */
final class CursorParser {
  private static final Set<String> FROM = Set.of("from", "in");
  private static final Set<String> DIRECTIONS =
      Set.of("next", "prior", "first", "last", "absolute", "relative", "forward", "backward");

  private final SourceReader reader;
  private final TokenCursor cursor;
  private final DeclarationParser declarations;
  private final SimpleStatementParser others;

  CursorParser(SourceReader reader, DeclarationParser declarations, SimpleStatementParser others) {
    this.reader = reader;
    this.cursor = reader.cursor();
    this.declarations = declarations;
    this.others = others;
  }

  /** The variable whose name is here; null for none. The place stays. */
  private @Nullable Variable peek(VariableScope scope) {
    int mark = cursor.mark();
    VariableScope.Found found = reader.isVariableName() ? scope.find(reader.dottedName()) : null;
    cursor.reset(mark);
    return found == null ? null : declarations.variables().get(found.variable());
  }

  /** A variable of a cursor. */
  Variable variable(VariableScope scope) {
    int at = cursor.position();
    Variable variable = peek(scope);
    List<String> names = reader.dottedName();
    if (variable == null) {
      throw SimpleStatementParser.unknown(names, at);
    }
    if (variable.isRow() || cursor.is('[')) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH, "cursor variable must be a simple variable")
          .at(at);
    }
    if (variable.type() != BuiltinTypes.REFCURSOR) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "variable \"%s\" must be of type cursor or refcursor",
              variable.name())
          .at(at);
    }
    return variable;
  }

  /** The cursor that a FOR loop runs over; null when no cursor is named here. */
  @Nullable Query ofLoop(VariableScope scope) {
    int at = cursor.position();
    Variable named = peek(scope);
    if (named == null || named.type() != BuiltinTypes.REFCURSOR) {
      return null;
    }
    Variable.Cursor bound = variable(scope).cursor();
    if (bound == null) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "cursor FOR loop must use a bound cursor variable")
          .at(at);
    }
    return new Query.OfCursor(named.number(), arguments(scope, named.name(), bound.parameters()));
  }

  PlpgsqlStatement open(VariableScope scope, int line) {
    Variable variable = variable(scope);
    Variable.Cursor bound = variable.cursor();
    if (bound != null) {
      var query =
          new Query.OfCursor(
              variable.number(), arguments(scope, variable.name(), bound.parameters()));
      return new PlpgsqlStatement.Open(line, variable.number(), query, bound.scroll());
    }
    Boolean scroll = reader.scroll();
    if (!reader.accept("for")) {
      throw cursor.syntaxError("syntax error, expected \"FOR\"");
    }
    return new PlpgsqlStatement.Open(line, variable.number(), others.query(scope), scroll);
  }

  /** The arguments of a bound cursor, in the order of its parameters. */
  private List<SqlFragment> arguments(VariableScope scope, String name, List<Variable> parameters) {
    if (cursor.is('(') == parameters.isEmpty()) {
      throw error(
          "cursor \"" + name + "\" has " + (parameters.isEmpty() ? "no " : "") + "arguments",
          cursor.position());
    }
    if (!cursor.accept('(')) {
      return List.of();
    }
    List<String> names = parameters.stream().map(Variable::name).toList();
    var given = new TreeMap<Integer, SqlFragment>();
    for (int i = 0; i < names.size(); i++) {
      int at = cursor.position();
      String named = argumentName();
      int index = named == null ? i : names.indexOf(named);
      if (index < 0) {
        throw error("cursor \"" + name + "\" has no argument named \"" + named + "\"", at);
      }
      if (given.containsKey(index)) {
        throw error(
            "value for parameter \""
                + names.get(index)
                + "\" of cursor \""
                + name
                + "\" specified more than once",
            at);
      }
      given.put(index, reader.expression(scope, ")", Set.of(",", ")")));
      boolean isLast = i == names.size() - 1;
      if (cursor.is(')') != isLast) {
        throw error(
            (isLast ? "too many" : "not enough") + " arguments for cursor \"" + name + "\"",
            cursor.position());
      }
      cursor.advance();
    }
    return List.copyOf(given.values());
  }

  /** {@code name :=}; null when the argument has no name. */
  private @Nullable String argumentName() {
    int mark = cursor.mark();
    String name = reader.isName() ? reader.name() : null;
    if (name != null && reader.acceptText(":=")) {
      return name;
    }
    cursor.reset(mark);
    return null;
  }

  private static OrreryException error(String message, int at) {
    return OrreryException.of(SqlState.SYNTAX_ERROR, "%s", message).at(at);
  }

  /** Whether the cursor comes without a direction. Variables may be called {@code last} too. */
  private boolean isOnlyCursor(VariableScope scope) {
    Variable named = peek(scope);
    if (named == null || !cursor.isPlainWord() || !DIRECTIONS.contains(cursor.text())) {
      return named != null;
    }
    int mark = cursor.mark();
    var _ = reader.dottedName();
    boolean isLast = reader.isWord("into") || cursor.is(';');
    cursor.reset(mark);
    return isLast;
  }

  /** FETCH or MOVE behind its first word, which is at {@code start}. */
  PlpgsqlStatement fetch(VariableScope scope, int line, int start, boolean isMove) {
    FetchDirection direction = FetchDirection.FORWARD;
    long count = 1;
    SqlFragment computed = null;
    boolean isMany = false;
    String word = isOnlyCursor(scope) ? "from" : cursor.isPlainWord() ? cursor.text() : "";
    switch (word) {
      case "from", "in" -> {
        // The next row.
      }
      case "next", "prior" -> {
        cursor.advance();
        direction = word.equals("next") ? FetchDirection.FORWARD : FetchDirection.BACKWARD;
      }
      case "first", "last" -> {
        cursor.advance();
        direction = FetchDirection.ABSOLUTE;
        count = word.equals("first") ? 1 : -1;
      }
      case "absolute", "relative" -> {
        cursor.advance();
        direction = FetchDirection.valueOf(word.toUpperCase(Locale.ROOT));
        computed = reader.expression(scope, "from", FROM);
      }
      default -> {
        if (reader.accept("backward")) {
          direction = FetchDirection.BACKWARD;
        } else {
          boolean _ = reader.accept("forward");
        }
        isMany = !reader.isWord("from") && !reader.isWord("in");
        if (reader.accept("all")) {
          count = Fetch.ALL;
        } else if (isMany) {
          computed = reader.expression(scope, "from", FROM);
        }
      }
    }
    boolean _ = reader.accept("from") || reader.accept("in");
    int variable = variable(scope).number();
    List<Target> targets = null;
    if (!isMove) {
      reader.expect("into");
      targets = others.targets(scope);
      if (isMany) {
        throw OrreryException.notSupported("FETCH statement cannot return multiple rows").at(start);
      }
    }
    return new PlpgsqlStatement.Fetch(line, variable, direction, count, computed, targets);
  }
}
