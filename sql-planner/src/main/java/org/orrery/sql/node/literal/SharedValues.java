package org.orrery.sql.node.literal;

import java.util.Set;
import java.util.function.UnaryOperator;
import org.orrery.base.list.Each;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.parser.ast.Assignment;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.TypeName;

/**
 * Takes literals out of values, where a parameter gets the type that the literal would have.
 * Strings and integers with a type count too, and so does arithmetic of such literals and integers
 * in a row that is inserted, also inside a call that makes a time or a range.
 *
 * <p>Of a call, the integer arguments are taken out. Its strings and decimals are too, unless the
 * function is built in: planning reads the arguments of many built-in functions.
 */
final class SharedValues {

  /** Operators by which UPDATE adds to a column's value, or takes from it. */
  private static final Set<String> SUMS = Set.of("+", "-", "||");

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

  private final TakenLiterals taken;
  private final FunctionRegistry builtins;

  SharedValues(TakenLiterals taken, FunctionRegistry builtins) {
    this.taken = taken;
    this.builtins = builtins;
  }

  /** Whether an expression is a literal, with or without a type. */
  static boolean isLiteral(Expression expression) {
    return Literal.of(expression) != null || isTyped(expression);
  }

  /**
   * Whether an expression is a literal with a type, for which a parameter of that type can stand.
   */
  private static boolean isTyped(Expression expression) {
    if (!(expression instanceof Expression.TypeCast(Expression operand, TypeName type, int _))) {
      return false;
    }
    return (operand instanceof Expression.StringLiteral
            || (operand instanceof Expression.IntegerLiteral && NUMBER_CASTS.contains(type.name())))
        && isPlain(type)
        && type.arrayBounds().isEmpty();
  }

  /** Whether a type, or its element, reads strings in a cast as it does in a parameter. */
  static boolean isPlain(TypeName type) {
    return (NUMBER_CASTS.contains(type.name()) || STRING_CASTS.contains(type.name()))
        && type.modifiers().isEmpty()
        && type.intervalFields() == null;
  }

  /** A value whose place gives it a type, unless it has one. */
  Expression value(Expression expression) {
    return expression instanceof Expression.TypeCast cast && isTyped(cast)
        ? new Expression.TypeCast(taken.parameter(cast.operand()), cast.type(), cast.position())
        : taken.parameter(expression);
  }

  /** A value that an operator takes beside a column. */
  Expression operand(Expression expression) {
    Expression shared = value(expression);
    if (shared instanceof Expression.Parameter && Literal.of(expression) != null) {
      taken.operands.set(taken.count() - 1);
    }
    return shared;
  }

  /** A value that has a type by itself, unless it is a string. */
  Expression alone(Expression value) {
    if (isInteger(value)) {
      return taken.typed(value, "int4");
    }
    if (Literal.of(value) instanceof Literal(String digits, boolean isNumber) && isNumber) {
      // The type of a long integer depends on its size.
      return digits.contains(".") ? taken.typed(value, "numeric") : value;
    }
    return value(value);
  }

  boolean isBuiltIn(Expression.FunctionCall call) {
    return !builtins.functions(call.name().getLast()).isEmpty();
  }

  /** A call with parameters for its arguments. */
  Expression.FunctionCall call(Expression.FunctionCall call) {
    boolean takesAll = !isBuiltIn(call) || STRING_TAKERS.contains(call.name().getLast());
    int before = taken.count();
    Expression.FunctionCall shared =
        withValues(call, value -> takesAll || isInteger(value) ? alone(value) : value);
    if (taken.count() > before) {
      taken.isOfCall = true;
      if (shared.arguments().size() == 1
          && shared.arguments().getFirst().value() instanceof Expression.Parameter) {
        taken.callsOfOneString.add(call.name());
      }
    }
    return shared;
  }

  Assignment assignment(Assignment given) {
    if (given.multiple()) {
      return given;
    }
    Expression value =
        switch (given.value()) {
          case Expression.OperatorCall call -> operands(call, SUMS, this::summand);
          case Expression.FunctionCall call when STRING_TAKERS.contains(call.name().getLast()) ->
              withValues(call, this::unlessNumber);
          default -> given.value();
        };
    return new Assignment(given.targets(), false, assigned(taken.keyword(value)), given.position());
  }

  /** An operator of a column and a literal. */
  static Expression operands(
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
    return isInteger(expression) ? taken.typed(expression, "int4") : operand(expression);
  }

  private static boolean isInteger(Expression expression) {
    return expression instanceof Expression.OperatorCall call
        ? call.right() instanceof Expression.IntegerLiteral && Literal.of(call) != null
        : expression instanceof Expression.IntegerLiteral;
  }

  Expression insertedValue(Expression expression) {
    return Literal.of(expression) == null ? term(taken.keyword(expression)) : assigned(expression);
  }

  private Expression assigned(Expression expression) {
    int before = taken.count();
    Expression shared = value(expression);
    taken.assigned.set(before, taken.count());
    return shared;
  }

  /** Within arithmetic a literal keeps the type that it has by itself. */
  Expression term(Expression expression) {
    return switch (expression) {
      case Expression.OperatorCall(var operator, var left, Expression right, int position)
          when left != null ->
          new Expression.OperatorCall(operator, term(left), term(right), position);
      case Expression.IntegerLiteral _ -> taken.typed(expression, "int4");
      case Expression.TypeCast _ -> value(expression);
      case Expression.FunctionCall call when CONSTRUCTORS.contains(call.name().getLast()) ->
          withValues(call, this::term);
      default -> expression;
    };
  }

  private Expression unlessNumber(Expression expression) {
    return Literal.isNumber(expression) ? expression : value(expression);
  }

  /** A call whose arguments have other values. */
  static Expression.FunctionCall withValues(
      Expression.FunctionCall call, UnaryOperator<Expression> shared) {
    return call.withArguments(
        Each.mapped(
            call.arguments(),
            each ->
                new Expression.Argument(
                    each.name(), shared.apply(each.value()), each.variadic(), each.position())));
  }
}
