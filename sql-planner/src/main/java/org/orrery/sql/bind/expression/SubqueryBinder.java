package org.orrery.sql.bind.expression;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.HashKeys;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.AggregateCalls;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.analysis.Composites;
import org.orrery.sql.bind.analysis.DerivedCollation;
import org.orrery.sql.bind.analysis.HeldValues;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.Placeholder;
import org.orrery.sql.bind.analysis.Polymorphism;
import org.orrery.sql.bind.analysis.RecordKeys;
import org.orrery.sql.bind.analysis.Recursion;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.StoredNames;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.analysis.Volatility;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.SelectStatement;

/** Subqueries in expressions. */
public final class SubqueryBinder {

  /** The comparisons that Calcite's rules know. */
  private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=");

  private final ExpressionBinder binder;
  private final Analysis analysis;

  SubqueryBinder(ExpressionBinder binder) {
    this.binder = binder;
    this.analysis = binder.analysis;
  }

  private BoundQuery query(SelectStatement statement, int position) {
    if (!binder.clause.allowsSubqueries()) {
      throw OrreryException.notSupported(
              "cannot use subquery in %s",
              switch (binder.clause) {
                case CHECK -> "check constraint";
                case TRIGGER_WHEN -> "trigger WHEN condition";
                case COPY_WHERE -> "COPY FROM WHERE condition";
                case DEFAULT -> "DEFAULT expression";
                case GENERATED -> "column generation expression";
                case PARAMETER_DEFAULT -> "DEFAULT expression";
                case EXECUTE_PARAMETER -> "EXECUTE parameter";
                case PARTITION_BOUND -> "partition bound";
                case TRANSFORM -> "transform expression";
                case PARTITION_KEY -> "partition key expression";
                case STATISTICS -> "statistics expression";
                case INDEX_PREDICATE -> "index predicate";
                default -> "index expression";
              })
          .at(position);
    }
    return binder.scope.withSubqueryIn(
        binder.clause,
        binder.aggregates,
        () ->
            analysis.policies.inSubquery(
                () ->
                    analysis.within(
                        Recursion.Enclosure.SUBQUERY,
                        () -> analysis.binders.query(analysis, statement, binder.scope))));
  }

  private Target onlyColumn(BoundQuery query, int position) {
    if (query.columns().size() != 1) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "subquery must return only one column")
          .at(position);
    }
    return query.columns().getFirst();
  }

  Bound exists(Expression.Exists exists) {
    BoundQuery query = query(exists.query(), exists.position());
    if (query.rel() instanceof LogicalProject columns && columns.getVariablesSet().isEmpty()) {
      // Only the rows count: their columns are not computed.
      query =
          new BoundQuery(
              Relations.project(columns.getInput(), List.of(analysis.int4(1)), List.of("one")),
              List.of());
    }
    return ExpressionBinder.bool(RexSubQuery.exists(query.rel()), exists.position());
  }

  Bound scalar(Expression.ScalarSubquery subquery) {
    return scalar(subquery, query(subquery.query(), subquery.position()));
  }

  private Bound scalar(Expression.ScalarSubquery subquery, BoundQuery query) {
    Target column = onlyColumn(query, subquery.position());
    analysis.subqueryNames.put(subquery, column.name());
    SqlType type = column.value().type();
    RexNode rex = RexSubQuery.scalar(query.rel()).clone(analysis.relType(type), ImmutableList.of());
    analysis.collations.column(rex, column.collation(), subquery.position());
    return new Bound.Value(
        RecordKeys.shaped(analysis, rex, column.fields()),
        type,
        column.value().typmod(),
        subquery.position(),
        column.value().declared());
  }

  /**
   * The only row of a subquery as a record, and what its fields are; NULL when there is no row.
   *
   * @param shape gets the columns
   */
  public RexNode row(Expression.ScalarSubquery subquery, List<Target> shape) {
    return row(query(subquery.query(), subquery.position()), shape);
  }

  private RexNode row(BoundQuery query, List<Target> shape) {
    shape.addAll(query.columns());
    var fields = new ArrayList<RexNode>();
    for (int i = 0; i < shape.size(); i++) {
      fields.add(analysis.rex.makeInputRef(query.rel(), i));
    }
    RexNode record = analysis.form(new PgForm.RowOf(List.of()), BuiltinTypes.RECORD, fields);
    return RexSubQuery.scalar(Relations.project(query.rel(), List.of(record), List.of("row")))
        .clone(analysis.relType(BuiltinTypes.RECORD), ImmutableList.of());
  }

  /** Compares a row with the only row of a subquery. A volatile one runs once for all fields. */
  Bound.Value comparedWithRow(
      OperatorName operator, Bound.Row left, Expression.ScalarSubquery subquery, int position) {
    return compared(
        operator,
        left,
        query(subquery.query(), subquery.position()),
        subquery.position(),
        position);
  }

  private Bound.Value compared(
      OperatorName operator, Bound.Row left, BoundQuery query, int start, int position) {
    var held = new HeldValues(analysis);
    var shape = new ArrayList<Target>();
    RexNode record = row(query, shape);
    checkWidth(left.fields().size(), shape.size(), position);
    Bound.Row right =
        fields(Volatility.isVolatile(record) ? held.hold(record) : record, shape, start);
    return new ComparisonBinder(binder).rows(operator, left, right, held, position);
  }

  private Bound.Row fields(RexNode record, List<Target> shape, int position) {
    var fields = new ArrayList<Bound>();
    for (Target column : shape) {
      fields.add(
          Composites.field(
              analysis, record, fields.size(), analysis.coercion.value(column.value())));
    }
    return new Bound.Row(fields, position);
  }

  /** Compares a row with a limit of BETWEEN: a subquery's columns, or its one that is a row. */
  RexNode comparedWithLimit(
      OperatorName operator, Bound.Row left, Expression.ScalarSubquery subquery, int position) {
    BoundQuery query = query(subquery.query(), subquery.position());
    if (query.columns().size() == 1 && query.columns().getFirst().value().type().isRow()) {
      return new ComparisonBinder(binder)
          .compareValues(operator, left, scalar(subquery, query), position);
    }
    return compared(operator, left, query, subquery.position(), position).rex();
  }

  private static void checkWidth(int wanted, int given, int position) {
    if (wanted != given) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "subquery has too %s columns", wanted < given ? "many" : "few")
          .at(position);
    }
  }

  Bound array(Expression.ArraySubquery subquery) {
    BoundQuery query = query(subquery.query(), subquery.position());
    Target target = onlyColumn(query, subquery.position());
    Bound column = target.value();
    SqlType element = column.type();
    // A domain over an array is an element like any other, and so is a vector of the catalogs.
    boolean isDomain = column.declared().variety() == SqlType.Variety.DOMAIN;
    boolean isVector = element == BuiltinTypes.INT2VECTOR || element == BuiltinTypes.OIDVECTOR;
    SqlType type =
        element.isArray() && !isDomain && !isVector
            ? element
            : Polymorphism.arrayOf(
                element.isArray() ? column.declared() : element, subquery.position());
    RexNode rex = RexSubQuery.array(query.rel()).clone(analysis.relType(type), ImmutableList.of());
    analysis.collations.column(rex, target.collation(), subquery.position());
    return new Bound.Value(
            RecordKeys.shaped(analysis, rex, target.fields()),
            type,
            column.typmod(),
            subquery.position())
        .as(element.isArray() ? null : column.declared().array());
  }

  Bound in(Expression.InSubquery in) {
    Bound operand = binder.bind(in.operand());
    BoundQuery query = query(in.query(), in.position());
    RexNode rex = compared(operand, OperatorName.of("="), false, query, in.position());
    note(in, operand, OperatorName.of("="), query);
    int position = ExpressionBinder.leftmost(in.position(), operand);
    return ExpressionBinder.bool(
        in.negated() ? analysis.logic(SqlStdOperatorTable.NOT, List.of(rex)) : rex, position);
  }

  Bound quantified(Expression.QuantifiedSubquery quantified) {
    Bound operand = binder.bind(quantified.left());
    BoundQuery query = query(quantified.query(), quantified.position());
    RexNode rex =
        compared(operand, quantified.operator(), quantified.all(), query, quantified.position());
    note(quantified, operand, quantified.operator(), query);
    return ExpressionBinder.bool(rex, ExpressionBinder.leftmost(quantified.position(), operand));
  }

  /** Notes the operator of a comparison with a subquery, if a stored text must name it. */
  private void note(Expression test, Bound operand, OperatorName name, BoundQuery query) {
    if (analysis.storedNames != null && !(operand instanceof Bound.Row)) {
      Bound column = query.columns().getFirst().value();
      OperatorDef operator =
          binder.operators.select(name, operand, column, test.position()).operator();
      // An extension's equality stays IN: it comes with its type, which the text names.
      if (operator.name().equals("=") ? operator.isUsers() : StoredNames.isDroppable(operator)) {
        analysis.storedNames.note(test, operator);
      }
    }
  }

  /**
   * How an operand is compared with its column.
   *
   * @param collation of an operator like ILIKE; equality and order compare keys that have it
   */
  private record Comparison(OperatorResolver.Match match, @Nullable DerivedCollation collation) {}

  private RexNode compared(
      Bound operand, OperatorName operator, boolean isAll, BoundQuery query, int position) {
    List<Bound> left = operand instanceof Bound.Row row ? row.fields() : List.of(operand);
    int count = query.columns().size();
    checkWidth(left.size(), count, position);
    var operands = new ArrayList<RexNode>();
    var columns = new ArrayList<RexNode>();
    var comparisons = new ArrayList<Comparison>();
    boolean isConverted = false;
    boolean isByKey = operator.symbol().equals(isAll ? "<>" : "=");
    boolean isEquality = operator.symbol().equals("=") || operator.symbol().equals("<>");
    boolean isKnown = COMPARISONS.contains(operator.symbol());
    for (int i = 0; i < count; i++) {
      Target column = query.columns().get(i);
      SqlType columnType = column.value().type();
      OperatorResolver.Match match =
          binder.operators.select(operator, left.get(i), column.value(), position);
      requireBoolean(match, position);
      // The rules take a symbol for the built-in operator, and turn it into its negator.
      isKnown &= !match.operator().isUsers() && !HashKeys.isGeometric(match.right());
      // Rows of one type keep it: it says how their fields are ordered.
      boolean isOrderOfRows =
          left.get(i).type() == columnType
              && RecordKeys.holdsRows(columnType)
              && (!isEquality || hasKeys(left.get(i)));
      isKnown &= !isOrderOfRows;
      boolean keepsType = isOrderOfRows || isOneComposite(left.get(i).type(), columnType, match);
      SqlType rightType = keepsType ? columnType : match.right();
      SqlType leftType = keepsType ? columnType : match.left();
      RexNode value =
          analysis.coercion.implicit(left.get(i), leftType == null ? rightType : leftType);
      if (Placeholder.findIn(value, false) != null) {
        throw OrreryException.of(
                SqlState.DATATYPE_MISMATCH, "row comparison operator must not return a set")
            .at(position);
      }
      RexNode field = analysis.rex.makeInputRef(query.rel(), i);
      isByKey &=
          count == 1 || HashKeys.areComparable(PgRelType.typeOf(value.getType()), match.right());
      isConverted |= rightType != columnType;
      RexNode right =
          analysis.coercion.implicit(new Bound.Value(field, columnType, -1, position), rightType);
      DerivedCollation collation =
          DerivedCollation.merge(
              analysis.collations.of(value),
              column.collation() == null ? null : column.collation().asColumn(position));
      SqlKind kind = OperatorResolver.kind(match.operator());
      comparisons.add(new Comparison(match, kind == SqlKind.OTHER_FUNCTION ? collation : null));
      List<RexNode> keys = keysOfRows(left.get(i), field, column, match);
      operands.add(
          keys == null ? analysis.collations.compared(value, collation, kind) : keys.get(0));
      columns.add(
          keys == null ? analysis.collations.compared(right, collation, kind) : keys.get(1));
      isConverted |= !columns.getLast().equals(right);
    }
    RelNode rel =
        isConverted ? Relations.project(query.rel(), columns, query.names()) : query.rel();
    if (isByKey && isKnown) {
      RexNode isIn = RexSubQuery.in(rel, ImmutableList.copyOf(operands));
      return isAll ? analysis.logic(SqlStdOperatorTable.NOT, List.of(isIn)) : isIn;
    }
    return count > 1 || !isKnown
        ? byConditions(rel, operands, comparisons, operator, isAll, position)
        : quantified(rel, operands, operator, isAll);
  }

  private static void requireBoolean(OperatorResolver.Match match, int position) {
    if (match.result() != BuiltinTypes.BOOL) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "row comparison operator must yield type boolean, not type %s",
              TypeNames.format(match.result(), -1))
          .at(position);
    }
  }

  /** The keys of a row and of a column of rows of another type; null if they need none. */
  private @Nullable List<RexNode> keysOfRows(
      Bound left, RexNode field, Target column, OperatorResolver.Match match) {
    return match.right() == BuiltinTypes.RECORD && !left.isUnknown()
        ? RecordKeys.ofTwoTypes(
            analysis,
            analysis.coercion.value(left).rex(),
            RecordKeys.shaped(analysis, field, column.fields()),
            OperatorResolver.kind(match.operator()))
        : null;
  }

  /** Whether rows of one composite type are compared, which says what fields an old row lacks. */
  private static boolean isOneComposite(SqlType left, SqlType right, OperatorResolver.Match match) {
    return left == right
        && right.variety() == SqlType.Variety.COMPOSITE
        && match.right() == BuiltinTypes.RECORD;
  }

  private boolean hasKeys(Bound row) {
    RexNode value = analysis.coercion.value(row).rex();
    return !analysis.collations.grouped(value).equals(value);
  }

  /**
   * ANY: TRUE if the comparison holds for a row of the query, else NULL if that is not known of
   * one, else FALSE. ALL: FALSE if it does not hold for one, else NULL if that is not known, else
   * TRUE. All by the query as a condition on the row.
   */
  private RexNode byConditions(
      RelNode rel,
      List<RexNode> operands,
      List<Comparison> comparisons,
      OperatorName operator,
      boolean isAll,
      int position) {
    if (operands.stream().anyMatch(each -> Placeholder.findWindowIn(each) != null)
        || (fitsArray(rel) && Volatility.isVolatile(rel) && !binder.scope.isReadBy(rel))) {
      return byArray(rel, operands, comparisons.getFirst(), isAll, position);
    }
    var left = new ArrayList<Bound>();
    var right = new ArrayList<Bound>();
    for (int i = 0; i < operands.size(); i++) {
      RexNode operand = operands.get(i);
      OperatorResolver.Match match = comparisons.get(i).match();
      left.add(
          Bound.Value.of(
                  RecordKeys.shaped(
                      analysis,
                      fromInside(operand),
                      Composites.shape(operand, analysis.collations)))
              .as(match.left()));
      RexNode column = analysis.rex.makeInputRef(rel, i);
      analysis.collations.column(column, comparisons.get(i).collation(), position);
      right.add(Bound.Value.of(column).as(match.right()));
    }
    RexNode holds =
        left.size() == 1
            ? binder.operators.call(operator, left.getFirst(), right.getFirst(), position).rex()
            : new ComparisonBinder(binder)
                .rows(
                    operator,
                    new Bound.Row(left, position),
                    new Bound.Row(right, position),
                    position)
                .rex();
    RexNode unknown = analysis.rex.makeCall(SqlStdOperatorTable.IS_NULL, holds);
    RexNode deciding = isAll ? analysis.logic(SqlStdOperatorTable.NOT, List.of(holds)) : holds;
    return analysis.rex.makeCall(
        analysis.relType(BuiltinTypes.BOOL),
        SqlStdOperatorTable.CASE,
        List.of(
            RexSubQuery.exists(Relations.filter(rel, deciding, Set.of())),
            analysis.bool(!isAll),
            RexSubQuery.exists(Relations.filter(rel, unknown, Set.of())),
            analysis.constant(BuiltinTypes.BOOL, null),
            analysis.bool(isAll)));
  }

  /** An expression of this query, with its aggregates, as a subquery reads it. */
  private RexNode fromInside(RexNode operand) {
    AggregateCalls owner = binder.aggregates;
    RexNode moved =
        binder
            .scope
            .fromInside(operand)
            .accept(
                new RexShuttle() {
                  @Override
                  public RexNode visitDynamicParam(RexDynamicParam parameter) {
                    return parameter instanceof Placeholder call
                            && call.isAggregate()
                            && owner != null
                        ? new OuterAggregate(
                            analysis.nextNumber(), owner, call, binder.scope.rows())
                        : parameter;
                  }
                });
    if (RexUtil.containsInputRef(operand)) {
      analysis.movedOperands.put(moved, binder.scope.rows());
    }
    return moved;
  }

  private static boolean fitsArray(RelNode rel) {
    List<RelDataTypeField> columns = rel.getRowType().getFieldList();
    SqlType element = PgRelType.typeOf(columns.getFirst().getType());
    return columns.size() == 1 && !element.isArray() && BuiltinTypes.arrayOf(element) != null;
  }

  /**
   * The comparison with an array of the query's values. It runs the query once, and leaves the
   * operand outside of it.
   */
  private RexNode byArray(
      RelNode rel, List<RexNode> operands, Comparison comparison, boolean isAll, int position) {
    OperatorDef operator = comparison.match().operator();
    SqlType element = PgRelType.typeOf(rel.getRowType().getFieldList().getFirst().getType());
    if (!fitsArray(rel)) {
      throw OrreryException.notSupported(
              "comparing a row of window functions with a subquery's rows by %s is not supported",
              operator.name())
          .at(position);
    }
    RexNode array =
        RexSubQuery.array(rel)
            .clone(analysis.relType(Polymorphism.arrayOf(element, position)), ImmutableList.of());
    analysis.collations.column(array, comparison.collation(), position);
    return analysis.form(
        new PgForm.Quantified(operator.function(), isAll),
        BuiltinTypes.BOOL,
        List.of(operands.getFirst(), array));
  }

  /** {@code x op ALL} is NOT {@code x negated-op ANY}. */
  private RexNode quantified(
      RelNode rel, List<RexNode> operands, OperatorName operator, boolean isAll) {
    SqlQuantifyOperator some =
        switch (operator.symbol()) {
          case "=" -> isAll ? SqlStdOperatorTable.SOME_NE : SqlStdOperatorTable.SOME_EQ;
          case "<>" -> isAll ? SqlStdOperatorTable.SOME_EQ : SqlStdOperatorTable.SOME_NE;
          case "<" -> isAll ? SqlStdOperatorTable.SOME_GE : SqlStdOperatorTable.SOME_LT;
          case "<=" -> isAll ? SqlStdOperatorTable.SOME_GT : SqlStdOperatorTable.SOME_LE;
          case ">" -> isAll ? SqlStdOperatorTable.SOME_LE : SqlStdOperatorTable.SOME_GT;
          case ">=" -> isAll ? SqlStdOperatorTable.SOME_LT : SqlStdOperatorTable.SOME_GE;
          default -> throw Invariant.broken("no comparison: " + operator.symbol());
        };
    RexNode any = RexSubQuery.some(rel, ImmutableList.copyOf(operands), some);
    return isAll ? analysis.logic(SqlStdOperatorTable.NOT, List.of(any)) : any;
  }
}
