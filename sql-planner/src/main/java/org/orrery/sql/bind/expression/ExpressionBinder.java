package org.orrery.sql.bind.expression;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.Ascii;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.bind.analysis.AggregateCalls;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Coercion;
import org.orrery.sql.bind.analysis.Composites;
import org.orrery.sql.bind.analysis.Namespace;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.Placeholder;
import org.orrery.sql.bind.analysis.Polymorphism;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.TypeResolver;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.OperatorName;

/** Binds expressions of one clause. */
public final class ExpressionBinder {

  /** Each is a bit of the result. */
  private static final int GROUPING_ARGUMENTS_MAX = 31;

  public final Analysis analysis;
  public final Scope scope;
  public final Clause clause;
  final @Nullable AggregateCalls aggregates;
  public final @Nullable SetCalls setCalls;
  final @Nullable WindowBinder windows;
  public final OperatorResolver operators;
  private final ComparisonBinder comparisons;
  private final ConditionalBinder conditionals;
  private final CallBinder calls;
  private final SubqueryBinder subqueries;
  private final ArrayBinder arrays;

  /**
   * A binder.
   *
   * @param aggregates takes the aggregate calls; null where they are not allowed
   * @param setCalls takes the set-returning calls; null where they are not allowed
   */
  public ExpressionBinder(
      Scope scope,
      Clause clause,
      @Nullable AggregateCalls aggregates,
      @Nullable SetCalls setCalls) {
    this(scope, clause, aggregates, setCalls, null);
  }

  /**
   * A binder.
   *
   * @param windows takes the window calls; null where they are not allowed
   */
  public ExpressionBinder(
      Scope scope,
      Clause clause,
      @Nullable AggregateCalls aggregates,
      @Nullable SetCalls setCalls,
      @Nullable WindowBinder windows) {
    this.windows = windows;
    this.analysis = scope.analysis;
    this.scope = scope;
    this.clause = clause;
    this.aggregates = aggregates;
    this.setCalls = setCalls;
    this.operators = new OperatorResolver(analysis, clause);
    this.comparisons = new ComparisonBinder(this);
    this.conditionals = new ConditionalBinder(this);
    this.calls = new CallBinder(this);
    this.subqueries = new SubqueryBinder(this);
    this.arrays = new ArrayBinder(this);
  }

  /** A binder for a clause without aggregates and sets. */
  public static ExpressionBinder plain(Scope scope, Clause clause) {
    return new ExpressionBinder(scope, clause, null, null);
  }

  /** Binds several expressions; {@code table.*} is one of them, the whole row. */
  public List<Bound> bindAll(List<Expression> expressions) {
    var bound = new ArrayList<Bound>();
    expressions.forEach(each -> bound.add(bind(each)));
    return bound;
  }

  /** Binds the fields of a row; {@code table.*} stands for the table's columns. */
  public List<Bound> bindFields(List<Expression> fields) {
    return bindAll(VariableBinder.expanded(this, fields));
  }

  /** Binds a condition of {@code construct}. */
  public RexNode condition(Expression expression, String construct) {
    Bound value = bind(expression);
    RexNode condition = analysis.coercion.condition(value, construct);
    if (setIn(condition) != null) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH, "argument of %s must not return a set", construct)
          .at(value.position());
    }
    return condition;
  }

  private @Nullable Placeholder setIn(RexNode value) {
    return setCalls == null || setCalls.isEmpty() ? null : Placeholder.findIn(value, false);
  }

  /** Refuses set-returning calls in a construct that computes only some of its operands. */
  void refuseSets(List<RexNode> operands, String construct) {
    for (RexNode operand : operands.reversed()) {
      Placeholder set = setIn(operand);
      if (set != null) {
        throw OrreryException.notSupported(
                "set-returning functions are not allowed in %s", construct)
            .withHint(
                "You might be able to move the set-returning function into a LATERAL FROM item.")
            .at(set.position());
      }
    }
  }

  /** Binds an expression; {@code unknown} stays unknown. */
  public Bound bind(Expression expression) {
    analysis.checkCancelled();
    Bound bound = bound(expression);
    if (analysis.storedNames != null) {
      analysis.storedNames.note(scope, expression, bound);
    }
    return bound;
  }

  private Bound bound(Expression expression) {
    return switch (expression) {
      case Expression.ColumnRef reference -> column(reference);
      case Expression.Parameter(int number, int position) ->
          VariableBinder.parameter(scope, number, position);
      case Expression.IntegerLiteral(int value, int position) ->
          new Bound.Value(analysis.int4(value), BuiltinTypes.INT4, -1, position);
      case Expression.NumericLiteral(String text, int position) -> number(text, position);
      case Expression.StringLiteral(String text, int position) -> new Bound.Literal(text, position);
      case Expression.BitStringLiteral literal -> bitString(literal);
      case Expression.BooleanLiteral(boolean value, int position) ->
          bool(analysis.bool(value), position);
      case Expression.NullLiteral(int position) -> new Bound.Literal(null, position);
      case Expression.TypeCast cast -> cast(cast);
      case Expression.FunctionCall call -> calls.bind(call);
      case Expression.OperatorCall call -> operator(call);
      case Expression.And(var operands, int position) ->
          bool(
              analysis.logic(SqlStdOperatorTable.AND, conditions(operands, "AND")),
              first(position, operands));
      case Expression.Or(var operands, int position) ->
          bool(
              analysis.logic(SqlStdOperatorTable.OR, conditions(operands, "OR")),
              first(position, operands));
      case Expression.Not(Expression operand, int position) ->
          bool(
              analysis.logic(SqlStdOperatorTable.NOT, List.of(condition(operand, "NOT"))),
              position);
      case Expression.NullTest test -> comparisons.nullTest(test);
      case Expression.BooleanTest test -> comparisons.booleanTest(test);
      case Expression.DistinctTest test -> comparisons.distinctTest(test);
      case Expression.Between between -> comparisons.between(between);
      case Expression.InList in -> comparisons.inList(in);
      case Expression.PatternMatch match -> comparisons.patternMatch(match);
      case Expression.QuantifiedArray quantified -> comparisons.quantifiedArray(quantified);
      case Expression.InSubquery in -> subqueries.in(in);
      case Expression.QuantifiedSubquery quantified -> subqueries.quantified(quantified);
      case Expression.Exists exists -> subqueries.exists(exists);
      case Expression.ScalarSubquery subquery -> subqueries.scalar(subquery);
      case Expression.ArraySubquery subquery -> subqueries.array(subquery);
      case Expression.ArrayConstructor array -> arrays.constructor(array, null, -1);
      case Expression.Subscript subscript -> arrays.subscript(subscript);
      case Expression.FieldSelection selection -> fieldSelection(selection);
      case Expression.Row row -> row(row);
      case Expression.Case branches -> conditionals.branches(branches);
      case Expression.Coalesce coalesce -> conditionals.coalesce(coalesce);
      case Expression.Xml xml -> new XmlBinder(this).bind(xml);
      case Expression.XmlTable _ -> throw Invariant.broken("XMLTABLE outside of FROM");
      case Expression.NullIf nullIf -> conditionals.nullIf(nullIf);
      case Expression.MinMax minMax -> conditionals.minMax(minMax);
      case Expression.Collate collate ->
          analysis.collations.collate(bind(collate.operand()), collate);
      case Expression.AtTimeZone(Expression operand, Expression zone, int position) ->
          calls.bind(
              Expression.FunctionCall.of(
                  List.of("pg_catalog", "timezone"), List.of(zone, operand), position));
      case Expression.SqlValueFunction function -> KeywordFunctions.bind(this, function);
      case Expression.Grouping grouping -> grouping(grouping);
      case Expression.SetToDefault(int position) ->
          throw OrreryException.of(SqlState.SYNTAX_ERROR, "DEFAULT is not allowed in this context")
              .at(position);
      case Expression.CurrentOf current ->
          throw Invariant.broken("CURRENT OF " + current.cursor() + " beside a condition");
    };
  }

  private Bound row(Expression.Row row) {
    List<Bound> fields = bindFields(row.fields());
    List<String> names = analysis.fieldNames.get(row);
    return names == null
        ? new Bound.Row(fields, row.position())
        : new Bound.Composite(
            names, fields.stream().map(analysis.coercion::value).toList(), row.position());
  }

  public SubqueryBinder subqueries() {
    return subqueries;
  }

  public ArrayBinder arrays() {
    return arrays;
  }

  public CallBinder calls() {
    return calls;
  }

  static Bound.Value bool(RexNode rex, int position) {
    return new Bound.Value(rex, BuiltinTypes.BOOL, -1, position);
  }

  private List<RexNode> conditions(List<Expression> operands, String construct) {
    var conditions = new ArrayList<RexNode>();
    operands.forEach(operand -> conditions.add(condition(operand, construct)));
    return conditions;
  }

  private static int first(int position, List<Expression> operands) {
    int operand = operands.getFirst().position();
    return operand < 0 ? position : Math.min(position, operand);
  }

  /** Where an expression of an operator and its left operand starts. */
  static int leftmost(int position, @Nullable Bound left) {
    return left == null || left.position() < 0 ? position : Math.min(position, left.position());
  }

  private Bound column(Expression.ColumnRef reference) {
    if (reference.star() && !reference.names().isEmpty()) {
      Bound row = VariableBinder.whole(scope, reference.names(), reference.position());
      return row == null
          ? scope.wholeRow(
              scope.item(reference.names(), reference.position()), reference.position())
          : row;
    }
    if (reference.star()) {
      throw OrreryException.of(
              SqlState.FEATURE_NOT_SUPPORTED, "row expansion via \"*\" is not supported here")
          .at(reference.position());
    }
    if (clause == Clause.DEFAULT) {
      throw OrreryException.notSupported("cannot use column reference in DEFAULT expression")
          .at(reference.position());
    }
    try {
      return VariableBinder.bind(scope, reference);
    } catch (OrreryException e) {
      if (e.state() == SqlState.FEATURE_NOT_SUPPORTED) {
        refuseSystemColumn(reference);
      }
      int last = reference.names().size() - 1;
      Scope.Found item =
          e.state() == SqlState.UNDEFINED_COLUMN && last > 0
              ? scope.itemOrNull(reference.names().subList(0, last))
              : null;
      Bound called =
          item == null
              ? null
              : calls.ofRow(
                  reference,
                  new Expression.ColumnRef(
                      reference.names().subList(0, last), true, reference.position()),
                  reference.names().getLast());
      if (called == null) {
        throw e;
      }
      return called;
    }
  }

  /** {@code 42P10} for a system column that CHECK cannot read. */
  public static OrreryException systemColumnInCheck(String name) {
    return OrreryException.of(
        SqlState.INVALID_COLUMN_REFERENCE,
        "system column \"%s\" reference in check constraint is invalid",
        name);
  }

  /** Says why the definition of a table or index cannot read a system column. */
  private void refuseSystemColumn(Expression.ColumnRef reference) {
    String name = reference.names().getLast();
    if (!Scope.SYSTEM_COLUMNS.contains(name)) {
      return;
    }
    switch (clause) {
      case CHECK -> throw systemColumnInCheck(name).at(reference.position());
      case GENERATED ->
          throw OrreryException.of(
                  SqlState.INVALID_COLUMN_REFERENCE,
                  "cannot use system column \"%s\" in column generation expression",
                  name)
              .at(reference.position());
      case INDEX, INDEX_PREDICATE ->
          throw OrreryException.notSupported("index creation on system columns is not supported");
      case STATISTICS ->
          throw OrreryException.notSupported(
              "statistics creation on system columns is not supported");
      default -> { // The first error says enough.
      }
    }
  }

  private Bound bitString(Expression.BitStringLiteral literal) {
    String text = (literal.hex() ? "x" : "b") + literal.digits();
    return new Bound.Value(
        analysis.parse(text, BuiltinTypes.BIT, -1, literal.position()),
        BuiltinTypes.BIT,
        -1,
        literal.position());
  }

  private Bound number(String text, int position) {
    boolean isWhole =
        text.indexOf('.') < 0 && text.chars().allMatch(c -> Ascii.isDigit(c) || c == '-');
    if (isWhole && text.length() <= 20) {
      BigInteger value = new BigInteger(text);
      if (value.bitLength() <= 31) {
        return new Bound.Value(
            analysis.int4(value.intValueExact()), BuiltinTypes.INT4, -1, position);
      }
      if (value.bitLength() <= 63) {
        return new Bound.Value(
            analysis.constant(BuiltinTypes.INT8, value.longValueExact()),
            BuiltinTypes.INT8,
            -1,
            position);
      }
    }
    return new Bound.Value(
        analysis.parse(text, BuiltinTypes.NUMERIC, -1, position),
        BuiltinTypes.NUMERIC,
        -1,
        position);
  }

  private Bound cast(Expression.TypeCast cast) {
    TypeResolver.TypeReference target = analysis.type(cast.type());
    Bound operand =
        cast.operand() instanceof Expression.ArrayConstructor array
                && target.type().base().isArray()
            ? arrays.constructor(
                array,
                target.type().base(),
                target.type().isConstrained() ? target.type().baseTypmod() : target.typmod())
            : bind(cast.operand());
    if (operand instanceof Bound.Literal && target.type() == BuiltinTypes.UNKNOWN) {
      return operand;
    }
    if (!operand.isUnknown() && Polymorphism.isPolymorphic(target.type())) {
      // A value that fits such a type stays as it is.
      if (!Polymorphism.isConsistent(
          analysis.coercion, List.of(operand.type()), List.of(target.type()))) {
        throw Coercion.impossible(operand, target.type()).at(cast.position());
      }
      return operand;
    }
    if (operand instanceof Bound.Row && !target.type().isRow()) {
      operand = analysis.coercion.value(operand);
    }
    Bound.Value value =
        analysis.coercion.convertOrFail(
            operand, target.type(), target.typmod(), Context.EXPLICIT, cast.position());
    // A cast without a modifier takes the operand's away.
    int typmod = target.type().isConstrained() ? value.typmod() : target.typmod();
    return new Bound.Value(value.rex(), value.type(), typmod, leftmost(cast.position(), operand))
        .as(target.type());
  }

  private Bound operator(Expression.OperatorCall call) {
    OperatorName name = call.operator();
    Expression leftExpression = call.left();
    if (leftExpression == null) {
      Bound negated = negatedConstant(call);
      if (negated != null) {
        return negated;
      }
      Bound operand = bind(call.right());
      note(call, null, operand);
      return calls.ofOperator(operators.call(name, null, operand, call.position()));
    }
    Bound left = bind(leftExpression);
    if (isPipeline(call)
        && AvailableExtension.ofType(left.type().oid()) == AvailableExtension.TIMESCALEDB_TOOLKIT) {
      return piped(left, call.right());
    }
    if (left instanceof Bound.Row row && call.right() instanceof Expression.ScalarSubquery query) {
      return subqueries.comparedWithRow(name, row, query, call.position());
    }
    Bound right = bind(call.right());
    if (left instanceof Bound.Row leftRow && right instanceof Bound.Row rightRow) {
      return comparisons.rows(name, leftRow, rightRow, call.position());
    }
    note(call, left, right);
    Bound.Value value = calls.ofOperator(operators.call(name, left, right, call.position()));
    return new Bound.Value(
        value.rex(), value.type(), -1, leftmost(call.position(), left), value.declared());
  }

  /** Whether {@code ->} is followed by a call, or by calls that {@code ->} joins in parentheses. */
  private static boolean isPipeline(Expression.OperatorCall call) {
    return call.operator().equals(OperatorName.of("->")) && isElements(call.right());
  }

  private static boolean isElements(@Nullable Expression expression) {
    return expression instanceof Expression.FunctionCall
        || (expression instanceof Expression.OperatorCall group
            && isPipeline(group)
            && isElements(group.left()));
  }

  private Bound piped(Bound summary, Expression elements) {
    return elements instanceof Expression.OperatorCall group
        ? piped(piped(summary, Objects.requireNonNull(group.left())), group.right())
        : calls.accessor(summary, (Expression.FunctionCall) elements);
  }

  private void note(Expression.OperatorCall call, @Nullable Bound left, Bound right) {
    if (analysis.storedNames != null) {
      analysis.storedNames.note(
          call, operators.select(call.operator(), left, right, call.position()).operator());
    }
  }

  /** A minus before a number is part of the constant, as in PostgreSQL's grammar. */
  private @Nullable Bound negatedConstant(Expression.OperatorCall call) {
    if (!call.isNegativeNumber()) {
      return null;
    }
    return switch (call.right()) {
      case Expression.IntegerLiteral(int value, int _) -> number("-" + value, call.position());
      case Expression.NumericLiteral(String text, int _) -> number("-" + text, call.position());
      default -> null;
    };
  }

  /**
   * {@code (t.*).c} by the item's name for the column, which an alias or a stored query keeps from
   * the row's type; null for other selections.
   */
  private @Nullable Bound columnOfStar(
      Expression.FieldSelection selection, String field, Bound record) {
    if (!(selection.operand() instanceof Expression.ColumnRef star && star.star())
        || star.names().isEmpty()
        || !(scope.itemOrNull(star.names()) instanceof Scope.Found(Scope _, Namespace.Item item))
        || item.isScalar()) {
      return null;
    }
    List<String> names = item.columns().stream().map(Namespace.Column::name).toList();
    if (Collections.frequency(names, field) != 1) {
      return null;
    }
    var parts = new ArrayList<>(star.names());
    parts.add(field);
    var column = new Expression.ColumnRef(parts, false, star.position());
    if (analysis.storedNames != null) {
      analysis.storedNames.noteColumn(selection, column);
    }
    if (clause == Clause.INDEX || clause == Clause.GENERATED) {
      return column(column);
    }
    // A query may be grouped by the whole row.
    return Composites.expand(analysis, record, selection.position())
        .get(names.indexOf(field))
        .value();
  }

  private Bound fieldSelection(Expression.FieldSelection selection) {
    String field = selection.field();
    if (field != null && selection.operand() instanceof Expression.ColumnRef reference) {
      var names = new ArrayList<>(reference.names());
      Scope.Found row = reference.star() ? null : scope.rowBeforeField(reference);
      if (row != null) {
        // One column is read, but the right to read the whole row is needed.
        Bound _ = scope.wholeRow(row, reference.position());
        names.add(field);
        var column = new Expression.ColumnRef(names, false, reference.position());
        if (analysis.storedNames != null) {
          analysis.storedNames.noteColumn(selection, column);
        }
        return column(column);
      }
    }
    if (field == null) {
      throw OrreryException.notSupported("row expansion via \"*\" is not supported here")
          .at(selection.position());
    }
    Bound record = bind(selection.operand());
    Bound ofItem = columnOfStar(selection, field, record);
    if (ofItem != null) {
      return ofItem;
    }
    try {
      return selection.namesakes() == 0
          ? Composites.field(analysis, record, field, selection.position())
          : Composites.expand(analysis, record, selection.position()).stream()
              .filter(each -> each.name().equals(field))
              .toList()
              .get(selection.namesakes())
              .value();
    } catch (OrreryException e) {
      Bound called =
          e.state() == SqlState.UNDEFINED_COLUMN || e.state() == SqlState.WRONG_OBJECT_TYPE
              ? calls.ofRow(selection, selection.operand(), field)
              : null;
      if (called == null) {
        throw e;
      }
      return called;
    }
  }

  /** GROUPING, which belongs to the query whose columns it names, as aggregates do. */
  private Bound grouping(Expression.Grouping grouping) {
    if (grouping.arguments().size() > GROUPING_ARGUMENTS_MAX) {
      throw OrreryException.of(
              SqlState.TOO_MANY_ARGUMENTS, "GROUPING must have fewer than 32 arguments")
          .at(grouping.position());
    }
    var arguments = new ArrayList<RexNode>();
    for (Expression argument : grouping.arguments()) {
      arguments.add(analysis.coercion.value(bind(argument)).rex());
    }
    AggregateLevel outer = AggregateLevel.of(scope, arguments, OuterReferences.of(arguments));
    AggregateCalls collector = outer == null ? aggregates : outer.aggregates(grouping.position());
    if (collector == null) {
      throw OrreryException.of(
              SqlState.GROUPING_ERROR, "grouping operations are not allowed in %s", clause.label())
          .at(grouping.position());
    }
    int position = grouping.arguments().getFirst().position();
    RexNode value =
        outer == null
            ? collector.addGrouping(arguments, position, grouping.position())
            : new OuterAggregate(
                analysis.nextNumber(),
                collector,
                collector.addGrouping(
                    arguments.stream().map(outer::own).toList(), position, grouping.position()),
                outer.rows());
    return new Bound.Value(value, BuiltinTypes.INT4, -1, grouping.position());
  }
}
