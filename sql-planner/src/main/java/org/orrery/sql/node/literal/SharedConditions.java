package org.orrery.sql.node.literal;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.parser.ast.Expression;

/**
 * Takes out the literals that a condition compares with a column: there a parameter gets the
 * column's type, and nothing else of the statement depends on the value. So is a string that a
 * column's JSON field, or its lower or upper case, is to equal. {@link GivenValues Other values}
 * that read no row give their literals only if these change.
 */
final class SharedConditions {

  private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=");

  /** Operators that indexes by terms and by ranges answer. */
  private static final Set<String> SEARCHES =
      Set.of("@>", "<@", "&&", "?", "?|", "?&", "@@", "@?", "%", "<<=", ">>=", "~*");

  private static final Set<String> JSON_STEPS = Set.of("->", "->>", "#>", "#>>");

  private static final Set<String> LETTER_CASES = Set.of("lower", "upper");

  private final TakenLiterals taken;
  private final SharedValues values;
  private final GivenValues given;
  private final InnerQueries inner;

  SharedConditions(
      TakenLiterals taken, SharedValues values, GivenValues given, InnerQueries inner) {
    this.taken = taken;
    this.values = values;
    this.given = given;
    this.inner = inner;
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
      case Expression.OperatorCall call -> operator(call, isConjunct);
      case Expression.Between between -> between(between);
      case Expression.InList(Expression.ColumnRef column, var list, boolean negated, int position)
          when isShortList(list) ->
          new Expression.InList(column, Each.mapped(list, values::value), negated, position);
      case Expression.InList list -> taken.ifChanging(() -> listed(list));
      case Expression.InSubquery(Expression operand, var query, boolean negated, int position) ->
          new Expression.InSubquery(changing(operand), inner.of(query), negated, position);
      case Expression.QuantifiedArray any -> taken.ifChanging(() -> quantified(any));
      case Expression.PatternMatch match -> taken.ifChanging(() -> match(match, isConjunct));
      default -> taken.ifChanging(() -> subquery(expression));
    };
  }

  private List<Expression> replaced(List<Expression> operands, boolean areConjuncts) {
    return Each.mapped(operands, each -> replaced(each, areConjuncts));
  }

  private Expression operator(Expression.OperatorCall call, boolean isConjunct) {
    Expression left = call.left();
    if (left == null || !call.operator().schema().isEmpty() || areConstants(left, call.right())) {
      return call;
    }
    String symbol = call.operator().symbol();
    if (left instanceof Expression.Row) {
      return taken.ifChanging(() -> rows(call));
    }
    if (symbol.equals("~")) {
      Expression pattern = taken.ifChanging(() -> pattern(call.right(), true, isConjunct));
      return new Expression.OperatorCall(call.operator(), left, pattern, call.position());
    }
    if (left instanceof Expression.ColumnRef && COMPARISONS.contains(symbol)) {
      return SharedValues.operands(call, COMPARISONS, this::compared);
    }
    return COMPARISONS.contains(symbol) || SEARCHES.contains(symbol)
        ? new Expression.OperatorCall(
            call.operator(), changing(left), changing(call.right()), call.position())
        : subquery(call);
  }

  /** The planner decides a comparison of constants, and with it the conditions around it. */
  private static boolean areConstants(Expression one, Expression other) {
    return GivenValues.isGiven(one) && GivenValues.isGiven(other);
  }

  private Expression between(Expression.Between between) {
    if (areConstants(between.operand(), between.low())) {
      return between;
    }
    UnaryOperator<Expression> end =
        between.operand() instanceof Expression.ColumnRef ? this::compared : this::changing;
    return new Expression.Between(
        repeated(between.operand()),
        end.apply(between.low()),
        end.apply(between.high()),
        between.symmetric(),
        between.negated(),
        between.position());
  }

  private Expression listed(Expression.InList in) {
    return in.values().size() > GivenValues.LISTED_MAX
            || areConstants(in.operand(), in.values().getFirst())
        ? in
        : new Expression.InList(
            repeated(in.operand()), given.of(in.values()), in.negated(), in.position());
  }

  /** A comparison of several columns, by which the next page begins behind the last row. */
  private Expression rows(Expression.OperatorCall call) {
    if (!(call.left() instanceof Expression.Row columns
        && call.right() instanceof Expression.Row(var fields, boolean explicit, int position)
        && COMPARISONS.contains(call.operator().symbol())
        && columns.fields().stream().allMatch(Expression.ColumnRef.class::isInstance))) {
      return call;
    }
    var shared =
        new Expression.Row(fields.stream().map(values::operand).toList(), explicit, position);
    return new Expression.OperatorCall(call.operator(), columns, shared, call.position());
  }

  /** A value that is compared with a column. */
  private Expression compared(Expression value) {
    return SharedValues.isLiteral(value) ? values.operand(value) : changing(value);
  }

  /** An operand whose literals stay in an expression of columns, which an index may have. */
  private Expression changing(Expression value) {
    return taken.ifChanging(() -> GivenValues.isGiven(value) ? given.of(value) : subquery(value));
  }

  /**
   * An operand of several comparisons. Each may read a string as another type; a parameter has one.
   */
  private Expression repeated(Expression operand) {
    return operand instanceof Expression.StringLiteral || operand instanceof Expression.Row
        ? operand
        : changing(operand);
  }

  /**
   * Of the subqueries in an expression; at once only if it is EXISTS or a subquery of one value.
   */
  Expression subquery(Expression expression) {
    return expression instanceof Expression.Exists
            || expression instanceof Expression.ScalarSubquery
        ? inner.of(expression)
        : taken.ifChanging(() -> inner.of(expression));
  }

  private static boolean isShortList(List<Expression> list) {
    return list.size() <= GivenValues.LISTED_MAX && Each.all(list, SharedValues::isLiteral);
  }

  private Expression quantified(Expression.QuantifiedArray any) {
    return any.operator().schema().isEmpty()
            && COMPARISONS.contains(any.operator().symbol())
            && !areConstants(any.left(), any.array())
        ? new Expression.QuantifiedArray(
            changing(any.left()), any.operator(), any.all(), changing(any.array()), any.position())
        : any;
  }

  private Expression match(Expression.PatternMatch match, boolean isConjunct) {
    if (match.kind() == Expression.PatternKind.SIMILAR_TO
        || match.escape() != null
        || GivenValues.isGiven(match.operand())) {
      return match;
    }
    boolean hasPrefix =
        match.kind() == Expression.PatternKind.LIKE && !GivenValues.isOpen(match.pattern());
    Expression shared = pattern(match.pattern(), hasPrefix, isConjunct);
    return new Expression.PatternMatch(
        match.kind(), match.operand(), shared, null, match.negated(), match.position());
  }

  /** The beginning of a parameter gives a scan bounds only if all rows must match it. */
  private Expression pattern(Expression pattern, boolean hasPrefix, boolean isConjunct) {
    if (hasPrefix && !isConjunct) {
      return pattern;
    }
    int before = taken.count();
    Expression shared = given.of(pattern);
    taken.hasPrefix |= hasPrefix && taken.count() > before;
    return shared;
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
