package org.orrery.sql.node.literal;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.Expression;

/**
 * Takes the literals out of a value that reads no row, such as {@code lower('Ann')} or {@code now()
 * - interval '1 hour'}. Each number keeps the type that it has by itself.
 */
final class GivenValues {

  /** Longer lists are seldom as long again. */
  static final int LISTED_MAX = 32;

  /** Without division, whose error a constant raises even where no row is read. */
  private static final Set<String> OPERATORS = Set.of("+", "-", "*", "||");

  private static final Set<String> SEARCHES =
      Set.of("to_tsquery", "plainto_tsquery", "phraseto_tsquery", "websearch_to_tsquery");

  /** Further functions that applications call on their users' input. */
  private static final Set<String> FUNCTIONS =
      Set.of(
          "lower",
          "upper",
          "btrim",
          "unaccent",
          "md5",
          "decode",
          "now",
          "to_timestamp",
          "to_date",
          "date_trunc",
          "make_interval",
          "tstzrange",
          "tsrange",
          "daterange",
          "int4range",
          "int8range");

  private static final Set<String> SOURCES = Set.of("unnest", "generate_series");

  private final SharedValues values;
  private final InnerQueries inner;

  GivenValues(SharedValues values, InnerQueries inner) {
    this.values = values;
    this.inner = inner;
  }

  /** Whether a value is made of literals and the present time alone. */
  static boolean isGiven(@Nullable Expression value) {
    return switch (value) {
      case Expression.SqlValueFunction _ -> true;
      case Expression.OperatorCall(var operator, var left, Expression right, int _)
          when left != null ->
          OPERATORS.contains(operator.symbol()) && isGiven(left) && isGiven(right);
      case Expression.FunctionCall call ->
          (isSearch(call) || FUNCTIONS.contains(call.name().getLast()))
              && call.arguments().stream().allMatch(each -> isGiven(each.value()));
      case Expression.TypeCast cast -> isGiven(cast.operand());
      case Expression.ArrayConstructor array -> areGiven(array.elements());
      case Expression.Row row -> areGiven(row.fields());
      case null -> false;
      default -> Literal.of(value) != null;
    };
  }

  static boolean areGiven(List<Expression> list) {
    return list.size() <= LISTED_MAX && list.stream().allMatch(GivenValues::isGiven);
  }

  /** Whether a pattern of LIKE is written to match any beginning. */
  static boolean isOpen(Expression pattern) {
    return switch (pattern) {
      case Expression.OperatorCall call when call.left() != null -> isOpen(call.left());
      case Expression.FunctionCall call when call.arguments().size() == 1 ->
          isOpen(call.arguments().getFirst().value());
      case Expression.TypeCast cast -> isOpen(cast.operand());
      case Expression.StringLiteral text -> text.value().startsWith("%");
      default -> false;
    };
  }

  private static boolean isSearch(Expression.FunctionCall call) {
    return SEARCHES.contains(call.name().getLast());
  }

  /** A value with parameters if it {@link #isGiven}; any other stays. */
  Expression of(Expression value) {
    return isGiven(value) ? replaced(value) : value;
  }

  List<Expression> of(List<Expression> list) {
    return list.stream().map(this::of).toList();
  }

  /** A call with parameters in the text search queries among its arguments, as a rank has. */
  Expression searches(Expression value) {
    if (!(value instanceof Expression.FunctionCall call)) {
      return value;
    }
    return isSearch(call) ? of(call) : SharedValues.withValues(call, this::searches);
  }

  /** A call in FROM, with parameters if it gives a list, a series or a text search query. */
  Expression source(Expression value) {
    return value instanceof Expression.FunctionCall call && SOURCES.contains(call.name().getLast())
        ? SharedValues.withValues(call, this::of)
        : searches(value);
  }

  /** A value that is written, with parameters in the given values that it is computed from. */
  Expression within(Expression value) {
    if (isGiven(value)) {
      return replaced(value);
    }
    return switch (value) {
      case Expression.OperatorCall(var operator, var left, Expression right, int position)
          when left != null
              && (OPERATORS.contains(operator.symbol()) || operator.symbol().equals("=")) ->
          new Expression.OperatorCall(operator, within(left), within(right), position);
      case Expression.Case choice when choice.whens().size() <= LISTED_MAX -> within(choice);
      case Expression.Coalesce(var arguments, int position) ->
          new Expression.Coalesce(arguments.stream().map(this::within).toList(), position);
      case Expression.MinMax(boolean greatest, var arguments, int position) ->
          new Expression.MinMax(greatest, arguments.stream().map(this::within).toList(), position);
      case Expression.TypeCast(Expression operand, var type, int position) ->
          new Expression.TypeCast(within(operand), type, position);
      default -> inner.of(value);
    };
  }

  private Expression within(Expression.Case choice) {
    Expression operand = choice.operand() == null ? null : within(choice.operand());
    List<Expression.When> whens =
        choice.whens().stream()
            .map(
                each ->
                    new Expression.When(
                        within(each.condition()), within(each.result()), each.position()))
            .toList();
    Expression otherwise = choice.otherwise() == null ? null : within(choice.otherwise());
    return new Expression.Case(operand, whens, otherwise, choice.position());
  }

  private Expression replaced(Expression value) {
    return switch (value) {
      case Expression.OperatorCall(var operator, var left, Expression right, int position)
          when left != null ->
          new Expression.OperatorCall(operator, replaced(left), replaced(right), position);
      case Expression.FunctionCall call -> SharedValues.withValues(call, this::replaced);
      case Expression.TypeCast(Expression operand, var type, int position) ->
          SharedValues.isPlain(type) || !takesType(operand)
              ? new Expression.TypeCast(replaced(operand), type, position)
              : value;
      case Expression.ArrayConstructor(var elements, int position) ->
          new Expression.ArrayConstructor(of(elements), position);
      case Expression.Row(var fields, boolean explicit, int position) ->
          new Expression.Row(of(fields), explicit, position);
      default -> values.alone(value);
    };
  }

  /** Whether a cast says how the strings of its operand are read. */
  private static boolean takesType(Expression operand) {
    return operand instanceof Expression.StringLiteral
        || operand instanceof Expression.ArrayConstructor
        || operand instanceof Expression.Row;
  }
}
