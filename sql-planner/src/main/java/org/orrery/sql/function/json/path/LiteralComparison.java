package org.orrery.sql.function.json.path;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.orrery.data.json.JsonCursor;
import org.orrery.data.json.JsonNumbers;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.path.PathOperator;
import org.orrery.sql.function.json.path.PathPredicates.Truth;

/** The last step of a {@link TextPath} in a condition: compares items with a literal, as texts. */
final class LiteralComparison implements TextPath.Step {
  private final PathOperator operator;
  private final JsonCursor literal = new JsonCursor();
  private boolean hasMetOtherType;

  LiteralComparison(PathOperator operator, JsonValue value) {
    this.operator = operator;
    byte[] text = value.toText().getBytes(StandardCharsets.UTF_8);
    literal.reset(text, 0, text.length);
  }

  /** Whether the comparison holds for any item of {@code steps}, which end in this one. */
  Truth ofAny(TextPath.Step steps, JsonCursor current) {
    hasMetOtherType = false;
    if (steps.take(current)) {
      return Truth.TRUE;
    }
    return hasMetOtherType ? Truth.UNKNOWN : Truth.FALSE;
  }

  @Override
  public boolean take(JsonCursor item) {
    if (item.isNull() != literal.isNull()) {
      return operator == PathOperator.NOT_EQUAL;
    }
    if (!item.type().equals(literal.type())) {
      hasMetOtherType = true;
      return false;
    }
    return PathPredicates.holds(operator, compare(item));
  }

  private int compare(JsonCursor item) {
    if (item.isNumber()) {
      return JsonNumbers.compare(item, literal);
    }
    if (!item.isString()) {
      // By their first letters, false comes before true.
      return item.data()[item.start()] - literal.data()[0];
    }
    boolean needsOrder = operator != PathOperator.EQUAL && operator != PathOperator.NOT_EQUAL;
    if (needsOrder && (item.hasEscapes() || literal.hasEscapes())) {
      return Arrays.compareUnsigned(
          item.text().getBytes(StandardCharsets.UTF_8),
          literal.text().getBytes(StandardCharsets.UTF_8));
    }
    return Arrays.compareUnsigned(
        item.data(), item.start() + 1, item.end() - 1, literal.data(), 1, literal.end() - 1);
  }
}
