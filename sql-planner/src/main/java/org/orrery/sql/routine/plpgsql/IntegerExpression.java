package org.orrery.sql.routine.plpgsql;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExpandedArray;
import org.orrery.sql.exec.plan.Expr;

/**
 * Arithmetic and comparisons of integers, which counters and conditions of loops are made of,
 * computed on single values. Vectors of one row cost several times as much. NULLs and errors are
 * left to the expression's evaluator, so both ways give the same answers.
 *
 * <p>One class with a switch makes few calls, so a loop is fast before the JIT has inlined them.
 */
final class IntegerExpression {
  /** In the place of a value: the evaluator is to be asked. */
  static final long UNKNOWN = Long.MIN_VALUE;

  /** Names of the built-in functions behind the operators. */
  private static final Pattern OPERATOR = Pattern.compile("int[248]{1,2}([a-z]+)");

  /** The operators by the ends of these names; an operation is a position in this list. */
  private static final List<String> OPERATORS =
      List.of("pl", "mi", "mul", "div", "mod", "eq", "ne", "lt", "le", "gt", "ge");

  private static final int PLUS = 0;
  private static final int MINUS = 1;
  private static final int TIMES = 2;
  private static final int DIVIDED = 3;
  private static final int REMAINDER = 4;
  private static final int EQUAL = 5;
  private static final int UNEQUAL = 6;
  private static final int LESS = 7;
  private static final int AT_MOST = 8;
  private static final int GREATER = 9;
  private static final int AT_LEAST = 10;
  private static final int AND = 11;
  private static final int OR = 12;
  private static final int CONSTANT = 13;
  private static final int VARIABLE = 14;
  private static final int ELEMENT = 15;

  private final int operation;

  /** A constant's value, a variable's number, or the greatest result of an operator. */
  private final long number;

  private final int field;
  private final @Nullable IntegerExpression left;
  private final @Nullable IntegerExpression right;

  private IntegerExpression(
      int operation,
      long number,
      int field,
      @Nullable IntegerExpression left,
      @Nullable IntegerExpression right) {
    this.operation = operation;
    this.number = number;
    this.field = field;
    this.left = left;
    this.right = right;
  }

  /** Reads a row's field, or the {@link Frame#WHOLE} variable. */
  static IntegerExpression variable(int number, int field) {
    return new IntegerExpression(VARIABLE, number, field, null, null);
  }

  /** Null when the expression, which runs no statements, has other parts. */
  static @Nullable IntegerExpression of(Expr expression, FrameNames names) {
    SqlType type = expression.type();
    if (!type.isInteger() && type != BuiltinTypes.BOOL) {
      return null;
    }
    return switch (expression) {
      case Expr.Constant(Long value, SqlType _) when value != null -> constant(value);
      case Expr.Parameter(int index, SqlType _) -> names.integer(index);
      case Expr.Subscript(Expr.Parameter(int index, SqlType array), var places, SqlType _)
          when array.isArray() && places.size() == 1 ->
          element(names.integer(index), of(places.getFirst(), names));
      case Expr.Call call -> call(call, names);
      case Expr.And(List<Expr> operands) -> chain(AND, operands, names);
      case Expr.Or(List<Expr> operands) -> chain(OR, operands, names);
      case Expr.Not(Expr operand) -> binary(EQUAL, 1, of(operand, names), constant(0));
      default -> null;
    };
  }

  private static @Nullable IntegerExpression element(
      IntegerExpression array, @Nullable IntegerExpression place) {
    return place == null
        ? null
        : new IntegerExpression(ELEMENT, array.number, array.field, place, null);
  }

  private static IntegerExpression constant(long value) {
    return new IntegerExpression(CONSTANT, value, Frame.WHOLE, null, null);
  }

  private static @Nullable IntegerExpression binary(
      int operation,
      long max,
      @Nullable IntegerExpression left,
      @Nullable IntegerExpression right) {
    return operation < 0 || left == null || right == null
        ? null
        : new IntegerExpression(operation, max, Frame.WHOLE, left, right);
  }

  private static @Nullable IntegerExpression chain(
      int operation, List<Expr> operands, FrameNames names) {
    int half = operands.size() / 2;
    return half == 0
        ? of(operands.getFirst(), names)
        : binary(
            operation,
            1,
            chain(operation, operands.subList(0, half), names),
            chain(operation, operands.subList(half, operands.size()), names));
  }

  private static @Nullable IntegerExpression call(Expr.Call call, FrameNames names) {
    List<Expr> arguments = call.arguments();
    if (!Oids.isBuiltIn(call.function().oid())
        || arguments.isEmpty()
        || !arguments.stream().allMatch(each -> each.type().isInteger())) {
      return null;
    }
    String name = call.function().name();
    IntegerExpression left = of(arguments.getFirst(), names);
    if (arguments.size() == 1) {
      // Other casts may lose digits.
      return name.equals("int8") ? left : null;
    }
    Matcher operator = OPERATOR.matcher(name);
    long max =
        call.type() == BuiltinTypes.INT8
            ? Long.MAX_VALUE
            : call.type() == BuiltinTypes.INT4 ? Integer.MAX_VALUE : Short.MAX_VALUE;
    return operator.matches()
        ? binary(OPERATORS.indexOf(operator.group(1)), max, left, of(arguments.getLast(), names))
        : null;
  }

  /** The value as of {@link org.orrery.data.LongVector}, or {@link #UNKNOWN}. */
  long evaluate(Frame frame) {
    if (left == null || right == null) {
      if (operation == CONSTANT) {
        return number;
      }
      Object value =
          left != null
              ? element(frame, left.evaluate(frame))
              : field == Frame.WHOLE
                  ? frame.values[(int) number]
                  : frame.value((int) number, field);
      return value instanceof Long known ? known : UNKNOWN;
    }
    long a =
        left.operation == VARIABLE
                && left.field == Frame.WHOLE
                && frame.values[(int) left.number] instanceof Long known
            ? known
            : left.evaluate(frame);
    long b = right.operation == CONSTANT ? right.number : right.evaluate(frame);
    if (a == UNKNOWN || b == UNKNOWN) {
      return UNKNOWN;
    }
    long result =
        switch (operation) {
          case PLUS -> sum(a, b);
          case MINUS -> sum(a, -b);
          case TIMES -> Math.multiplyHigh(a, b) == (a * b) >> 63 ? a * b : UNKNOWN;
          case DIVIDED -> b == 0 ? UNKNOWN : a / b;
          case REMAINDER -> b == 0 ? UNKNOWN : a % b;
          case EQUAL -> a == b ? 1 : 0;
          case UNEQUAL -> a != b ? 1 : 0;
          case LESS -> a < b ? 1 : 0;
          case AT_MOST -> a <= b ? 1 : 0;
          case GREATER -> a > b ? 1 : 0;
          case AT_LEAST -> a >= b ? 1 : 0;
          case AND -> a & b;
          default -> a | b;
        };
    return result > number || result < -number ? UNKNOWN : result;
  }

  private @Nullable Object element(Frame frame, long place) {
    ExpandedArray array = place == UNKNOWN ? null : frame.array((int) number, field);
    return array == null ? null : array.get(new long[] {place});
  }

  private static long sum(long a, long b) {
    long sum = a + b;
    return ((a ^ sum) & (b ^ sum)) < 0 ? UNKNOWN : sum;
  }
}
