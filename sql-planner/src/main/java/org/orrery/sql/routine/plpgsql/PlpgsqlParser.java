package org.orrery.sql.routine.plpgsql;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.PolymorphicTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.parser.lexer.TokenCursor;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Assignment;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Block;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Branch;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.ErrorVariables;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Handler;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Query;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Subscript;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Target;
import org.orrery.sql.routine.plpgsql.SqlFragment.Kind;
import org.orrery.sql.session.SessionAccess;

/**
 * Parses a routine's source. Errors have their place in it. SQL inside of it is only cut out here.
 */
final class PlpgsqlParser {

  private static final Set<String> END = Set.of(";");
  private static final Set<String> LABELLED =
      Set.of("declare", "begin", "loop", "while", "for", "foreach");

  private final SourceReader reader;
  private final TokenCursor cursor;
  private final DeclarationParser declarations;
  private final SimpleStatementParser others;

  private final SessionAccess session;

  /**
   * For a source; {@code session} knows types and tables.
   *
   * @param isChecking whether the routine is being created, so that its SQL is parsed too
   */
  PlpgsqlParser(String source, SessionAccess session, boolean isChecking) {
    this.session = session;
    this.reader = new SourceReader(source, isChecking);
    this.cursor = reader.cursor();
    this.declarations = new DeclarationParser(reader, session);
    this.others = new SimpleStatementParser(reader, declarations);
  }

  /**
   * Parses a routine.
   *
   * @param argumentTypes actual types of its arguments
   * @param name as contexts of errors show it
   */
  Program routine(RoutineEntry routine, List<SqlType> argumentTypes, String name) {
    others.setRoutine(routine);
    declarations.checksShadows = reader.isChecking();
    VariableScope scope = VariableScope.of(routine.name());
    var arguments = new ArrayList<Integer>();
    var outputs = new ArrayList<Integer>();
    for (RoutineEntry.Parameter parameter : routine.parameters()) {
      boolean isGiven = parameter.isInput() || routine.isProcedure();
      SqlType type =
          isGiven
              ? argumentTypes.get(arguments.size())
              : routine.actual(parameter.type(), argumentTypes);
      String number = "$" + (declarations.variables().size() + 1);
      // Callers see what a domain is over; the routine sees the domain.
      Variable variable =
          declarations.add(
              parameter.name().isEmpty() ? number : parameter.name(),
              parameter.type().isConstrained() ? parameter.type() : type);
      if (isGiven) {
        arguments.add(variable.number());
      }
      if (scope.find(List.of(parameter.name())) != null) {
        throw OrreryException.of(
            SqlState.INVALID_FUNCTION_DEFINITION,
            "parameter name \"%s\" used more than once",
            parameter.name());
      }
      scope = scope.with(number, variable).with(variable);
      if (parameter.isOutput()) {
        outputs.add(variable.number());
      }
    }
    if (outputs.isEmpty() && PolymorphicTypes.isPolymorphic(routine.returnType())) {
      scope =
          scope.with(declarations.add("$0", routine.actual(routine.returnType(), argumentTypes)));
    }
    Map<String, Integer> special = new HashMap<>();
    if (routine.isEventTrigger()) {
      scope = withEventVariables(routine, scope, special);
    }
    if (routine.isTrigger()) {
      if (!routine.parameters().isEmpty()) {
        throw OrreryException.of(
                SqlState.INVALID_FUNCTION_DEFINITION,
                "trigger functions cannot have declared arguments")
            .withHint(
                "The arguments of the trigger can be accessed through TG_NARGS and TG_ARGV"
                    + " instead.");
      }
      scope = withTriggerVariables(scope, special);
      // Each call would compute them. Only a name with Unicode escapes can be written otherwise.
      String source = routine.source().toLowerCase(Locale.ROOT);
      special
          .keySet()
          .removeIf(
              each -> each.startsWith("tg_") && !source.contains(each) && !source.contains("u&"));
    }
    return program(name, scope, arguments, outputs, special);
  }

  /** Where the parser is, for errors without a place. */
  int line() {
    return reader.lastLine();
  }

  /** Parses the block of DO. */
  Program anonymous() {
    return program(
        "inline_code_block",
        VariableScope.of("inline_code_block"),
        List.of(),
        List.of(),
        new HashMap<>());
  }

  private VariableScope withEventVariables(
      RoutineEntry routine, VariableScope outer, Map<String, Integer> special) {
    if (!routine.parameters().isEmpty()) {
      throw OrreryException.of(
          SqlState.INVALID_FUNCTION_DEFINITION,
          "event trigger functions cannot have declared arguments");
    }
    VariableScope scope = outer;
    for (String name : List.of("tg_event", "tg_tag")) {
      Variable variable = declarations.add(name, BuiltinTypes.TEXT);
      special.put(name, variable.number());
      scope = scope.with(variable);
    }
    return scope;
  }

  private VariableScope withTriggerVariables(VariableScope outer, Map<String, Integer> special) {
    VariableScope scope = outer;
    var types = new LinkedHashMap<String, SqlType>();
    types.put("new", BuiltinTypes.RECORD);
    types.put("old", BuiltinTypes.RECORD);
    types.put("tg_name", BuiltinTypes.NAME);
    types.put("tg_when", BuiltinTypes.TEXT);
    types.put("tg_level", BuiltinTypes.TEXT);
    types.put("tg_op", BuiltinTypes.TEXT);
    types.put("tg_relid", BuiltinTypes.OID);
    types.put("tg_relname", BuiltinTypes.NAME);
    types.put("tg_table_name", BuiltinTypes.NAME);
    types.put("tg_table_schema", BuiltinTypes.NAME);
    types.put("tg_nargs", BuiltinTypes.INT4);
    types.put("tg_argv", BuiltinTypes.TEXT_ARRAY);
    for (var each : types.entrySet()) {
      Variable variable = declarations.add(each.getKey(), each.getValue());
      special.put(each.getKey(), variable.number());
      scope = scope.with(variable);
    }
    return scope;
  }

  private Program program(
      String name,
      VariableScope outer,
      List<Integer> arguments,
      List<Integer> outputs,
      Map<String, Integer> special) {
    Options options = Options.read(reader, session);
    Variable found = declarations.add("found", BuiltinTypes.BOOL);
    VariableScope scope = outer.with(found);
    Block body = block(scope, label());
    cursor.accept(';');
    if (!cursor.isEnd()) {
      throw cursor.syntaxError();
    }
    return new Program(
        name,
        body,
        List.copyOf(declarations.variables()),
        List.copyOf(arguments),
        List.copyOf(outputs),
        found.number(),
        Map.copyOf(special),
        options);
  }

  /** {@code <<label>>}, or null. */
  private @Nullable String label() {
    if (!reader.acceptText("<<")) {
      return null;
    }
    String label = reader.name();
    if (!reader.acceptText(">>")) {
      throw cursor.syntaxError();
    }
    return label;
  }

  /** The label that may follow END must be the block's label. */
  private void endLabel(@Nullable String label) {
    if (cursor.is(';') || cursor.isEnd()) {
      return;
    }
    int at = cursor.position();
    String written = reader.name();
    if (label == null) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "end label \"%s\" specified for unlabeled block", written)
          .at(at);
    }
    if (!label.equals(written)) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "end label \"%s\" differs from block's label \"%s\"",
              written,
              label)
          .at(at);
    }
  }

  private Block block(VariableScope outer, @Nullable String label) {
    VariableScope scope = outer.inside(label);
    List<Variable> declared = List.of();
    if (reader.accept("declare")) {
      DeclarationParser.Declared all = declarations.read(scope);
      scope = all.scope();
      declared = all.variables();
    }
    int line = reader.line();
    reader.expect("begin");
    List<PlpgsqlStatement> body = statements(scope, Set.of("end", "exception"));
    var handlers = new ArrayList<Handler>();
    ErrorVariables errors = null;
    if (reader.accept("exception")) {
      Variable state = declarations.addConstant("sqlstate", BuiltinTypes.TEXT);
      Variable message = declarations.addConstant("sqlerrm", BuiltinTypes.TEXT);
      errors = new ErrorVariables(state.number(), message.number());
      VariableScope inner = scope.with(state).with(message);
      if (!reader.isWord("when")) {
        throw cursor.syntaxError();
      }
      while (reader.accept("when")) {
        handlers.add(handler(inner));
      }
    }
    reader.expect("end");
    endLabel(label);
    return new Block(line, label, declared, body, handlers, errors);
  }

  private Handler handler(VariableScope scope) {
    var conditions = new ArrayList<ErrorCondition>();
    do {
      String name = reader.name();
      conditions.add(
          name.equals("sqlstate")
              ? new ErrorCondition(List.of(SimpleStatementParser.sqlState(cursor)))
              : ErrorCondition.named(name));
    } while (reader.accept("or"));
    reader.expect("then");
    return new Handler(conditions, statements(scope, Set.of("when", "end")));
  }

  /** Statements up to one of the words, which is not consumed. */
  private List<PlpgsqlStatement> statements(VariableScope scope, Set<String> ends) {
    var statements = new ArrayList<PlpgsqlStatement>();
    while (!(cursor.isPlainWord() && ends.contains(cursor.text())) || isAssignedWord()) {
      if (cursor.isEnd()) {
        throw cursor.syntaxError();
      }
      statements.add(statement(scope));
    }
    return statements;
  }

  /** Whether an assignment begins with a word that is not reserved, such as {@code exception}. */
  private boolean isAssignedWord() {
    if (!reader.isName()) {
      return false;
    }
    int mark = cursor.mark();
    cursor.advance();
    boolean isAssigned = isBehindTarget();
    cursor.reset(mark);
    return isAssigned;
  }

  /** Whether the token here makes the name before it the target of an assignment. */
  private boolean isBehindTarget() {
    return cursor.isText(":=") || cursor.isText("=") || cursor.is('[') || cursor.is('.');
  }

  private PlpgsqlStatement statement(VariableScope scope) {
    String label = label();
    int line = reader.line();
    int start = cursor.position();
    Target target = label == null ? assigned(scope) : null;
    if (target != null) {
      return assignment(scope, line, start, target);
    }
    boolean takesLabel = cursor.isPlainWord() && LABELLED.contains(cursor.text());
    if (!cursor.isPlainWord() || (label != null && !takesLabel)) {
      throw cursor.syntaxError();
    }
    return switch (cursor.text()) {
      case "declare", "begin" -> {
        Block block = block(scope, label);
        cursor.expect(';');
        yield block;
      }
      case "loop", "while", "for", "foreach" -> loop(scope, label, line);
      case "if" -> branches(scope, line);
      case "case" -> choice(scope, line);
      default -> others.read(scope, line);
    };
  }

  /** The target when an assignment starts here, which is then read up to its operator. */
  private @Nullable Target assigned(VariableScope scope) {
    if (!reader.isVariableName()) {
      return null;
    }
    int mark = cursor.mark();
    int at = cursor.position();
    List<String> names = reader.dottedName();
    if (!isBehindTarget()) {
      cursor.reset(mark);
      return null;
    }
    VariableScope.Found found = scope.find(names);
    if (found == null) {
      throw SimpleStatementParser.unknown(names, at);
    }
    SimpleStatementParser.checkChangeable(declarations.variables().get(found.variable()), at);
    var path = new ArrayList<PlpgsqlStatement.Step>();
    found.rest().stream().skip(1).forEach(name -> path.add(new PlpgsqlStatement.Field(name)));
    while (cursor.is('[') || cursor.is('.')) {
      if (cursor.accept('.')) {
        path.add(new PlpgsqlStatement.Field(cursor.colLabel()));
        continue;
      }
      var subscripts = new ArrayList<Subscript>();
      while (cursor.accept('[')) {
        subscripts.add(subscript(scope));
      }
      path.add(new PlpgsqlStatement.Subscripts(subscripts));
    }
    if (!reader.acceptText(":=") && !reader.acceptText("=")) {
      throw cursor.syntaxError();
    }
    return new Target(
        found.variable(), found.rest().isEmpty() ? null : found.rest().getFirst(), path);
  }

  private Subscript subscript(VariableScope scope) {
    Set<String> ends = Set.of("]", ":");
    SqlFragment first = cursor.isText(":") ? null : reader.expression(scope, "]", ends);
    if (!reader.acceptText(":")) {
      cursor.expect(']');
      return new Subscript(null, first, false);
    }
    SqlFragment upper = cursor.is(']') ? null : reader.expression(scope, "]", Set.of("]"));
    cursor.expect(']');
    return new Subscript(first, upper, true);
  }

  private Assignment assignment(VariableScope scope, int line, int start, Target target) {
    SqlFragment value = reader.fragment(Kind.ASSIGNMENT, start, scope, ";", END);
    cursor.expect(';');
    return new Assignment(line, target, value);
  }

  private PlpgsqlStatement branches(VariableScope scope, int line) {
    var branches = new ArrayList<Branch>();
    do {
      cursor.advance();
      SqlFragment condition = reader.expression(scope, "then", Set.of("then"));
      reader.expect("then");
      branches.add(
          new Branch(condition, statements(scope, Set.of("elsif", "elseif", "else", "end"))));
    } while (reader.isWord("elsif") || reader.isWord("elseif"));
    List<PlpgsqlStatement> otherwise =
        reader.accept("else") ? statements(scope, Set.of("end")) : List.of();
    reader.expect("end");
    reader.expect("if");
    cursor.expect(';');
    return new PlpgsqlStatement.If(line, branches, otherwise);
  }

  private PlpgsqlStatement choice(VariableScope scope, int line) {
    cursor.advance();
    SqlFragment operand =
        reader.isWord("when") ? null : reader.expression(scope, "when", Set.of("when"));
    String name = "__Case__Variable_" + declarations.variables().size() + "__";
    Variable held = operand == null ? null : declarations.add(name, BuiltinTypes.UNKNOWN);
    var branches = new ArrayList<Branch>();
    while (reader.accept("when")) {
      int at = cursor.position();
      SqlFragment condition = reader.expression(scope, "then", Set.of("then"));
      reader.expect("then");
      if (held != null) {
        String sql = "\"" + name + "\" IN (" + condition.sql() + ")";
        condition = new SqlFragment(Kind.EXPRESSION, sql, sql, at, scope.with(held));
      }
      branches.add(new Branch(condition, statements(scope, Set.of("when", "else", "end"))));
    }
    List<PlpgsqlStatement> otherwise =
        reader.accept("else") ? statements(scope, Set.of("end")) : null;
    reader.expect("end");
    reader.expect("case");
    cursor.expect(';');
    return new PlpgsqlStatement.Case(
        line, operand, held == null ? -1 : held.number(), branches, otherwise);
  }

  private PlpgsqlStatement loop(VariableScope outer, @Nullable String label, int line) {
    VariableScope scope = outer.loop(label);
    if (reader.accept("while")) {
      SqlFragment condition = reader.expression(scope, "loop", Set.of("loop"));
      return new PlpgsqlStatement.Loop(line, label, condition, loopBody(scope, label));
    }
    if (reader.isWord("loop")) {
      return new PlpgsqlStatement.Loop(line, label, null, loopBody(scope, label));
    }
    if (reader.accept("foreach")) {
      List<Target> targets = others.targets(scope);
      int slice = 0;
      if (reader.accept("slice")) {
        if (!cursor.text().matches("[0-9]{1,9}")) {
          throw cursor.syntaxError();
        }
        slice = Integer.parseInt(cursor.text());
        cursor.advance();
      }
      reader.expect("in");
      reader.expect("array");
      SqlFragment array = reader.expression(scope, "loop", Set.of("loop"));
      return new PlpgsqlStatement.Foreach(
          line, label, targets, slice, array, loopBody(scope, label));
    }
    reader.expect("for");
    return counted(scope, label, line);
  }

  private PlpgsqlStatement counted(VariableScope scope, @Nullable String label, int line) {
    int mark = cursor.mark();
    int at = cursor.position();
    List<String> names = reader.dottedName();
    String name = String.join(".", names);
    boolean isList = cursor.is(',');
    while (cursor.accept(',')) {
      var _ = reader.dottedName();
    }
    reader.expect("in");
    int reverseAt = cursor.position();
    boolean isReverse = reader.accept("reverse");
    if (reader.nextOf(Set.of("..", "loop")).equals("..")) {
      requireOne(isList, "integer", at);
      return integers(scope, label, line, name, isReverse);
    }
    if (isReverse) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "cannot specify REVERSE in query FOR loop")
          .at(reverseAt);
    }
    Query query = others.loopQuery(scope);
    if (query instanceof Query.OfCursor) {
      requireOne(isList, "cursor", at);
      // The loop has a row of its own.
      Variable row = declarations.add(name, BuiltinTypes.RECORD);
      List<PlpgsqlStatement> body = loopBody(scope.with(row), label);
      return new PlpgsqlStatement.ForRows(
          line, label, List.of(Target.of(row.number())), query, body);
    }
    if (!isList && names.size() == 1 && scope.find(names) == null) {
      throw OrreryException.of(
              query instanceof Query.Dynamic ? SqlState.DATATYPE_MISMATCH : SqlState.SYNTAX_ERROR,
              "loop variable of loop over rows must be a record variable or list of scalar"
                  + " variables")
          .at(at);
    }
    int end = cursor.mark();
    cursor.reset(mark);
    List<Target> targets = others.targets(scope);
    cursor.reset(end);
    return new PlpgsqlStatement.ForRows(line, label, targets, query, loopBody(scope, label));
  }

  private static void requireOne(boolean isList, String loop, int at) {
    if (isList) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "%s FOR loop must have only one target variable", loop)
          .at(at);
    }
  }

  private PlpgsqlStatement integers(
      VariableScope scope, @Nullable String label, int line, String name, boolean isReverse) {
    SqlFragment lower = reader.expression(scope, "..", Set.of(".."));
    cursor.advance();
    SqlFragment upper = reader.expression(scope, "loop", Set.of("loop", "by"));
    SqlFragment step =
        reader.accept("by") ? reader.expression(scope, "loop", Set.of("loop")) : null;
    Variable variable = declarations.add(name, BuiltinTypes.INT4);
    return new PlpgsqlStatement.ForInteger(
        line,
        label,
        variable.number(),
        isReverse,
        lower,
        upper,
        step,
        loopBody(scope.with(variable), label));
  }

  private List<PlpgsqlStatement> loopBody(VariableScope scope, @Nullable String label) {
    reader.expect("loop");
    List<PlpgsqlStatement> body = statements(scope, Set.of("end"));
    reader.expect("end");
    reader.expect("loop");
    endLabel(label);
    cursor.expect(';');
    return body;
  }
}
