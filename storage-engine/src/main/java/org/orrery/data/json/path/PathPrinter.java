package org.orrery.data.json.path;

import java.util.List;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.path.PathItem.Descent;

/** Writes paths as PostgreSQL does. */
final class PathPrinter {

  private static final int SIGN_PRIORITY = 5;
  private static final int HIGHEST_PRIORITY = 6;

  private final StringBuilder text;

  PathPrinter(StringBuilder text) {
    this.text = text;
  }

  /** Appends an expression, when it has an operator in parentheses if asked for. */
  void expression(PathExpression expression, boolean hasParentheses) {
    List<PathItem> items = expression.items();
    boolean isLong = items.size() > 1;
    first(items.getFirst(), hasParentheses || isLong, isLong);
    for (PathItem accessor : items.subList(1, items.size())) {
      accessor(accessor);
    }
  }

  private void quoted(String string) {
    text.append(new JsonValue.JsonString(string).toText());
  }

  private void first(PathItem item, boolean hasParentheses, boolean hasAccessors) {
    switch (item) {
      case PathItem.Literal(JsonValue.JsonNumber number) when hasAccessors ->
          text.append('(').append(number.toText()).append(')');
      case PathItem.Literal(var value) -> text.append(value.toText());
      case PathItem.Variable(var name) -> {
        text.append('$');
        quoted(name);
      }
      case PathItem.Start start -> text.append(start);
      case PathItem.Not _, PathItem.IsUnknown _, PathItem.Exists _ when hasAccessors ->
          // PostgreSQL leaves these out, but paths are stored as this text and parsed again.
          inParentheses(PathExpression.of(item));
      case PathItem.Not(var argument) -> {
        text.append('!');
        inParentheses(argument);
      }
      case PathItem.IsUnknown(var argument) -> {
        inParentheses(argument);
        text.append(" is unknown");
      }
      case PathItem.Exists(var argument) -> {
        text.append("exists ");
        inParentheses(argument);
      }
      default -> {
        text.append(hasParentheses ? "(" : "");
        operation(item);
        text.append(hasParentheses ? ")" : "");
      }
    }
  }

  private void inParentheses(PathExpression expression) {
    text.append('(');
    expression(expression, false);
    text.append(')');
  }

  private void operation(PathItem item) {
    switch (item) {
      case PathItem.Binary(var operator, var left, var right) -> {
        operand(left, operator.priority());
        text.append(' ').append(operator.symbol()).append(' ');
        operand(right, operator.priority());
      }
      case PathItem.Sign(var isMinus, var argument) -> {
        text.append(isMinus ? '-' : '+');
        operand(argument, SIGN_PRIORITY);
      }
      case PathItem.LikeRegex(var argument, var pattern, var flags) -> {
        operand(argument, HIGHEST_PRIORITY);
        text.append(" like_regex ");
        quoted(pattern);
        if (!flags.isEmpty()) {
          text.append(" flag \"").append(flags).append('"');
        }
      }
      default -> accessor(item);
    }
  }

  private void operand(PathExpression operand, int priority) {
    expression(operand, priority(operand.first()) <= priority);
  }

  private static int priority(PathItem item) {
    return switch (item) {
      case PathItem.Binary(var operator, _, _) -> operator.priority();
      case PathItem.Sign _ -> SIGN_PRIORITY;
      default -> HIGHEST_PRIORITY;
    };
  }

  private void accessor(PathItem item) {
    switch (item) {
      case PathItem.Key(var name) -> {
        text.append('.');
        quoted(name);
      }
      case PathItem.Wildcard wildcard ->
          text.append(wildcard == PathItem.Wildcard.KEYS ? ".*" : "[*]");
      case PathItem.Subscripts(var ranges) -> subscripts(ranges);
      case Descent descent -> descent(descent);
      case PathItem.Filter(var condition) -> {
        text.append('?');
        inParentheses(condition);
      }
      case PathItem.Method method -> text.append('.').append(method).append("()");
      case PathItem.Datetime(var template) -> {
        text.append(".datetime(");
        if (template != null) {
          quoted(template);
        }
        text.append(')');
      }
      default -> throw new IllegalArgumentException("not an accessor: " + item);
    }
  }

  private void subscripts(List<PathItem.Subscripts.Range> ranges) {
    String separator = "[";
    for (PathItem.Subscripts.Range range : ranges) {
      text.append(separator);
      expression(range.from(), false);
      if (range.to() != null) {
        text.append(" to ");
        expression(range.to(), false);
      }
      separator = ",";
    }
    text.append(']');
  }

  private void descent(Descent descent) {
    text.append(".**");
    if (descent.first() == descent.last()) {
      text.append('{').append(level(descent.first())).append('}');
    } else if (descent.first() > 0 || descent.last() < Descent.LEVEL_LAST) {
      text.append('{').append(level(descent.first()));
      text.append(" to ").append(level(descent.last())).append('}');
    }
  }

  private static String level(int level) {
    return level == Descent.LEVEL_LAST ? "last" : String.valueOf(level);
  }
}
