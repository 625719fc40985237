package org.orrery.data.json.path;

import java.util.List;
import org.orrery.data.json.JsonValue;

/**
 * An expression: a first item, and accessors that are applied to its results one after the other.
 *
 * @param items at least one; only the first may be something else than an accessor
 */
public record PathExpression(List<PathItem> items) {

  /** The expression {@code null}. */
  public static final PathExpression NULL = of(new PathItem.Literal(JsonValue.JsonNull.INSTANCE));

  public PathExpression {
    items = List.copyOf(items);
  }

  static PathExpression of(PathItem item) {
    return new PathExpression(List.of(item));
  }

  /** The first item. */
  public PathItem first() {
    return items.getFirst();
  }

  /** Whether it is true, false or unknown, not a sequence of items. */
  boolean isPredicate() {
    return items.size() == 1
        && switch (first()) {
          case PathItem.Binary(var operator, _, _) -> operator.isPredicate();
          case PathItem.Not _, PathItem.IsUnknown _, PathItem.Exists _, PathItem.LikeRegex _ ->
              true;
          default -> false;
        };
  }
}
