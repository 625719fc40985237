package org.orrery.sql.parser.ast;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * A name with an optional value, as in WITH (fillfactor = 70, timescaledb.compress), COPY and
 * EXPLAIN options, and clauses of CREATE FUNCTION or ROLE.
 *
 * @param namespace {@code timescaledb} of {@code timescaledb.compress}; null when not qualified
 * @param value a literal; words are StringLiterals, lists are Rows of them, {@code *} is a
 *     ColumnRef star; null when no value was written
 */
public record Option(
    @Nullable String namespace, String name, @Nullable Expression value, int position)
    implements AstNode {

  /** The value as text: a literal's content; null when there is no value or it is a list. */
  public @Nullable String text() {
    return switch (value) {
      case Expression.StringLiteral s -> s.value();
      case Expression.IntegerLiteral i -> Integer.toString(i.value());
      case Expression.NumericLiteral n -> n.text();
      case Expression.BooleanLiteral b -> b.value() ? "true" : "false";
      case null, default -> null;
    };
  }

  /** The value as a Boolean; an option without a value is on. */
  public boolean isOn() {
    String text = text();
    return text == null
        || switch (text.toLowerCase(Locale.ROOT)) {
          case "on", "true", "1" -> true;
          case "off", "false", "0" -> false;
          default ->
              throw OrreryException.of(SqlState.SYNTAX_ERROR, "%s requires a Boolean value", name);
        };
  }

  /** The error for an option that a statement gives twice, or with one that it contradicts. */
  public static OrreryException conflict() {
    return OrreryException.of(SqlState.SYNTAX_ERROR, "conflicting or redundant options");
  }

  /** The value as text; {@code 42601} when there is none. */
  public String requiredText() {
    String text = text();
    if (text == null) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "%s requires a parameter", name);
    }
    return text;
  }
}
