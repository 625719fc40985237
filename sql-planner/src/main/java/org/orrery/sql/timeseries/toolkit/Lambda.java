package org.orrery.sql.timeseries.toolkit;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;

/**
 * An expression about one point, as {@code map} and {@code filter} take it: {@code let $twice =
 * $value * 2; ($time + '1 day'i, $twice)}. {@link LambdaValues} says what its operators do. Thread:
 * one at a time.
 */
final class Lambda {

  private static final Pattern TOKEN =
      Pattern.compile(
          "\\s*(\\$?[A-Za-z_]\\w*|(?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][-+]?\\d+)?|'[^']*'[it]|[<>!]=|<>|\\S|\\z)");

  /** Binary operators that group from the left, the loosest first. */
  private static final List<List<String>> LEVELS =
      List.of(
          List.of("or"),
          List.of("and"),
          List.of("=", "!=", "<>", "<", "<=", ">", ">="),
          List.of("+", "-"),
          List.of("*", "/"));

  /** The level whose operands {@code not} may stand before. */
  private static final int COMPARISONS = 2;

  private static final class Variable {
    private final String name;
    private Object value = 0.0;

    Variable(String name) {
      this.name = name;
    }
  }

  private final EvaluationContext context;
  private final Matcher tokens;
  private final Variable time = new Variable("$time");
  private final Variable value = new Variable("$value");
  private final List<Variable> scope = new ArrayList<>(List.of(time, value));
  private final Supplier<Object> body;
  private String token = "";

  /**
   * Reads an expression.
   *
   * @throws OrreryException {@code 42601}, {@code 42883}, or the error of a literal's type
   */
  Lambda(EvaluationContext context, byte[] text) {
    this.context = context;
    this.tokens = TOKEN.matcher(new String(text, StandardCharsets.UTF_8));
    advance();
    this.body = block();
    expect("");
  }

  /** The expression's value for a point. */
  Object of(long micros, double number) {
    time.value = micros;
    value.value = number;
    return body.get();
  }

  private void advance() {
    token = tokens.find() ? tokens.group(1) : "";
  }

  private boolean accept(String wanted) {
    boolean isThere = token.equalsIgnoreCase(wanted);
    if (isThere) {
      advance();
    }
    return isThere;
  }

  private void expect(String wanted) {
    if (!accept(wanted)) {
      throw syntaxError();
    }
  }

  private OrreryException syntaxError() {
    return token.isEmpty()
        ? OrreryException.of(SqlState.SYNTAX_ERROR, "syntax error at end of lambda")
        : OrreryException.of(
            SqlState.SYNTAX_ERROR, "syntax error in lambda at or near \"%s\"", token);
  }

  private Supplier<Object> block() {
    if (!accept("let")) {
      return tuple();
    }
    if (!isVariable() || token.equals(time.name) || token.equals(value.name)) {
      throw syntaxError();
    }
    var variable = new Variable(token);
    advance();
    expect("=");
    Supplier<Object> definition = tuple();
    expect(";");
    scope.add(variable);
    Supplier<Object> rest = block();
    scope.removeLast();
    return () -> {
      variable.value = definition.get();
      return rest.get();
    };
  }

  private boolean isVariable() {
    return token.length() > 1 && token.startsWith("$");
  }

  private Supplier<Object> tuple() {
    List<Supplier<Object>> parts = list();
    return parts.size() == 1 ? parts.getFirst() : () -> values(parts);
  }

  private List<Supplier<Object>> list() {
    var parts = new ArrayList<Supplier<Object>>();
    do {
      parts.add(operations(0));
    } while (accept(","));
    return parts;
  }

  private static List<Object> values(List<Supplier<Object>> parts) {
    return parts.stream().map(Supplier::get).toList();
  }

  private Supplier<Object> operations(int level) {
    if (level == LEVELS.size()) {
      return signed();
    }
    if (level == COMPARISONS && accept("not")) {
      Supplier<Object> operand = operations(level);
      return () -> !LambdaValues.truth(operand.get());
    }
    Supplier<Object> result = operations(level + 1);
    while (LEVELS.get(level).contains(token.toLowerCase(Locale.ROOT))) {
      String operator = token.toLowerCase(Locale.ROOT);
      advance();
      result = binary(operator, result, operations(level + 1));
    }
    return result;
  }

  private Supplier<Object> binary(String operator, Supplier<Object> left, Supplier<Object> right) {
    return switch (operator) {
      case "or" -> () -> LambdaValues.truth(left.get()) || LambdaValues.truth(right.get());
      case "and" -> () -> LambdaValues.truth(left.get()) && LambdaValues.truth(right.get());
      default -> () -> LambdaValues.apply(context, operator, left.get(), right.get());
    };
  }

  private Supplier<Object> signed() {
    if (accept("-")) {
      return binary("*", signed(), () -> -1.0);
    }
    Supplier<Object> base = term();
    return accept("^") ? binary("^", base, signed()) : base;
  }

  private Supplier<Object> term() {
    if (accept("(")) {
      Supplier<Object> inner = block();
      expect(")");
      return inner;
    }
    if (isVariable()) {
      Variable variable =
          scope.reversed().stream()
              .filter(each -> each.name.equals(token))
              .findFirst()
              .orElseThrow(this::syntaxError);
      advance();
      return () -> variable.value;
    }
    if (!token.isEmpty() && Character.isLetter(token.charAt(0))) {
      return call();
    }
    Object constant = constant();
    advance();
    return () -> constant;
  }

  private Supplier<Object> call() {
    String name = token.toLowerCase(Locale.ROOT);
    advance();
    expect("(");
    List<Supplier<Object>> arguments = token.equals(")") ? List.of() : list();
    expect(")");
    return LambdaValues.call(name, arguments);
  }

  private Object constant() {
    if (token.matches("\\.?\\d.*")) {
      return Double.parseDouble(token);
    }
    if (token.length() < 3 || !token.startsWith("'")) {
      throw syntaxError();
    }
    SqlType type = token.endsWith("i") ? BuiltinTypes.INTERVAL : BuiltinTypes.TIMESTAMPTZ;
    byte[] text = token.substring(1, token.length() - 2).getBytes(StandardCharsets.UTF_8);
    Vector vector = Vector.allocate(type.kind(), 1);
    type.codec().parseText(text, 0, text.length, -1, context.format(), vector, 0);
    return Objects.requireNonNull(vector.get(0));
  }
}
