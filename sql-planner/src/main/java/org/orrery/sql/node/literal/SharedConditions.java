package org.orrery.sql.node.literal;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TypeName;

/**
 * Takes out the literals that a condition compares with a column: there a parameter gets the
 * column's type, and nothing else of the statement depends on the value. So is a string that a
 * column's JSON field, or its lower or upper case, is to equal.
 */
final class SharedConditions {

  private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=");

  /** Operators that indexes by terms and by ranges answer. */
  private static final Set<String> CONTAINMENTS = Set.of("@>", "<@", "&&", "?");

  private static final Set<String> TIME_SUMS = Set.of("+", "-");

  private static final Set<String> TIMES = Set.of("now", "to_timestamp");

  private static final Set<String> JSON_STEPS = Set.of("->", "->>", "#>", "#>>");

  private static final Set<String> LETTER_CASES = Set.of("lower", "upper");

  /** Longer lists of IN are seldom as long again. */
  private static final int LISTED_MAX = 32;

  private final TakenLiterals taken;
  private final SharedValues values;
  private final UnaryOperator<SelectStatement> subqueries;

  SharedConditions(
      TakenLiterals taken, SharedValues values, UnaryOperator<SelectStatement> subqueries) {
    this.taken = taken;
    this.values = values;
    this.subqueries = subqueries;
  }

  Expression of(Expression condition) {
    return replaced(condition, true);
  }

  /** Of a condition that every row must satisfy, or else of a part of an OR or a NOT. */
  private Expression replaced(Expression expression, boolean isConjunct) {
    return switch (expression) {
      case Expression.And(var operands, int position) ->
          new Expression.And(replaced(operands, isConjunct), position);
      case Expression.Or(var operands, int position) ->
          new Expression.Or(replaced(operands, false), position);
      case Expression.Not(Expression operand, int position) ->
          new Expression.Not(replaced(operand, false), position);
      case Expression.OperatorCall(var operator, var left, Expression.StringLiteral right, int at)
          when operator.schema().isEmpty() && operator.symbol().equals("=") && isOfColumn(left) ->
          new Expression.OperatorCall(operator, left, values.value(right), at);
      case Expression.OperatorCall call -> operator(call);
      case Expression.Between between when between.operand() instanceof Expression.ColumnRef ->
          new Expression.Between(
              between.operand(),
              compared(between.low()),
              compared(between.high()),
              between.symmetric(),
              between.negated(),
              between.position());
      case Expression.InList(Expression.ColumnRef column, var list, boolean negated, int position)
          when isShortList(list) ->
          new Expression.InList(
              column, list.stream().map(values::value).toList(), negated, position);
      case Expression.InSubquery(Expression operand, var query, boolean negated, int position) ->
          new Expression.InSubquery(operand, subqueries.apply(query), negated, position);
      case Expression.QuantifiedArray any -> taken.ifChanging(() -> quantified(any));
      case Expression.PatternMatch match -> taken.ifChanging(() -> match(match, isConjunct));
      default -> taken.ifChanging(() -> subquery(expression));
    };
  }

  private List<Expression> replaced(List<Expression> operands, boolean areConjuncts) {
    return operands.stream().map(each -> replaced(each, areConjuncts)).toList();
  }

  private Expression operator(Expression.OperatorCall call) {
    if (call.left() instanceof Expression.Row) {
      return taken.ifChanging(() -> rows(call));
    }
    return CONTAINMENTS.contains(call.operator().symbol())
        ? taken.ifChanging(() -> SharedValues.operands(call, CONTAINMENTS, this::contained))
        : SharedValues.operands(call, COMPARISONS, this::compared);
  }

  /** A comparison of several columns, by which the next page begins behind the last row. */
  private Expression rows(Expression.OperatorCall call) {
    if (!(call.left() instanceof Expression.Row columns
        && call.right() instanceof Expression.Row(var fields, boolean explicit, int position)
        && call.operator().schema().isEmpty()
        && COMPARISONS.contains(call.operator().symbol())
        && columns.fields().stream().allMatch(Expression.ColumnRef.class::isInstance))) {
      return call;
    }
    var shared =
        new Expression.Row(fields.stream().map(values::operand).toList(), explicit, position);
    return new Expression.OperatorCall(call.operator(), columns, shared, call.position());
  }

  private Expression contained(Expression value) {
    return SharedValues.isLiteral(value) ? values.alone(value) : array(value);
  }

  private Expression compared(Expression value) {
    if (SharedValues.isLiteral(value)) {
      return values.operand(value);
    }
    return taken.ifChanging(() -> isTime(value) ? values.term(value) : subquery(value));
  }

  /** Whether a value is a sum of literals with types, the present time and numbers of seconds. */
  private static boolean isTime(Expression value) {
    return switch (value) {
      case Expression.OperatorCall(var operator, var left, Expression right, int _) ->
          TIME_SUMS.contains(operator.symbol()) && left != null && isTime(left) && isTime(right);
      case Expression.FunctionCall call ->
          TIMES.contains(call.name().getLast())
              && call.arguments().stream().allMatch(each -> SharedValues.isLiteral(each.value()));
      case Expression.TypeCast _ -> SharedValues.isLiteral(value);
      default -> value instanceof Expression.SqlValueFunction;
    };
  }

  /** Of EXISTS or a subquery of one value; any other expression stays. */
  Expression subquery(Expression expression) {
    return switch (expression) {
      case Expression.Exists(var query, int position) ->
          new Expression.Exists(subqueries.apply(query), position);
      case Expression.ScalarSubquery(var query, int position) ->
          new Expression.ScalarSubquery(subqueries.apply(query), position);
      default -> expression;
    };
  }

  private static boolean isShortList(List<Expression> list) {
    return list.size() <= LISTED_MAX && list.stream().allMatch(SharedValues::isLiteral);
  }

  private Expression quantified(Expression.QuantifiedArray any) {
    return any.left() instanceof Expression.ColumnRef
            && any.operator().schema().isEmpty()
            && COMPARISONS.contains(any.operator().symbol())
        ? new Expression.QuantifiedArray(
            any.left(), any.operator(), any.all(), array(any.array()), any.position())
        : any;
  }

  private Expression array(Expression array) {
    return switch (array) {
      case Expression.ArrayConstructor(var elements, int position) when isShortList(elements) ->
          new Expression.ArrayConstructor(elements.stream().map(values::alone).toList(), position);
      case Expression.TypeCast(Expression.ArrayConstructor list, TypeName type, int position)
          when SharedValues.isPlain(type) ->
          new Expression.TypeCast(array(list), type, position);
      default -> array;
    };
  }

  /** The beginning of a parameter gives a scan bounds only if all rows must match it. */
  private Expression match(Expression.PatternMatch match, boolean isConjunct) {
    if (!(match.pattern() instanceof Expression.StringLiteral pattern)
        || match.kind() == Expression.PatternKind.SIMILAR_TO
        || match.escape() != null
        || !isOfColumn(match.operand())) {
      return match;
    }
    boolean hasPrefix =
        match.kind() == Expression.PatternKind.LIKE && !pattern.value().startsWith("%");
    if (hasPrefix && !isConjunct) {
      return match;
    }
    Expression shared = taken.parameter(pattern);
    taken.hasPrefix |= hasPrefix && shared instanceof Expression.Parameter;
    return new Expression.PatternMatch(
        match.kind(), match.operand(), shared, null, match.negated(), match.position());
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
}
