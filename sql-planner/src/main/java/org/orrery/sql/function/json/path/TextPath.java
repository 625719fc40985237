package org.orrery.sql.function.json.path;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.Vector;
import org.orrery.data.json.JsonCursor;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.path.JsonPath;
import org.orrery.data.json.path.PathExpression;
import org.orrery.data.json.path.PathItem;
import org.orrery.data.json.path.PathOperator;
import org.orrery.sql.function.json.path.PathPredicates.Truth;

/**
 * Follows a path through the text of a jsonb, and allocates nothing for a row. It takes the usual
 * paths, none of which can fail: lax ones of keys, {@code [*]}, constant subscripts, and filters
 * that compare with literals. Each method gives null for any other path, which is left to {@link
 * PathEvaluator}. One thread.
 */
final class TextPath {
  private static final byte[] SEPARATOR = {',', ' '};

  private final JsonCursor root = new JsonCursor();

  /** How many filters are around the part of the path that is being translated. */
  private int filterDepth;

  /** Stores what a path says about the jsonb of a row. */
  interface Answer {
    void store(BytesVector documents, int row, Vector result);
  }

  /** Takes an item, whose cursor it leaves where it is; true when no more items are wanted. */
  interface Step {
    boolean take(JsonCursor item);
  }

  /** A predicate about the item that {@code @} stands for. */
  private interface Condition {
    Truth test(JsonCursor current);
  }

  private TextPath() {}

  /** Whether the path finds anything. */
  static @Nullable Answer exists(JsonPath path) {
    return truth(path, new PathItem.Exists(path.expression()));
  }

  /** The value of a path that is a predicate. */
  static @Nullable Answer match(JsonPath path) {
    return path.expression().items().size() == 1 ? truth(path, path.expression().first()) : null;
  }

  private static @Nullable Answer truth(JsonPath path, PathItem predicate) {
    var reader = new TextPath();
    Condition condition = path.isStrict() ? null : reader.condition(predicate);
    if (condition == null) {
      return null;
    }
    return (documents, row, result) -> {
      Truth truth = condition.test(reader.at(documents, row));
      if (truth == Truth.UNKNOWN) {
        result.setNull(row);
      } else {
        ((LongVector) result).setLong(row, truth == Truth.TRUE ? 1 : 0);
      }
    };
  }

  /** The first item that the path finds. */
  static @Nullable Answer first(JsonPath path) {
    var reader = new TextPath();
    var found = new JsonCursor();
    Step keep =
        item -> {
          found.reset(item);
          return true;
        };
    Step steps = path.isStrict() ? null : reader.steps(path.expression(), keep);
    if (steps == null) {
      return null;
    }
    return (documents, row, result) -> {
      if (steps.take(reader.at(documents, row))) {
        found.store((BytesVector) result, row);
      } else {
        result.setNull(row);
      }
    };
  }

  /** An array of all items that the path finds. */
  static @Nullable Answer array(JsonPath path) {
    var reader = new TextPath();
    var found = new ByteSink(64);
    found.writeByte('[');
    Step append =
        item -> {
          found.writeBytes(SEPARATOR, 0, found.length() > 1 ? SEPARATOR.length : 0);
          found.writeBytes(item.data(), item.start(), item.end() - item.start());
          return false;
        };
    Step steps = path.isStrict() ? null : reader.steps(path.expression(), append);
    if (steps == null) {
      return null;
    }
    return (documents, row, result) -> {
      found.truncate(1);
      boolean _ = steps.take(reader.at(documents, row));
      found.writeByte(']');
      ((BytesVector) result).setBytes(row, found);
    };
  }

  private JsonCursor at(BytesVector documents, int row) {
    root.resetCanonical(documents, row);
    return root;
  }

  /** Gives {@code last} the items that an expression finds. */
  private @Nullable Step steps(PathExpression expression, Step last) {
    // Inside a filter, $ would be read again for each item. A tree remembers its parts.
    if (expression.first() != (filterDepth == 0 ? PathItem.Start.ROOT : PathItem.Start.CURRENT)) {
      return null;
    }
    List<PathItem> items = expression.items();
    Step step = last;
    for (int i = items.size() - 1; i > 0 && step != null; i--) {
      step = accessor(items.get(i), step);
    }
    return step;
  }

  private @Nullable Step accessor(PathItem accessor, Step next) {
    return switch (accessor) {
      case PathItem.Key(String name) -> unwrapping(member(name, next));
      case PathItem.Wildcard.ELEMENTS -> unwrapping(next);
      case PathItem.Subscripts(var ranges)
          when ranges.size() == 1 && ranges.getFirst().to() == null ->
          element(ranges.getFirst().from(), next);
      case PathItem.Filter(PathExpression predicate) -> {
        filterDepth++;
        Condition condition = condition(predicate.first());
        filterDepth--;
        yield condition == null
            ? null
            : unwrapping(item -> condition.test(item) == Truth.TRUE && next.take(item));
      }
      default -> null;
    };
  }

  /** Gives the elements of an array in its place. */
  private static Step unwrapping(Step next) {
    var element = new JsonCursor();
    return item -> {
      if (!item.isArray()) {
        return next.take(item);
      }
      element.reset(item);
      for (boolean has = element.enter(); has; has = element.next()) {
        if (next.take(element)) {
          return true;
        }
      }
      return false;
    };
  }

  private static Step member(String name, Step next) {
    byte[] key = name.getBytes(StandardCharsets.UTF_8);
    var member = new JsonCursor();
    return item -> {
      member.reset(item);
      return member.member(key, 0, key.length) && next.take(member);
    };
  }

  /** Any other value counts as an array of one element. */
  private static @Nullable Step element(PathExpression subscript, Step next) {
    if (!(literal(subscript) instanceof JsonValue.JsonNumber(var number))) {
      return null;
    }
    int index = number.value().intValue();
    if (index < 0 || number.compareTo(Numeric.of(index)) != 0) {
      return null;
    }
    var element = new JsonCursor();
    return item -> {
      element.reset(item);
      return (item.isArray() ? element.element(index) : index == 0) && next.take(element);
    };
  }

  private static @Nullable JsonValue literal(PathExpression expression) {
    return expression.items().size() == 1
            && expression.first() instanceof PathItem.Literal(JsonValue value)
        ? value
        : null;
  }

  private @Nullable Condition condition(PathItem predicate) {
    return switch (predicate) {
      case PathItem.Exists(PathExpression argument) -> {
        Step steps = steps(argument, _ -> true);
        yield steps == null ? null : current -> Truth.of(steps.take(current));
      }
      case PathItem.Not(PathExpression argument) -> {
        Condition inner = condition(argument.first());
        yield inner == null ? null : current -> inner.test(current).negated();
      }
      case PathItem.Binary(PathOperator operator, PathExpression left, PathExpression right) ->
          switch (operator) {
            case AND -> both(left, right, Truth.FALSE);
            case OR -> both(left, right, Truth.TRUE);
            case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
                comparison(left, operator, right);
            default -> null;
          };
      default -> null;
    };
  }

  /** AND or OR, whose value is {@code deciding} as soon as one side's is. */
  private @Nullable Condition both(PathExpression left, PathExpression right, Truth deciding) {
    Condition first = condition(left.first());
    Condition second = condition(right.first());
    if (first == null || second == null) {
      return null;
    }
    return current -> {
      Truth one = first.test(current);
      Truth other = one == deciding ? one : second.test(current);
      return other == deciding.negated() ? one : other;
    };
  }

  private @Nullable Condition comparison(
      PathExpression left, PathOperator operator, PathExpression right) {
    JsonValue literal = literal(right);
    if (literal == null) {
      return null;
    }
    var comparison = new LiteralComparison(operator, literal);
    Step steps = steps(left, unwrapping(comparison));
    return steps == null ? null : current -> comparison.ofAny(steps, current);
  }
}
