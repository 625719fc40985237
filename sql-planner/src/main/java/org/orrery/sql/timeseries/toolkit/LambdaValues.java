package org.orrery.sql.timeseries.toolkit;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Supplier;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.time.TimeArithmetic;

/**
 * Operators and functions of a {@link Lambda}. A value is a {@code Double}, a {@code Long} for a
 * time, an {@link Interval}, a {@code Boolean}, or a {@code List} of values.
 */
final class LambdaValues {

  /** Functions of one number. */
  static final Map<String, DoubleUnaryOperator> UNARY =
      Map.ofEntries(
          entry("abs", Math::abs),
          entry("cbrt", Math::cbrt),
          entry("ceil", Math::ceil),
          entry("floor", Math::floor),
          entry("ln", Math::log),
          entry("log10", Math::log10),
          entry("round", LambdaValues::rounded),
          entry("sign", value -> Double.isNaN(value) ? value : Math.copySign(1, value)),
          entry("sqrt", Math::sqrt),
          entry("trunc", value -> value < 0 ? Math.ceil(value) : Math.floor(value)),
          entry("exp", Math::exp),
          entry("sin", Math::sin),
          entry("cos", Math::cos),
          entry("tan", Math::tan),
          entry("asin", Math::asin),
          entry("acos", Math::acos),
          entry("atan", Math::atan),
          entry("sinh", Math::sinh),
          entry("cosh", Math::cosh),
          entry("tanh", Math::tanh));

  private static final Map<String, DoubleBinaryOperator> BINARY =
      Map.of(
          "+", Double::sum,
          "-", (a, b) -> a - b,
          "*", (a, b) -> a * b,
          "/", (a, b) -> a / b,
          "^", Math::pow,
          "atan2", Math::atan2,
          "log", (value, base) -> Math.log(value) / Math.log(base));

  private LambdaValues() {}

  /** Halves go away from zero. */
  private static double rounded(double value) {
    return Math.abs(value % 1) == 0.5 ? value + Math.copySign(0.5, value) : Math.rint(value);
  }

  /** A call of a function; {@code 42883} when there is none. */
  static Supplier<Object> call(String name, List<Supplier<Object>> arguments) {
    DoubleUnaryOperator unary = UNARY.get(name);
    DoubleBinaryOperator binary = BINARY.get(name);
    if (unary != null && arguments.size() == 1) {
      return () -> unary.applyAsDouble(number(arguments.getFirst().get()));
    }
    if (binary != null && arguments.size() == 2) {
      return () ->
          binary.applyAsDouble(
              number(arguments.getFirst().get()), number(arguments.getLast().get()));
    }
    if (name.equals("pi") && arguments.isEmpty()) {
      return () -> Math.PI;
    }
    throw OrreryException.of(
        SqlState.UNDEFINED_FUNCTION,
        "lambdas have no function %s of %d arguments",
        name,
        arguments.size());
  }

  /** An arithmetic operator or a comparison; {@code 42883} when it does not take such values. */
  static Object apply(EvaluationContext context, String operator, Object left, Object right) {
    DoubleBinaryOperator arithmetic = BINARY.get(operator);
    if (arithmetic == null) {
      int order = compare(operator, left, right);
      return switch (operator) {
        case "=" -> order == 0;
        case "<" -> order < 0;
        case "<=" -> order <= 0;
        case ">" -> order > 0;
        case ">=" -> order >= 0;
        default -> order != 0;
      };
    }
    if (left instanceof Double a && right instanceof Double b) {
      return arithmetic.applyAsDouble(a, b);
    }
    boolean isSum = operator.equals("+");
    boolean isDifference = operator.equals("-");
    if (right instanceof Interval span && (isSum || isDifference)) {
      Interval added = isSum ? span : TimeArithmetic.minus(new Interval(0, 0, 0), span);
      if (left instanceof Long time) {
        return TimeArithmetic.plus(time, added, context.format().timeZone());
      } else if (left instanceof Interval first) {
        return TimeArithmetic.plus(first, added);
      }
    }
    boolean isProduct = operator.equals("*");
    return switch (left) {
      case Long a when isDifference && right instanceof Long b -> Timestamps.minus(a, b);
      case Interval _ when isSum && right instanceof Long -> apply(context, operator, right, left);
      case Interval a when isProduct && right instanceof Double b -> TimeArithmetic.multiply(a, b);
      case Double a when isProduct && right instanceof Interval b -> TimeArithmetic.multiply(b, a);
      case Interval a when operator.equals("/") && right instanceof Double b ->
          TimeArithmetic.divide(a, b);
      default -> throw noOperator(operator, left, right);
    };
  }

  private static int compare(String operator, Object left, Object right) {
    return switch (left) {
      // Adding zero makes -0 equal to 0.
      case Double a when right instanceof Double b -> Double.compare(a + 0.0, b + 0.0);
      case Long a when right instanceof Long b -> a.compareTo(b);
      case Interval a when right instanceof Interval b -> a.compareTo(b);
      case Boolean a when right instanceof Boolean b -> a.compareTo(b);
      default -> throw noOperator(operator, left, right);
    };
  }

  private static OrreryException noOperator(String operator, Object left, Object right) {
    return OrreryException.of(
        SqlState.UNDEFINED_FUNCTION,
        "operator does not exist: %s %s %s",
        typeName(left),
        operator,
        typeName(right));
  }

  /** A value that has to be a boolean; else {@code 42804}. */
  static boolean truth(Object value) {
    if (value instanceof Boolean truth) {
      return truth;
    }
    throw mismatch("boolean", value);
  }

  /** A value that has to be a number; else {@code 42804}. */
  static double number(Object value) {
    if (value instanceof Double number) {
      return number;
    }
    throw mismatch("double precision", value);
  }

  private static OrreryException mismatch(String wanted, Object value) {
    return OrreryException.of(
        SqlState.DATATYPE_MISMATCH,
        "lambda gives type %s where type %s is needed",
        typeName(value),
        wanted);
  }

  private static String typeName(Object value) {
    return switch (value) {
      case Double _ -> "double precision";
      case Long _ -> "timestamp with time zone";
      case Interval _ -> "interval";
      case Boolean _ -> "boolean";
      default -> "record";
    };
  }
}
