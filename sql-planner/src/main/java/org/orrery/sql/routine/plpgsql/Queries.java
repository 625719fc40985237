package org.orrery.sql.routine.plpgsql;

import static org.orrery.sql.routine.GrowingArray.APPEND_OID;
import static org.orrery.sql.routine.GrowingArray.CONCATENATE_OID;
import static org.orrery.sql.routine.GrowingArray.PREPEND_OID;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.ExpandedArray;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.routine.CallCommand;
import org.orrery.sql.routine.Contexts;
import org.orrery.sql.routine.GrowingArray;
import org.orrery.sql.routine.Routines;
import org.orrery.sql.routine.Row;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Query;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Target;
import org.orrery.sql.session.Given;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.StatementRunner;

/** Runs the SQL of one call of a routine. */
final class Queries {

  /** OID of the function behind {@code text || text}. */
  private static final int TEXTCAT = 1258;

  /** OID of the function behind {@code ||} of a text and a value of another type. */
  private static final int TEXTANYCAT = 2003;

  private static final Set<String> WRITES = Set.of("INSERT", "UPDATE", "DELETE", "MERGE");

  private final Frame frame;

  Queries(Frame frame) {
    this.frame = frame;
  }

  /** A value with its type; as given by {@link org.orrery.data.Vector#get}. */
  record Value(@Nullable Object value, SqlType type) {}

  /** A statement made while the routine runs, and its parameters. */
  record Composed(String sql, List<@Nullable SqlType> types, List<@Nullable Object> values) {}

  /** A plan with the values of its parameters. */
  record Bound(PlannedStatement plan, List<@Nullable Object> parameters) {}

  /**
   * The rows of a query, which are in a file when they are many.
   *
   * @param columns null when it gives none
   * @param command what the statement is called, such as {@code INSERT}
   * @param source the query, if the routine has it written out
   */
  record Result(
      @Nullable List<ResultColumn> columns,
      RowStore rows,
      long rowCount,
      String command,
      @Nullable SqlFragment source)
      implements AutoCloseable {

    /** Whether the statement writes rows, as INSERT does. */
    boolean isWriting() {
      return WRITES.contains(command);
    }

    @Override
    public void close() {
      rows.close();
    }

    /** A row of NULLs with the fields of these rows. */
    Row shape() {
      return source == null
          ? Row.ofResult(columns, rows.types())
          : source.shapeOf(columns, rows.types());
    }
  }

  /** The value of an expression. */
  Value evaluate(SqlFragment fragment) {
    return Objects.requireNonNull(evaluate(fragment, null));
  }

  /**
   * The value of an expression that is assigned to a variable or field.
   *
   * @return null when the expression appends to the variable, which has its new value
   */
  @Nullable Value evaluate(SqlFragment fragment, @Nullable Target assigned) {
    frame.checkSoon();
    int variable = fragment.variable();
    if (variable >= 0) {
      return new Value(frame.value(variable), frame.type(variable, Frame.WHOLE));
    }
    SqlFragment.Planned planned = null;
    try {
      planned = fragment.plan(frame);
      if (!planned.isPure()) {
        frame.endStretch();
      }
      IntegerExpression integer = planned.integer();
      long number = integer == null ? IntegerExpression.UNKNOWN : integer.evaluate(frame);
      if (number != IntegerExpression.UNKNOWN) {
        return new Value(number, planned.type());
      }
      Expr expression = planned.expression();
      if (expression != null) {
        if (assigned != null
            && planned.isPure()
            && expression instanceof Expr.Call call
            && appends(fragment, planned, call, assigned)) {
          return null;
        }
        Object value =
            planned.isPure()
                ? fragment.compiled(planned, expression, frame).evaluate(planned.names(), frame)
                : called(fragment, planned, expression);
        return new Value(value, planned.type());
      }
      SqlFragment.Planned query = planned;
      return Routines.of(frame.session()).at(fragment::place, () -> only(fragment, query));
    } catch (OrreryException e) {
      // PostgreSQL computes constants when it plans; what expressions do later shows no text.
      boolean isCalled =
          planned != null
              && planned.isSimple()
              && (!planned.isPure() || !planned.names().isEmpty());
      boolean isOfShape = e.context() != null && e.context().equals(query(fragment));
      throw isCalled || isOfShape ? e.at(OrreryException.NO_POSITION) : fragment.explained(e);
    }
  }

  /** Adds to a variable or field, where an expression is that with something at one end. */
  private boolean appends(
      SqlFragment fragment, SqlFragment.Planned planned, Expr.Call call, Target target) {
    boolean isText = isConcatenation(call);
    int function = call.function().oid();
    if (!isText
        && function != APPEND_OID
        && function != PREPEND_OID
        && function != CONCATENATE_OID) {
      return false;
    }
    int number = target.variable();
    int field = target.field() == null ? Frame.WHOLE : frame.field(number, target.field());
    boolean isAppending =
        (isText ? firstText(call) : call.arguments().get(function == PREPEND_OID ? 1 : 0))
                instanceof Expr.Parameter(int index, SqlType type)
            && type == frame.type(number, field)
            && (isText
                ? (type == BuiltinTypes.TEXT || type == BuiltinTypes.VARCHAR)
                    && frame.isUnlimited(number, field)
                : call.type() == type && frame.takesSingleElements(number, field))
            && planned.names().is(index, number, field);
    if (!isAppending) {
      return false;
    }
    return isText
        ? appendsText(fragment, planned, call, number, field)
        : addsToArray(fragment, planned, call, number, field);
  }

  private static boolean isConcatenation(Expr.Call call) {
    return call.function().oid() == TEXTCAT || call.function().oid() == TEXTANYCAT;
  }

  /** The {@code a} of {@code a || b || c}. */
  private static Expr firstText(Expr text) {
    return switch (text) {
      case Expr.Call call when isConcatenation(call) -> firstText(call.arguments().getFirst());
      case Expr.Relabel(Expr operand, SqlType _) -> operand;
      default -> text;
    };
  }

  /** The {@code '' || b || c} of {@code a || b || c}. */
  private static Expr withoutFirstText(Expr text) {
    return text instanceof Expr.Call call && isConcatenation(call)
        ? new Expr.Call(
            call.function(),
            List.of(withoutFirstText(call.arguments().getFirst()), call.arguments().getLast()),
            call.type())
        : new Expr.Constant(new byte[0], BuiltinTypes.TEXT);
  }

  private boolean appendsText(
      SqlFragment fragment, SqlFragment.Planned planned, Expr.Call call, int number, int field) {
    if (frame.growingText(number, field) == null) {
      return false;
    }
    Object more =
        fragment
            .appended(planned, () -> withoutFirstText(call), frame)
            .evaluate(planned.names(), frame);
    if (more == null) {
      return false;
    }
    // The expression may have read the variable.
    Objects.requireNonNull(frame.growingText(number, field)).append((byte[]) more);
    return true;
  }

  private boolean addsToArray(
      SqlFragment fragment, SqlFragment.Planned planned, Expr.Call call, int number, int field) {
    int function = call.function().oid();
    Expr added = call.arguments().get(function == PREPEND_OID ? 0 : 1);
    GrowingArray growing = frame.growingArray(number, field);
    if (added.type() != (function == CONCATENATE_OID ? call.type() : call.type().element())
        || (growing == null
            && (function != APPEND_OID || frame.expandedArray(number, field) == null))) {
      return false;
    }
    Object value = fragment.appended(planned, () -> added, frame).evaluate(planned.names(), frame);
    // The expression may have read an element.
    ExpandedArray expanded = frame.expandedArray(number, field);
    if (expanded != null && function == APPEND_OID) {
      expanded.append(frame.asElement(number, field, value, added.type()));
      return true;
    }
    GrowingArray array = Objects.requireNonNull(growing);
    boolean isAdded =
        function == CONCATENATE_OID
            ? !(frame.asSlice(number, field, value, added.type()) instanceof byte[] more)
                || array.addAll(more)
            : array.add(
                frame.asElement(number, field, value, added.type()), function == PREPEND_OID);
    if (isAdded) {
      frame.putArray(number, field, array);
    }
    return isAdded;
  }

  /** An expression that may run statements, which PostgreSQL runs as a query if it has one. */
  private @Nullable Object called(
      SqlFragment fragment, SqlFragment.Planned planned, Expr expression) {
    if (planned.isSimple()) {
      return evaluate(planned, expression);
    }
    frame.call().requireAllowed(planned.plan());
    return Routines.of(frame.session()).at(fragment::place, () -> evaluate(planned, expression));
  }

  private @Nullable Object evaluate(SqlFragment.Planned planned, Expr expression) {
    try (ExecutionContext context =
        frame
            .session()
            .execution(
                planned.names().lentValues(frame),
                frame.call().snapshot() == null
                    ? frame.session().snapshot()
                    : planned
                        .plan()
                        .snapshotUnder(frame.call().snapshot(), frame.session().transaction()))) {
      return ExpressionCompiler.evaluateOnce(
          new OperatorFactory(context).expressions().compile(expression));
    }
  }

  private Value only(SqlFragment fragment, SqlFragment.Planned planned) {
    List<ResultColumn> columns = planned.plan().columns();
    if (columns == null || columns.size() != 1) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "query returned %d columns",
              columns == null ? 0 : columns.size())
          .withContext(query(fragment));
    }
    var values = new ArrayList<@Nullable Object>();
    long _ =
        run(
            planned.plan(),
            planned.names().lentValues(frame),
            batch -> {
              for (int i = 0; i < batch.size(); i++) {
                values.add(batch.column(0).get(batch.position(i)));
              }
              if (values.size() > 1) {
                throw OrreryException.of(
                        SqlState.CARDINALITY_VIOLATION, "query returned more than one row")
                    .withContext(query(fragment));
              }
            });
    return new Value(values.isEmpty() ? null : values.getFirst(), planned.type());
  }

  /** The context of an error about the shape of an expression's result. */
  private static String query(SqlFragment fragment) {
    return "query: " + fragment.shown();
  }

  /** The error of a statement without rows where a query is needed. */
  static OrreryException noCursor(String command) {
    return OrreryException.of(
        SqlState.INVALID_CURSOR_DEFINITION, "cannot open %s query as cursor", command);
  }

  /** The rows that a command has given, moved over or written. */
  static long rowCount(StatementRunner.Result result) {
    String tag = result.tag();
    boolean endsWithCount = !tag.isEmpty() && Character.isDigit(tag.charAt(tag.length() - 1));
    return endsWithCount
        ? Long.parseLong(tag, tag.lastIndexOf(' ') + 1, tag.length(), 10)
        : result.rows().rowCount();
  }

  /** A parameter as errors of STRICT show it. */
  String shown(String name, @Nullable Object value, SqlType type) {
    String text = text(value, type);
    return name + " = " + (text == null ? "NULL" : "'" + text.replace("'", "''") + "'");
  }

  private long run(
      PlannedStatement plan, List<@Nullable Object> parameters, Consumer<Batch> output) {
    frame.call().requireAllowed(plan);
    return frame.session().runner().run(plan, parameters, frame.call().snapshot(), output);
  }

  /** Whether an expression is true; NULL is not. */
  boolean isTrue(SqlFragment condition) {
    long known = condition.integer(frame, BuiltinTypes.BOOL);
    if (known != IntegerExpression.UNKNOWN) {
      return known != 0;
    }
    Value value = evaluate(condition);
    Object converted = frame.convert(value.value(), value.type(), BuiltinTypes.BOOL, -1);
    return converted != null && (Long) converted != 0;
  }

  /** The value of an expression as text; null for NULL. */
  @Nullable String text(SqlFragment expression) {
    Value value = evaluate(expression);
    return text(value.value(), value.type());
  }

  @Nullable String text(@Nullable Object value, SqlType type) {
    if (value == null) {
      return null;
    }
    Vector column = Vector.of(type.kind(), value);
    var sink = new ByteSink(32);
    type.codec().formatText(column, 0, frame.session().runner().evaluation().format(), sink);
    return new String(sink.toByteArray(), StandardCharsets.UTF_8);
  }

  /**
   * Runs a statement of the source.
   *
   * @param rowsMax further rows are of no use
   */
  Result run(SqlFragment fragment, long rowsMax) {
    if (fragment.statement() instanceof UtilityStatement.Transaction) {
      throw OrreryException.notSupported("unsupported transaction command in PL/pgSQL");
    }
    if (fragment.statement() instanceof UtilityStatement.Copy copy && copy.file() == null) {
      throw OrreryException.notSupported("cannot COPY to/from client in PL/pgSQL");
    }
    return within(fragment, () -> runHere(fragment, rowsMax));
  }

  private Result runHere(SqlFragment fragment, long rowsMax) {
    if (!(fragment.statement() instanceof PreparableStatement)) {
      var names = new FrameNames(frame, fragment.scope());
      return command(fragment.statement(), fragment.sql(), given(names));
    }
    SqlFragment.Planned planned = fragment.plan(frame);
    return collected(planned.plan(), planned.names().lentValues(frame), rowsMax, fragment);
  }

  private Result collected(
      PlannedStatement plan,
      List<@Nullable Object> parameters,
      long rowsMax,
      @Nullable SqlFragment source) {
    List<ResultColumn> columns = plan.columns();
    List<SqlType> types = columns == null ? List.of() : types(columns);
    RowStore rows = rowsMax == Long.MAX_VALUE ? frame.call().newRows(types) : new RowStore(types);
    try {
      long count =
          run(
              plan,
              parameters,
              batch -> {
                if (columns != null && rows.rowCount() < rowsMax) {
                  rows.append(batch);
                }
              });
      return new Result(columns, rows, count, plan.kind().command(), source);
    } catch (RuntimeException e) {
      rows.close();
      throw e;
    }
  }

  /** The names of a result's columns, which are null when it gives no rows. */
  static List<SqlType> types(List<ResultColumn> columns) {
    var types = new SqlType[columns.size()];
    for (int i = 0; i < types.length; i++) {
      types[i] = columns.get(i).type();
    }
    return List.of(types);
  }

  private static List<SqlType> known(List<@Nullable SqlType> types) {
    return types.stream().map(Objects::requireNonNull).toList();
  }

  private Given given(FrameNames names) {
    return new Given(
        List.of(),
        names,
        () -> {
          var values = new ArrayList<@Nullable Object>();
          names.addValues(frame, values);
          return values;
        });
  }

  private Result command(Statement statement, String sql, Given parameters) {
    if (frame.call().routine().volatility() != Volatility.VOLATILE) {
      frame.call().requireVolatile(Contexts.command(statement, sql));
    }
    StatementRunner.Result result = frame.session().runner().run(statement, sql, parameters);
    return new Result(
        result.columns(),
        result.rows(),
        rowCount(result),
        result.tag().replaceAll("( [0-9]+)+$", ""),
        null);
  }

  /** CALL, whose output arguments are variables. */
  void call(SqlFragment fragment, UtilityStatement.Call call) {
    var command = new CallCommand(frame.session());
    SqlFragment.Planned planned =
        within(
            fragment,
            () -> {
              frame.call().requireVolatile("CALL");
              return fragment.plan(frame);
            });
    PlannedStatement plan = planned.plan();
    RoutineEntry procedure = CallCommand.procedure(plan);
    List<Target> targets =
        procedure == null
            ? List.of()
            : CallOutputs.targets(procedure, call.call().arguments(), fragment.scope(), frame);
    List<@Nullable Object> parameters = SqlFragment.parameters(planned, frame);
    boolean isAtomic = frame.call().isAtomic() || Routines.of(frame.session()).isAtomic();
    Row outputs =
        this.<@Nullable Row>within(fragment, () -> command.run(plan, parameters, isAtomic));
    frame.forgetSnapshot();
    for (int i = 0; outputs != null && i < targets.size(); i++) {
      frame.assign(targets.get(i), outputs.values()[i], outputs.types().get(i));
    }
  }

  /** Does something for a statement of the source, which errors and notices then name. */
  <T extends @Nullable Object> T within(SqlFragment fragment, Supplier<T> action) {
    try {
      return Routines.of(frame.session()).at(fragment::place, action);
    } catch (OrreryException e) {
      throw fragment.explained(e);
    }
  }

  /** Evaluates the text and the parameters of EXECUTE. */
  Composed compose(Query.Dynamic query) {
    String sql = text(query.text());
    if (sql == null) {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED, "query string argument of EXECUTE is null");
    }
    var types = new ArrayList<SqlType>();
    var values = new ArrayList<@Nullable Object>();
    for (SqlFragment parameter : query.parameters()) {
      Value value = evaluate(parameter);
      types.add(value.type() == BuiltinTypes.UNKNOWN ? BuiltinTypes.TEXT : value.type());
      values.add(value.value());
    }
    return new Composed(sql, List.copyOf(types), values);
  }

  /** The statements of EXECUTE. */
  List<ParsedStatement> parse(Composed composed) {
    return within(composed, () -> frame.session().runner().parse(composed.sql()));
  }

  /** Runs EXECUTE to its end, and keeps at least {@code rowsMax} rows. */
  Result run(Composed composed, long rowsMax) {
    List<ParsedStatement> all = parse(composed);
    for (ParsedStatement parsed : all) {
      if (parsed.statement() instanceof UtilityStatement.Transaction) {
        throw OrreryException.notSupported("EXECUTE of transaction commands is not implemented");
      }
      if (parsed.statement() instanceof PreparableStatement query && query.isSelectInto()) {
        throw OrreryException.notSupported("EXECUTE of SELECT ... INTO is not implemented")
            .withHint(
                "You might want to use EXECUTE ... INTO or EXECUTE CREATE TABLE ... AS instead.");
      }
    }
    // A statement that is made at run time may not end transactions, whatever it calls.
    return within(
        composed,
        () -> Routines.of(frame.session()).guarded(true, () -> runHere(composed, all, rowsMax)));
  }

  /** Does something for a statement of EXECUTE, which errors and notices then name. */
  <T> T within(Composed composed, Supplier<T> action) {
    String sql = composed.sql();
    String place = "SQL statement \"" + sql + "\"";
    try {
      return Routines.of(frame.session()).at(() -> place, action);
    } catch (OrreryException e) {
      throw e.position() == OrreryException.NO_POSITION
          ? Contexts.add(e, place)
          : e.at(OrreryException.NO_POSITION).within(sql, e.position());
    }
  }

  private Result runHere(Composed composed, List<ParsedStatement> all, long rowsMax) {
    Result last = new Result(null, new RowStore(List.of()), 0, "empty", null);
    TransitionTables tables = frame.transitionTables();
    for (ParsedStatement parsed : all) {
      last.close();
      if (parsed.statement() instanceof PreparableStatement statement) {
        Bound bound = plan(statement, composed, all.size() == 1);
        last = collected(bound.plan(), bound.parameters(), rowsMax, null);
      } else {
        last =
            command(
                parsed.statement(),
                composed.sql().substring(parsed.start(), parsed.end()),
                new Given(known(composed.types()), tables, composed::values));
      }
    }
    return last;
  }

  /**
   * Plans a statement of EXECUTE.
   *
   * @param isAlone whether the text has no other statement, so that it stands for the plan
   */
  Bound plan(PreparableStatement statement, Composed composed, boolean isAlone) {
    TransitionTables tables = frame.transitionTables();
    PlannedStatement plan;
    if (tables != null) {
      plan = tables.plan(statement, composed.types());
    } else if (isAlone) {
      StatementRunner.Kept kept =
          frame.session().runner().plan(statement, composed.sql(), composed.types());
      if (!kept.literals().isEmpty()) {
        return new Bound(frame.session().authorize(kept.plan()), kept.literals());
      }
      plan = kept.plan();
    } else {
      plan = frame.session().plan(statement, composed.types());
    }
    return new Bound(
        frame.session().authorize(requireParameters(plan, composed)), composed.values());
  }

  /** Refuses a statement of EXECUTE that names more parameters than USING gives. */
  static PlannedStatement requireParameters(PlannedStatement plan, Composed composed) {
    int count = plan.parameterTypes().size();
    if (count > composed.values().size()) {
      throw OrreryException.of(SqlState.UNDEFINED_PARAMETER, "there is no parameter $%d", count)
          .at(Math.max(0, composed.sql().indexOf("$" + count)));
    }
    return plan;
  }

  /** Gives a bound cursor's variables their values. */
  void assignArguments(Variable.Cursor cursor, List<SqlFragment> arguments) {
    for (int i = 0; i < cursor.parameters().size() && i < arguments.size(); i++) {
      Value value = evaluate(arguments.get(i));
      frame.assign(cursor.parameters().get(i).number(), value.value(), value.type());
    }
  }
}
