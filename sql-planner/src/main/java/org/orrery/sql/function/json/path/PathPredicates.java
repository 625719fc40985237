package org.orrery.sql.function.json.path;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.JsonValue.JsonBoolean;
import org.orrery.data.json.JsonValue.JsonNull;
import org.orrery.data.json.JsonValue.JsonNumber;
import org.orrery.data.json.JsonValue.JsonString;
import org.orrery.data.json.path.PathExpression;
import org.orrery.data.json.path.PathItem;
import org.orrery.data.json.path.PathOperator;
import org.orrery.data.regex.Regex;

/** The three-valued conditions of paths: errors within them make them unknown. */
final class PathPredicates {

  /** What a condition may be. */
  enum Truth {
    TRUE,
    FALSE,
    UNKNOWN;

    static Truth of(boolean isTrue) {
      return isTrue ? TRUE : FALSE;
    }

    Truth negated() {
      return this == UNKNOWN ? UNKNOWN : of(this == FALSE);
    }
  }

  /** A condition on two items. */
  @FunctionalInterface
  private interface Comparison {
    Truth test(JsonValue left, JsonValue right);
  }

  private final PathEvaluator evaluator;
  private final PathDatetimes datetimes;

  PathPredicates(PathEvaluator evaluator, PathDatetimes datetimes) {
    this.evaluator = evaluator;
    this.datetimes = datetimes;
  }

  Truth test(PathItem predicate, JsonValue value) {
    return switch (predicate) {
      case PathItem.Not(var argument) -> test(argument.first(), value).negated();
      case PathItem.IsUnknown(var argument) ->
          Truth.of(test(argument.first(), value) == Truth.UNKNOWN);
      case PathItem.Exists(var argument) -> exists(argument, value);
      case PathItem.LikeRegex like -> {
        Regex regex = like.regex();
        yield any(like.argument(), PathExpression.NULL, value, (item, _) -> matches(item, regex));
      }
      case PathItem.Binary(var operator, var left, var right) ->
          switch (operator) {
            case AND -> and(test(left.first(), value), right, value);
            case OR -> or(test(left.first(), value), right, value);
            case STARTS_WITH -> any(left, right, value, this::startsWith);
            default -> any(left, right, value, (a, b) -> compare(operator, a, b));
          };
      default -> throw new IllegalArgumentException("not a predicate: " + predicate);
    };
  }

  private Truth and(Truth left, PathExpression right, JsonValue value) {
    if (left == Truth.FALSE) {
      return left;
    }
    Truth other = test(right.first(), value);
    return other == Truth.TRUE ? left : other;
  }

  private Truth or(Truth left, PathExpression right, JsonValue value) {
    if (left == Truth.TRUE) {
      return left;
    }
    Truth other = test(right.first(), value);
    return other == Truth.FALSE ? left : other;
  }

  private Truth exists(PathExpression argument, JsonValue value) {
    var hasFound = new boolean[1];
    try {
      evaluator.evaluate(
          argument,
          value,
          _ -> {
            hasFound[0] = true;
            return !evaluator.isStrict();
          });
    } catch (OrreryException e) {
      return unknown(e);
    }
    return Truth.of(hasFound[0]);
  }

  private static Truth unknown(OrreryException error) {
    if (!PathEvaluator.isOfData(error)) {
      throw error;
    }
    return Truth.UNKNOWN;
  }

  /** Whether a condition holds for any pair of items; strict mode looks at all of them first. */
  private Truth any(
      PathExpression left, PathExpression right, JsonValue value, Comparison comparison) {
    List<JsonValue> lefts;
    List<JsonValue> rights;
    try {
      lefts = evaluator.values(left, value);
      rights = evaluator.values(right, value);
    } catch (OrreryException e) {
      return unknown(e);
    }
    Truth result = Truth.FALSE;
    for (JsonValue a : lefts) {
      for (JsonValue b : rights) {
        Truth truth = comparison.test(a, b);
        if (truth == (evaluator.isStrict() ? Truth.UNKNOWN : Truth.TRUE)) {
          return truth;
        }
        result = truth == Truth.FALSE ? result : truth;
      }
    }
    return result;
  }

  private Truth startsWith(JsonValue whole, JsonValue initial) {
    return whole instanceof JsonString(var text)
            && !datetimes.isDatetime(whole)
            && initial instanceof JsonString(var start)
        ? Truth.of(text.startsWith(start))
        : Truth.UNKNOWN;
  }

  private Truth matches(JsonValue item, Regex regex) {
    return item instanceof JsonString(var text) && !datetimes.isDatetime(item)
        ? Truth.of(regex.matcher(evaluator.context()::checkCancelled).reset(text).occurs())
        : Truth.UNKNOWN;
  }

  private Truth compare(PathOperator operator, JsonValue a, JsonValue b) {
    if (a instanceof JsonNull != b instanceof JsonNull) {
      return Truth.of(operator == PathOperator.NOT_EQUAL);
    }
    if (datetimes.isDatetime(a) || datetimes.isDatetime(b)) {
      Integer order = datetimes.compare(a, b);
      return order == null ? Truth.UNKNOWN : Truth.of(holds(operator, order));
    }
    if (a instanceof JsonNull) {
      return Truth.of(holds(operator, 0));
    }
    if (a instanceof JsonBoolean(var left) && b instanceof JsonBoolean(var right)) {
      return Truth.of(holds(operator, Boolean.compare(left, right)));
    }
    if (a instanceof JsonNumber(var left) && b instanceof JsonNumber(var right)) {
      return Truth.of(holds(operator, left.compareTo(right)));
    }
    if (a instanceof JsonString(var left) && b instanceof JsonString(var right)) {
      int order =
          Arrays.compareUnsigned(
              left.getBytes(StandardCharsets.UTF_8), right.getBytes(StandardCharsets.UTF_8));
      return Truth.of(holds(operator, order));
    }
    return Truth.UNKNOWN;
  }

  static boolean holds(PathOperator operator, int order) {
    return switch (operator) {
      case EQUAL -> order == 0;
      case NOT_EQUAL -> order != 0;
      case LESS -> order < 0;
      case GREATER -> order > 0;
      case LESS_OR_EQUAL -> order <= 0;
      case GREATER_OR_EQUAL -> order >= 0;
      default -> throw new IllegalArgumentException("no comparison: " + operator);
    };
  }
}
