package org.orrery.sql.bind.stored;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.DomainRules;
import org.orrery.sql.bind.analysis.NotedTypes;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.Polymorphism;
import org.orrery.sql.bind.analysis.StoredNames;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.OperatorName;

/**
 * The part of {@link ExplicitExpressions} about operators, and about the words that stand for
 * operators: BETWEEN, IN, LIKE and IS DISTINCT FROM.
 */
final class ExplicitComparisons {

  /** IN becomes comparisons that are nested in pairs; more of them stay flat, to parse again. */
  private static final int NESTED_MAX = 32;

  private static final OperatorName EQUAL = OperatorName.of("=");

  private final OperatorResolver operators;
  private final StoredNames names;
  private final NotedTypes types;
  private final ExplicitExpressions explicit;

  ExplicitComparisons(Analysis analysis, StoredNames names, ExplicitExpressions explicit) {
    this.operators = new OperatorResolver(analysis);
    this.names = names;
    this.types = names.types;
    this.explicit = explicit;
  }

  /** A comparison with its operators and conversions; other expressions as they are. */
  Expression of(Expression written) {
    return switch (written) {
      case Expression.OperatorCall call -> operator(call.operator(), call.left(), call.right());
      case Expression.Between between -> between(between);
      case Expression.InList in -> in(in);
      case Expression.PatternMatch match -> pattern(match);
      case Expression.DistinctTest test -> distinct(test);
      case Expression.NullIf(Expression left, Expression right, int at) -> {
        Expression.OperatorCall equal = call(EQUAL, left, right);
        yield new Expression.NullIf(Objects.requireNonNull(equal.left()), equal.right(), at);
      }
      case Expression.QuantifiedArray test -> quantified(test);
      case Expression.InSubquery(var operand, var query, boolean negated, int at) ->
          not(
              negated,
              subquery(
                  new Expression.QuantifiedSubquery(operand, EQUAL, false, query, at), written));
      case Expression.QuantifiedSubquery test -> subquery(test, written);
      default -> written;
    };
  }

  private OperatorResolver.@Nullable Match match(
      OperatorName name, @Nullable Expression left, @Nullable SqlType right) {
    SqlType leftType = left == null ? null : types.declared(left);
    return right == null || (left != null && leftType == null)
        ? null
        : operators.select(name, leftType, right, OrreryException.NO_POSITION);
  }

  private Expression.OperatorCall call(
      OperatorName name, @Nullable Expression left, Expression right) {
    OperatorResolver.Match match = match(name, left, types.declared(right));
    if (match != null && left != null && keepsDomain(match, left, right)) {
      return new Expression.OperatorCall(
          names.name(match.operator(), name), left, right, right.position());
    }
    return match == null
        ? new Expression.OperatorCall(name, left, right, right.position())
        : new Expression.OperatorCall(
            names.name(match.operator(), name),
            left == null ? null : explicit.as(left, match.left()),
            explicit.as(right, match.right()),
            right.position());
  }

  /** Whether a polymorphic operator takes both operands as values or arrays of one domain. */
  private boolean keepsDomain(OperatorResolver.Match match, Expression left, Expression right) {
    List<SqlType> declared = OperatorResolver.types(match.operator());
    return declared.stream().allMatch(Polymorphism::isPolymorphic)
        && DomainRules.sharedDomain(declared, Arrays.asList(types.value(left), types.value(right)))
            != null;
  }

  private Expression operator(OperatorName name, @Nullable Expression left, Expression right) {
    if (!(left instanceof Expression.Row first && right instanceof Expression.Row second)) {
      return explicit.done(call(name, left, right));
    }
    if (first.fields().size() != second.fields().size() || hasStar(first) || hasStar(second)) {
      return explicit.done(new Expression.OperatorCall(name, left, right, right.position()));
    }
    var fields = new ArrayList<Expression>();
    var lefts = new ArrayList<Expression>();
    var rights = new ArrayList<Expression>();
    for (int i = 0; i < first.fields().size(); i++) {
      Expression.OperatorCall each = call(name, first.fields().get(i), second.fields().get(i));
      fields.add(explicit.done(each));
      lefts.add(Objects.requireNonNull(each.left()));
      rights.add(each.right());
    }
    if (name.symbol().equals("=") || name.symbol().equals("<>")) {
      return joined(fields, name.symbol().equals("="));
    }
    return explicit.done(
        new Expression.OperatorCall(name, row(lefts), row(rights), right.position()));
  }

  private static boolean hasStar(Expression.Row row) {
    return row.fields().stream()
        .anyMatch(
            each ->
                (each instanceof Expression.ColumnRef column && column.star())
                    || (each instanceof Expression.FieldSelection field && field.isStar()));
  }

  private Expression row(List<Expression> fields) {
    return explicit.done(new Expression.Row(fields, true, fields.getFirst().position()));
  }

  private Expression joined(List<Expression> tests, boolean isAll) {
    int at = tests.getFirst().position();
    return tests.size() == 1
        ? tests.getFirst()
        : explicit.done(isAll ? new Expression.And(tests, at) : new Expression.Or(tests, at));
  }

  private Expression inPairs(List<Expression> tests, boolean isAll) {
    return tests.size() > NESTED_MAX
        ? joined(tests, isAll)
        : tests.stream().reduce((a, b) -> joined(List.of(a, b), isAll)).orElseThrow();
  }

  private Expression not(boolean isNegated, Expression test) {
    return isNegated ? new Expression.Not(explicit.done(test), test.position()) : test;
  }

  private Expression between(Expression.Between between) {
    Expression inOrder = range(between, between.low(), between.high());
    return between.symmetric()
        ? joined(List.of(inOrder, range(between, between.high(), between.low())), between.negated())
        : inOrder;
  }

  private Expression range(Expression.Between between, Expression low, Expression high) {
    boolean isOutside = between.negated();
    return joined(
        List.of(
            operator(OperatorName.of(isOutside ? "<" : ">="), between.operand(), low),
            operator(OperatorName.of(isOutside ? ">" : "<="), between.operand(), high)),
        !isOutside);
  }

  /** IN is one comparison with an array of the values without columns, and one for each other. */
  private Expression in(Expression.InList in) {
    List<Expression> constants = new ArrayList<>();
    List<Expression> others = new ArrayList<>();
    in.values().forEach(value -> (isConstant(value) ? constants : others).add(value));
    SqlType element =
        types.common(Stream.concat(Stream.of(in.operand()), constants.stream()).toList());
    OperatorName operator = OperatorName.of(in.negated() ? "<>" : "=");
    var tests = new ArrayList<Expression>();
    boolean isTogether =
        constants.size() > 1
            && element != BuiltinTypes.RECORD
            && element != null
            && !element.isArray()
            && element.array() != null;
    if (isTogether && element != null) {
      Expression array =
          new Expression.ArrayConstructor(explicit.all(constants, element), in.position());
      var test =
          new Expression.QuantifiedArray(
              in.operand(), operator, in.negated(), explicit.done(array), in.position());
      tests.add(quantified(test, element));
    }
    for (Expression value : isTogether ? others : in.values()) {
      tests.add(operator(operator, in.operand(), value));
    }
    return inPairs(tests, in.negated());
  }

  private boolean isConstant(Expression value) {
    return !(types.value(value) instanceof Bound.Value bound)
        || RelOptUtil.InputFinder.bits(bound.rex()).isEmpty();
  }

  private Expression quantified(Expression.QuantifiedArray test) {
    SqlType array = types.declared(test.array());
    return quantified(
        test,
        array == null || array == BuiltinTypes.UNKNOWN ? array : array.underlying().element());
  }

  /** A comparison with an array of {@code declared}, converted to what the operator takes. */
  private Expression quantified(Expression.QuantifiedArray test, @Nullable SqlType declared) {
    OperatorResolver.Match match = match(test.operator(), test.left(), declared);
    if (match == null || declared == null) {
      return explicit.done(test);
    }
    SqlType element = match.right() == declared ? declared : declared.base();
    // A subquery alone would be read as rows, not as an array.
    boolean isSubquery = explicit.of(test.array()) instanceof Expression.ScalarSubquery;
    // Rows keep their type, which says how their fields are ordered.
    SqlType compared = element.isRow() ? element : match.right();
    SqlType taken = compared == element && !isSubquery ? null : compared.array();
    return explicit.done(
        new Expression.QuantifiedArray(
            explicit.as(test.left(), match.left()),
            names.name(match.operator(), test.operator()),
            test.all(),
            taken == null ? test.array() : explicit.converted(test.array(), element, taken),
            test.position()));
  }

  /** A comparison with a subquery; {@code = ANY} is written IN. */
  private Expression subquery(Expression.QuantifiedSubquery test, Expression written) {
    Expression left = test.left();
    OperatorName name = test.operator();
    OperatorResolver.Match match =
        left instanceof Expression.Row
            ? null
            : match(name, left, names.columnType(test.query(), 0, 1));
    if (match != null) {
      left = explicit.as(left, match.left());
      name = names.name(match.operator(), name);
    } else if (left instanceof Expression.Row row && row.fields().size() > 1 && !hasStar(row)) {
      left = comparedRow(row, test);
    }
    return name.equals(EQUAL) && !test.all()
        ? new Expression.InSubquery(left, test.query(), false, written.position())
        : new Expression.QuantifiedSubquery(
            left, name, test.all(), test.query(), written.position());
  }

  /** A row without the word ROW, its fields converted for the columns of a subquery. */
  private Expression comparedRow(Expression.Row row, Expression.QuantifiedSubquery test) {
    var fields = new ArrayList<Expression>();
    for (Expression field : row.fields()) {
      SqlType column = names.columnType(test.query(), fields.size(), row.fields().size());
      OperatorResolver.Match match = match(test.operator(), field, column);
      fields.add(explicit.as(field, match == null ? null : match.left()));
    }
    return explicit.done(new Expression.Row(fields, false, row.position()));
  }

  private Expression pattern(Expression.PatternMatch match) {
    String symbol =
        switch (match.kind()) {
          case LIKE -> "~~";
          case ILIKE -> "~~*";
          case SIMILAR_TO -> "~";
        };
    OperatorName name = OperatorName.of(match.negated() ? "!" + symbol : symbol);
    Expression escape = match.escape();
    boolean isSimilar = match.kind() == Expression.PatternKind.SIMILAR_TO;
    if (escape == null && !isSimilar) {
      return operator(name, match.operand(), match.pattern());
    }
    String function = isSimilar ? "similar_to_escape" : "like_escape";
    SqlType type =
        types.of(match.operand()) == BuiltinTypes.BYTEA ? BuiltinTypes.BYTEA : BuiltinTypes.TEXT;
    List<Expression> arguments =
        explicit.all(
            escape == null ? List.of(match.pattern()) : List.of(match.pattern(), escape), type);
    Expression pattern = Expression.FunctionCall.of(List.of(function), arguments, match.position());

    OperatorResolver.Match found = match(name, match.operand(), type);
    return new Expression.OperatorCall(
        found == null ? name : names.name(found.operator(), name),
        explicit.as(match.operand(), found == null ? null : found.left()),
        explicit.done(pattern),
        match.position());
  }

  private Expression distinct(Expression.DistinctTest test) {
    int at = test.position();
    if (test.right() instanceof Expression.NullLiteral
        || test.left() instanceof Expression.NullLiteral) {
      Expression other =
          test.right() instanceof Expression.NullLiteral ? test.left() : test.right();
      return types.of(other) == BuiltinTypes.RECORD || isComposite(other)
          ? test
          : new Expression.NullTest(other, !test.negated(), at);
    }
    var tests = new ArrayList<Expression>();
    if (test.left() instanceof Expression.Row left
        && test.right() instanceof Expression.Row right
        && !hasStar(left)
        && !hasStar(right)) {
      for (int i = 0; i < left.fields().size(); i++) {
        tests.add(distinct(left.fields().get(i), right.fields().get(i)));
      }
    } else {
      tests.add(distinct(test.left(), test.right()));
    }
    return not(test.negated(), inPairs(tests, false));
  }

  private boolean isComposite(Expression expression) {
    SqlType type = types.of(expression);
    return type != null && type.variety() == SqlType.Variety.COMPOSITE;
  }

  private Expression distinct(Expression left, Expression right) {
    Expression.OperatorCall equal = call(EQUAL, left, right);
    return explicit.done(
        new Expression.DistinctTest(
            Objects.requireNonNull(equal.left()), equal.right(), false, left.position()));
  }
}
