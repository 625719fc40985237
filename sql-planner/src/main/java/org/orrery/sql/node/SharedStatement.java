package org.orrery.sql.node;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.parser.ast.Assignment;
import org.orrery.sql.parser.ast.DeleteStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.ast.UpdateStatement;
import org.orrery.sql.parser.ast.WithClause;
import org.orrery.sql.parser.ast.WithClause.CommonTableExpression;

/**
 * A statement with parameters in the place of its literals, so that statements that differ in
 * nothing else share a plan. Only literals are taken out that are compared with a column, or
 * assigned to one: there a parameter gets the column's type, and nothing else of the statement
 * depends on the value. Strings and integers with a type count too, and so does arithmetic of such
 * literals and integers in a row that is inserted, also inside a call that makes a time or a range.
 * So does a string that a column's JSON field, or its lower or upper case, is to equal.
 *
 * <p>In a query without tables, a function's integer arguments are taken out. Its strings and
 * decimals are too, unless it is built in: planning reads the arguments of many built-in functions.
 */
final class SharedStatement {

  private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=");

  /** Operators by which UPDATE adds to a column's value, or takes from it. */
  private static final Set<String> SUMS = Set.of("+", "-", "||");

  private static final Set<String> JSON_STEPS = Set.of("->", "->>", "#>", "#>>");

  private static final Set<String> LETTER_CASES = Set.of("lower", "upper");

  /** Types that read a number's text as the value that the literal has beside a column of them. */
  private static final Set<SqlType> NUMBERS =
      Set.of(
          BuiltinTypes.INT2,
          BuiltinTypes.INT4,
          BuiltinTypes.INT8,
          BuiltinTypes.OID,
          BuiltinTypes.FLOAT8,
          BuiltinTypes.NUMERIC);

  /** Types whose integers and strings mean the same in a cast and as a parameter of the type. */
  private static final Set<String> NUMBER_CASTS =
      Set.of("int2", "int4", "int8", "float8", "numeric", "oid");

  /** Further types whose strings mean the same in a cast and as a parameter of the type. */
  private static final Set<String> STRING_CASTS =
      Set.of(
          "timestamptz",
          "timestamp",
          "date",
          "time",
          "interval",
          "uuid",
          "json",
          "jsonb",
          "text",
          "varchar",
          "bytea",
          "inet");

  /** Built-in functions that applications call with ever new strings, which planning ignores. */
  private static final Set<String> STRING_TAKERS = Set.of("set_config", "pg_notify", "jsonb_set");

  /** Functions that make a value of a row that is inserted; planning reads no argument of them. */
  private static final Set<String> CONSTRUCTORS =
      Set.of(
          "to_timestamp",
          "tstzrange",
          "tsrange",
          "daterange",
          "int4range",
          "int8range",
          "make_interval",
          "jsonb_build_object",
          "point");

  /** Longer lists of IN are seldom as long again. */
  private static final int LISTED_MAX = 32;

  /** More rows of VALUES are seldom as many again, and run faster as constants. */
  private static final int ROWS_MAX = 16;

  /** A literal's value as text. */
  record Literal(String text, boolean isNumber) {}

  /** The characters of a literal in the query string. */
  record Span(int from, int to) {}

  private final String written;
  private final int start;
  private final StringBuilder text;
  private final List<Literal> literals;
  private final List<Span> spans;
  private final FunctionRegistry builtins;

  /** The literals that are by themselves the value of a column that is written. */
  private final BitSet assigned;

  private List<List<String>> callsOfOneString = new ArrayList<>();
  private String sharedText = "";
  private int copied;
  private boolean isOfJoin;
  private boolean isOfCall;
  private boolean isOfSource;
  private @Nullable PreparableStatement statement;

  private SharedStatement(String written, int start, FunctionRegistry builtins) {
    this.builtins = builtins;
    this.assigned = new BitSet();
    this.written = written;
    this.start = start;
    this.text = new StringBuilder();
    this.literals = new ArrayList<>();
    this.spans = new ArrayList<>();
  }

  private SharedStatement(SharedStatement like, List<Literal> literals) {
    this.builtins = like.builtins;
    this.assigned = like.assigned;
    this.written = like.written;
    this.start = like.start;
    this.text = like.text;
    this.literals = literals;
    this.spans = like.spans;
    this.callsOfOneString = like.callsOfOneString;
    this.sharedText = like.sharedText;
    this.isOfJoin = like.isOfJoin;
    this.isOfCall = like.isOfCall;
    this.isOfSource = like.isOfSource;
    this.statement = like.statement;
  }

  /**
   * The statement without its literals; null when none can be taken out.
   *
   * @param written its text
   * @param start where in the query string the text begins, from which positions count
   */
  static @Nullable SharedStatement of(
      PreparableStatement statement, String written, int start, FunctionRegistry builtins) {
    if (written.length() > Statements.PLAN_CHARACTERS_MAX) {
      return null;
    }
    var shared = new SharedStatement(written, start, builtins);
    shared.statement = shared.replaced(statement);
    if (shared.literals.isEmpty() || shared.mayHaveOwnParameters()) {
      return null;
    }
    shared.sharedText = shared.text.append(written, shared.copied, written.length()).toString();
    return shared;
  }

  /** Whether a dollar sign stands outside the literals that were taken out. */
  private boolean mayHaveOwnParameters() {
    int from = 0;
    for (Span span : spans) {
      if (written.indexOf('$', from, span.from - start) >= 0) {
        return true;
      }
      from = span.to - start;
    }
    return written.indexOf('$', from) >= 0;
  }

  /** The same statement with other literals, each of the same sort as the one in its place. */
  SharedStatement with(List<Literal> others) {
    return new SharedStatement(this, others);
  }

  /** Where the literals were taken out of the text that was parsed. */
  List<Span> spans() {
    return spans;
  }

  /** The statement with parameters. */
  PreparableStatement statement() {
    return Objects.requireNonNull(statement);
  }

  /**
   * Whether literals were taken out of a query that joins, whose order of tables they might decide.
   */
  boolean isOfJoin() {
    return isOfJoin;
  }

  /** Whether literals were taken out of a function's arguments. */
  boolean isOfCall() {
    return isOfCall;
  }

  /**
   * Whether literals were taken out of the function in FROM. If planning puts the function's query
   * in its place, they may decide how that is run.
   */
  boolean isOfSource() {
    return isOfSource;
  }

  /** The names of the calls whose only argument, a string without a type, was taken out. */
  List<List<String>> callsOfOneString() {
    return callsOfOneString;
  }

  /** Its text with parameters. */
  String text() {
    return sharedText;
  }

  /**
   * The literals' values as given by {@link org.orrery.data.Vector#get}.
   *
   * @param types what the parameters became
   * @return null when one of them does not take the literal as it is meant
   */
  @Nullable List<@Nullable Object> values(List<SqlType> types, FormatSettings settings) {
    if (types.size() < literals.size()) {
      // A rule has replaced the part of the statement that the last literals are in.
      return null;
    }
    var values = new ArrayList<@Nullable Object>(literals.size());
    for (int i = 0; i < literals.size(); i++) {
      Object value = value(literals.get(i), types.get(i), assigned.get(i), settings);
      if (value == null) {
        return null;
      }
      values.add(value);
    }
    return values;
  }

  /**
   * The value of a literal that is assigned to a type, as {@link #values} has it; null when that
   * takes planning.
   */
  static @Nullable Object value(Expression written, SqlType type, FormatSettings settings) {
    Literal literal = literal(written);
    return literal == null ? null : value(literal, type, true, settings);
  }

  private static @Nullable Object value(
      Literal literal, SqlType type, boolean isAssigned, FormatSettings settings) {
    // A number is rounded to float4 when it is assigned, but not when it is compared or added.
    boolean fits =
        literal.isNumber
            ? NUMBERS.contains(type) || (isAssigned && type.equals(BuiltinTypes.FLOAT4))
            : !type.isDefined() || type.variety() == SqlType.Variety.ENUM;
    if (!fits) {
      return null;
    }
    try {
      return Parameters.value(type, literal.text, settings);
    } catch (OrreryException e) {
      // Planning says what is wrong, and where.
      return null;
    }
  }

  private PreparableStatement replaced(PreparableStatement whole) {
    return switch (whole) {
      case SelectStatement select -> select(fromCall(select));
      case UpdateStatement update ->
          new UpdateStatement(
              with(update.with()),
              update.table(),
              update.assignments().stream().map(this::assignment).toList(),
              update.from(),
              isJoined(update.with(), update.from()) ? update.where() : condition(update.where()),
              update.returning(),
              update.position());
      case DeleteStatement delete ->
          new DeleteStatement(
              with(delete.with()),
              delete.table(),
              delete.using(),
              isJoined(delete.with(), delete.using()) ? delete.where() : condition(delete.where()),
              delete.returning(),
              delete.position());
      case InsertStatement insert when insert.source() != null ->
          new InsertStatement(
              with(insert.with()),
              insert.table(),
              insert.alias(),
              insert.columns(),
              insert.overriding(),
              inserted(insert.source()),
              onConflict(insert.onConflict()),
              insert.returning(),
              insert.position());
      default -> whole;
    };
  }

  private SelectStatement select(SelectStatement select) {
    if (!(select.body() instanceof QueryBody.Select body) || body.into() != null) {
      return select;
    }
    WithClause with = with(select.with());
    List<TargetItem> targets =
        select.isBare() && body.isOnlyTargets()
            ? body.targets().stream().map(this::target).toList()
            : body.targets();
    List<TableRef> from =
        with == null
                && body.from().size() == 1
                && body.from().getFirst() instanceof TableRef.Subquery only
            ? List.of(
                new TableRef.Subquery(
                    inner(only.query()), only.lateral(), only.alias(), only.position()))
            : body.from();
    int before = literals.size();
    Expression where = with == null || isOfOneTable(body) ? condition(body.where()) : body.where();
    isOfJoin |= literals.size() > before && !isOfOneTable(body);
    return withBody(select, with, selecting(body, targets, from, where));
  }

  /** A query that takes all rows of a user's function, as drivers call one. */
  private SelectStatement fromCall(SelectStatement select) {
    if (!(select.with() == null
        && select.body() instanceof QueryBody.Select body
        && body.into() == null
        && body.where() == null
        && body.from().size() == 1
        && body.from().getFirst() instanceof TableRef.Function source
        && source.functions().size() == 1
        && source.functions().getFirst()
            instanceof
            TableRef.TableFunction(Expression.FunctionCall call, var columns, int position)
        && builtins.functions(call.name().getLast()).isEmpty())) {
      return select;
    }
    var function = new TableRef.TableFunction(call(call), columns, position);
    isOfSource = isOfCall;
    return withBody(
        select,
        null,
        selecting(body, body.targets(), List.of(source.with(List.of(function))), null));
  }

  private static QueryBody.Select selecting(
      QueryBody.Select body,
      List<TargetItem> targets,
      List<TableRef> from,
      @Nullable Expression where) {
    return new QueryBody.Select(
        body.distinct(),
        targets,
        null,
        from,
        where,
        body.groupBy(),
        body.having(),
        body.windows(),
        body.position());
  }

  private Expression call(Expression.FunctionCall call) {
    return call.withArguments(call.arguments().stream().map(each -> argument(call, each)).toList());
  }

  /** A column of a query that reads no table itself. Its name stays. */
  private TargetItem target(TargetItem item) {
    Expression shared =
        switch (item.expression()) {
          case Expression.Exists(var query, int position) ->
              new Expression.Exists(inner(query), position);
          case Expression.ScalarSubquery(var query, int position) ->
              new Expression.ScalarSubquery(inner(query), position);
          case Expression.FunctionCall call when call.orderBy().isEmpty() && call.over() == null ->
              call(call);
          default -> item.expression();
        };
    return new TargetItem(shared, item.alias(), item.position());
  }

  private Expression.Argument argument(Expression.FunctionCall call, Expression.Argument given) {
    String name = call.name().getLast();
    Expression value = given.value();
    int before = literals.size();
    Expression shared;
    if (isInteger(value)) {
      shared = typed(value, "int4");
    } else if (!builtins.functions(name).isEmpty() && !STRING_TAKERS.contains(name)) {
      return given;
    } else if (literal(value) instanceof Literal(String digits, boolean isNumber) && isNumber) {
      // The type of a long integer depends on its size.
      shared = digits.contains(".") ? typed(value, "numeric") : value;
    } else {
      shared = value(value);
    }
    if (shared instanceof Expression.Parameter && call.arguments().size() == 1) {
      callsOfOneString.add(call.name());
    }
    isOfCall |= literals.size() > before;
    return new Expression.Argument(given.name(), shared, given.variadic(), given.position());
  }

  private static boolean isOfOneTable(QueryBody.Select body) {
    return body.from().size() <= 1
        && body.from().stream().noneMatch(TableRef.Join.class::isInstance);
  }

  /**
   * A query inside of another. A query that joins keeps its literals, which say how many rows meet.
   */
  private SelectStatement inner(SelectStatement query) {
    return query.body() instanceof QueryBody.Select body && isOfOneTable(body)
        ? select(query)
        : query;
  }

  /** Whether a write joins its table to others, among which may be WITH queries. */
  private static boolean isJoined(@Nullable WithClause with, List<TableRef> others) {
    return with != null && !others.isEmpty();
  }

  private @Nullable WithClause with(@Nullable WithClause with) {
    return with == null || with.recursive()
        ? with
        : new WithClause(false, with.ctes().stream().map(this::common).toList(), with.position());
  }

  private CommonTableExpression common(CommonTableExpression table) {
    return new CommonTableExpression(
        table.name(),
        table.columns(),
        table.materialized(),
        table.statement() instanceof SelectStatement query
            ? inner(query)
            : replaced(table.statement()),
        table.search(),
        table.cycle(),
        table.position());
  }

  private SelectStatement inserted(SelectStatement source) {
    if (!(source.body() instanceof QueryBody.Values values)
        || values.rows().size() > ROWS_MAX
        || !source.isBare()) {
      return source;
    }
    List<List<Expression>> rows =
        values.rows().stream().map(row -> row.stream().map(this::insertedValue).toList()).toList();
    return withBody(source, null, new QueryBody.Values(rows, values.position()));
  }

  private InsertStatement.@Nullable OnConflict onConflict(
      InsertStatement.@Nullable OnConflict rule) {
    return rule == null
        ? null
        : new InsertStatement.OnConflict(
            rule.target(),
            rule.update(),
            rule.assignments().stream().map(this::assignment).toList(),
            rule.where(),
            rule.position());
  }

  private static SelectStatement withBody(
      SelectStatement select, @Nullable WithClause with, QueryBody body) {
    return new SelectStatement(
        with,
        body,
        select.orderBy(),
        select.limit(),
        select.withTies(),
        select.offset(),
        select.locking(),
        select.position());
  }

  private Assignment assignment(Assignment given) {
    if (given.multiple()) {
      return given;
    }
    Expression value =
        switch (given.value()) {
          case Expression.OperatorCall call -> operands(call, SUMS, this::summand);
          case Expression.FunctionCall call when STRING_TAKERS.contains(call.name().getLast()) ->
              call.withArguments(call.arguments().stream().map(this::stringArgument).toList());
          default -> given.value();
        };
    return new Assignment(given.targets(), false, assigned(value), given.position());
  }

  private @Nullable Expression condition(@Nullable Expression expression) {
    return expression == null ? null : replaced(expression);
  }

  private Expression replaced(Expression expression) {
    return switch (expression) {
      case Expression.And(var operands, int position) ->
          new Expression.And(operands.stream().map(this::replaced).toList(), position);
      case Expression.Or(var operands, int position) ->
          new Expression.Or(operands.stream().map(this::replaced).toList(), position);
      case Expression.Not(Expression operand, int position) ->
          new Expression.Not(replaced(operand), position);
      case Expression.OperatorCall(var operator, var left, Expression.StringLiteral right, int at)
          when operator.schema().isEmpty() && operator.symbol().equals("=") && isOfColumn(left) ->
          new Expression.OperatorCall(operator, left, value(right), at);
      case Expression.OperatorCall call -> operands(call, COMPARISONS, this::value);
      case Expression.Between between when between.operand() instanceof Expression.ColumnRef ->
          new Expression.Between(
              between.operand(),
              value(between.low()),
              value(between.high()),
              between.symmetric(),
              between.negated(),
              between.position());
      case Expression.InList(Expression.ColumnRef column, var values, boolean negated, int position)
          when values.size() <= LISTED_MAX
              && values.stream().allMatch(each -> literal(each) != null || isTyped(each)) ->
          new Expression.InList(
              column, values.stream().map(this::value).toList(), negated, position);
      case Expression.InSubquery(Expression operand, var query, boolean negated, int position) ->
          new Expression.InSubquery(operand, inner(query), negated, position);
      default -> expression;
    };
  }

  /** Whether a value is a column, a part of its JSON, or one of these in one case of letters. */
  private static boolean isOfColumn(@Nullable Expression value) {
    return switch (value) {
      case Expression.ColumnRef _ -> true;
      case Expression.OperatorCall call ->
          JSON_STEPS.contains(call.operator().symbol()) && isOfColumn(call.left());
      case Expression.FunctionCall call ->
          LETTER_CASES.contains(call.name().getLast())
              && call.arguments().size() == 1
              && isOfColumn(call.arguments().getFirst().value());
      case null, default -> false;
    };
  }

  /** An operator of a column and a literal. */
  private Expression operands(
      Expression.OperatorCall call, Set<String> operators, UnaryOperator<Expression> shared) {
    return call.left() instanceof Expression.ColumnRef
            && call.operator().schema().isEmpty()
            && operators.contains(call.operator().symbol())
        ? new Expression.OperatorCall(
            call.operator(), call.left(), shared.apply(call.right()), call.position())
        : call;
  }

  /** An integer stays one: as a smallint beside a smallint column, it could overflow the sum. */
  private Expression summand(Expression expression) {
    return isInteger(expression) ? typed(expression, "int4") : value(expression);
  }

  private static boolean isInteger(Expression expression) {
    return expression instanceof Expression.OperatorCall call
        ? call.right() instanceof Expression.IntegerLiteral && literal(call) != null
        : expression instanceof Expression.IntegerLiteral;
  }

  /** A parameter of the built-in type that a literal has by itself. */
  private Expression typed(Expression literal, String type) {
    if (!(value(literal) instanceof Expression.Parameter parameter)) {
      return literal;
    }
    text.append("::pg_catalog.").append(type);
    int position = literal.position();
    return new Expression.TypeCast(parameter, TypeName.system(type, position), position);
  }

  private Expression insertedValue(Expression expression) {
    return literal(expression) == null ? term(expression) : assigned(expression);
  }

  private Expression assigned(Expression expression) {
    int before = literals.size();
    Expression shared = value(expression);
    assigned.set(before, literals.size());
    return shared;
  }

  /** Within arithmetic a literal keeps the type that it has by itself. */
  private Expression term(Expression expression) {
    return switch (expression) {
      case Expression.OperatorCall(var operator, var left, Expression right, int position)
          when left != null ->
          new Expression.OperatorCall(operator, term(left), term(right), position);
      case Expression.IntegerLiteral _ -> typed(expression, "int4");
      case Expression.TypeCast _ -> value(expression);
      case Expression.FunctionCall call when CONSTRUCTORS.contains(call.name().getLast()) ->
          call.withArguments(call.arguments().stream().map(this::termArgument).toList());
      default -> expression;
    };
  }

  private Expression.Argument stringArgument(Expression.Argument given) {
    boolean isNumber =
        literal(given.value()) instanceof Literal(String _, boolean number) && number;
    Expression shared = isNumber ? given.value() : value(given.value());
    return new Expression.Argument(given.name(), shared, given.variadic(), given.position());
  }

  private Expression.Argument termArgument(Expression.Argument given) {
    return new Expression.Argument(
        given.name(), term(given.value()), given.variadic(), given.position());
  }

  /**
   * Whether an expression is a literal with a type, for which a parameter of that type can stand.
   */
  private static boolean isTyped(Expression expression) {
    if (!(expression instanceof Expression.TypeCast(Expression operand, TypeName type, int _))) {
      return false;
    }
    boolean isString = operand instanceof Expression.StringLiteral;
    return (isString || operand instanceof Expression.IntegerLiteral)
        && (NUMBER_CASTS.contains(type.name()) || (isString && STRING_CASTS.contains(type.name())))
        && type.modifiers().isEmpty()
        && type.arrayBounds().isEmpty()
        && type.intervalFields() == null;
  }

  private Expression value(Expression expression) {
    if (expression instanceof Expression.TypeCast cast && isTyped(cast)) {
      return new Expression.TypeCast(value(cast.operand()), cast.type(), cast.position());
    }
    Literal literal = literal(expression);
    return literal == null ? expression : parameter(expression, literal);
  }

  private static @Nullable Literal literal(Expression expression) {
    return switch (expression) {
      case Expression.IntegerLiteral(int value, int _) ->
          new Literal(Integer.toString(value), true);
      case Expression.NumericLiteral(String value, int _) -> new Literal(value, true);
      case Expression.StringLiteral(String value, int _) -> new Literal(value, false);
      // The number -0 is 0, but the text is another value of float8.
      case Expression.OperatorCall(var operator, var left, Expression right, int _)
          when left == null
              && operator.symbol().equals("-")
              && !(right instanceof Expression.OperatorCall)
              && literal(right) instanceof Literal(String digits, boolean isNumber)
              && isNumber
              && !TextPattern.isZero(digits, 0, digits.length()) ->
          new Literal("-" + digits, true);
      default -> null;
    };
  }

  /** A parameter for a literal, unless it is written in another way than the plain one. */
  private Expression parameter(Expression expression, Literal literal) {
    int position = expression.position();
    int from = position - start;
    int end = from < copied ? -1 : end(literal, from);
    if (end < 0) {
      return expression;
    }
    literals.add(literal);
    spans.add(new Span(position, start + end));
    text.append(written, copied, from).append('$').append(literals.size());
    copied = end;
    return new Expression.Parameter(literals.size(), position);
  }

  /** Where the literal that begins at {@code from} ends; -1 unless it is written plainly. */
  private int end(Literal literal, int from) {
    if (literal.isNumber) {
      return written.startsWith(literal.text, from) ? from + literal.text.length() : -1;
    }
    if (written.startsWith("E'", from)) {
      int at = from + 2;
      while (written.charAt(at) != '\'' || written.startsWith("'", at + 1)) {
        at += written.charAt(at) == '\'' || written.charAt(at) == '\\' ? 2 : 1;
      }
      return at + 1;
    }
    String plain = "'" + literal.text.replace("'", "''") + "'";
    int end = from + plain.length();
    return written.startsWith(plain, from) && !written.startsWith("'", end) ? end : -1;
  }
}
