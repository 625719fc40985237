package org.orrery.data.term;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.json.path.JsonPath;
import org.orrery.data.json.path.PathExpression;
import org.orrery.data.json.path.PathItem;

/** The terms that a row must have for the equalities in a path into jsonb to hold. */
final class PathTerms {

  private PathTerms() {}

  /** Rows in which a path finds something ({@code @?}), or is true ({@code @@}). */
  static @Nullable TermQuery of(JsonPath path, boolean isPredicate) {
    return isPredicate
        ? predicate(path.expression(), JsonTerms.ROOT)
        : exists(path.expression(), JsonTerms.ROOT);
  }

  /** What the filters of a path ask, all of which hold where it finds something. */
  private static @Nullable TermQuery exists(PathExpression expression, long current) {
    List<@Nullable TermQuery> filters = new ArrayList<>();
    for (int i = 0; i < expression.items().size(); i++) {
      if (expression.items().get(i) instanceof PathItem.Filter(PathExpression condition)) {
        Long path = path(expression.items().subList(0, i), current);
        filters.add(path == null ? null : predicate(condition, path));
      }
    }
    return TermQuery.all(filters);
  }

  private static @Nullable TermQuery predicate(PathExpression expression, long current) {
    if (expression.items().size() > 1) {
      return null;
    }
    return switch (expression.first()) {
      case PathItem.Binary(var operator, PathExpression left, PathExpression right) ->
          switch (operator) {
            case AND -> {
              List<@Nullable TermQuery> both = new ArrayList<>();
              both.add(predicate(left, current));
              both.add(predicate(right, current));
              yield TermQuery.all(both);
            }
            case OR -> {
              List<@Nullable TermQuery> both = new ArrayList<>();
              both.add(predicate(left, current));
              both.add(predicate(right, current));
              yield TermQuery.any(both);
            }
            case EQUAL -> {
              TermQuery query = equal(left, right, current);
              yield query == null ? equal(right, left, current) : query;
            }
            default -> null;
          };
      case PathItem.Exists(PathExpression argument) -> exists(argument, current);
      default -> null;
    };
  }

  private static @Nullable TermQuery equal(PathExpression at, PathExpression value, long current) {
    Long path = path(at.items(), current);
    return path != null
            && value.items().size() == 1
            && value.first() instanceof PathItem.Literal(var literal)
        ? JsonTerms.scalar(path, literal.toText().getBytes(StandardCharsets.UTF_8))
        : null;
  }

  /** The keys that lead to what accessors find; null when they are not known. */
  private static @Nullable Long path(List<PathItem> items, long current) {
    long path = current;
    for (PathItem item : items) {
      switch (item) {
        case PathItem.Start.ROOT -> path = JsonTerms.ROOT;
        case PathItem.Key(String name) -> path = JsonTerms.below(path, name);
        case PathItem.Start.CURRENT, PathItem.Wildcard.ELEMENTS -> {
          // Elements of an array have its path.
        }
        case PathItem.Subscripts _, PathItem.Filter _ -> {
          // The same.
        }
        default -> {
          return null;
        }
      }
    }
    return path;
  }
}
