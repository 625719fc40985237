package org.orrery.data.json.path;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Numeric;
import org.orrery.data.json.JsonNumbers;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.path.PathItem.Descent;
import org.orrery.data.json.path.PathItem.Start;
import org.orrery.data.json.path.PathLexer.Token;
import org.orrery.data.regex.Regex;

/** Parses paths by recursive descent over {@link PathLexer}. One object parses one text. */
final class PathParser {

  /** The deepest nesting. A path is kept as printed, with parentheses for each step of a chain. */
  private static final int DEPTH_MAX = 10_000;

  private static final String FLAGS = "ismxq";

  private final String source;
  private final PathLexer lexer;
  private int depth;
  private int filters;
  private int subscripts;

  /** What stands where it has no meaning; told when the rest is right. */
  private @Nullable String misplaced;

  PathParser(String source) {
    this.source = source;
    this.lexer = new PathLexer(source);
  }

  JsonPath path() {
    lexer.next();
    if (lexer.token() == Token.END) {
      throw OrreryException.of(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "invalid input syntax for type jsonpath: \"%s\"",
          source);
    }
    boolean isStrict = isWord("strict");
    if (isStrict || isWord("lax")) {
      lexer.next();
    }
    PathExpression expression = expression();
    if (lexer.token() != Token.END) {
      throw lexer.unexpected();
    }
    if (misplaced != null) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "%s", misplaced);
    }
    return new JsonPath(isStrict, expression);
  }

  private boolean isSymbol(String symbol) {
    return lexer.token() == Token.SYMBOL && lexer.text().equals(symbol);
  }

  private boolean isWord(String word) {
    return lexer.token() == Token.WORD && lexer.text().toLowerCase(Locale.ROOT).equals(word);
  }

  private boolean skip(String symbol) {
    boolean isThere = isSymbol(symbol);
    if (isThere) {
      lexer.next();
    }
    return isThere;
  }

  private void expect(String symbol) {
    if (!skip(symbol)) {
      throw lexer.unexpected();
    }
  }

  private void expectWord(String word) {
    if (!isWord(word)) {
      throw lexer.unexpected();
    }
    lexer.next();
  }

  private String expectString() {
    if (lexer.token() != Token.STRING) {
      throw lexer.unexpected();
    }
    String string = lexer.text();
    lexer.next();
    return string;
  }

  private PathExpression predicate(PathExpression expression) {
    if (!expression.isPredicate()) {
      throw lexer.unexpected();
    }
    return expression;
  }

  private PathExpression value(PathExpression expression) {
    if (expression.isPredicate()) {
      throw lexer.unexpected();
    }
    return expression;
  }

  /** A predicate or a value; {@code ||} binds least. */
  private PathExpression expression() {
    if (++depth > DEPTH_MAX) {
      throw OrreryException.tooDeep();
    }
    PathExpression left = conjunction();
    while (isSymbol("||")) {
      predicate(left);
      lexer.next();
      left = binary(PathOperator.OR, left, predicate(conjunction()));
    }
    depth--;
    return left;
  }

  private static PathExpression binary(
      PathOperator operator, PathExpression left, PathExpression right) {
    return PathExpression.of(new PathItem.Binary(operator, left, right));
  }

  private PathExpression conjunction() {
    PathExpression left = comparison();
    while (isSymbol("&&")) {
      predicate(left);
      lexer.next();
      left = binary(PathOperator.AND, left, predicate(comparison()));
    }
    return left;
  }

  private PathExpression comparison() {
    PathExpression left = sum();
    PathOperator operator = operator(2);
    if (operator != null && operator.isComparison()) {
      value(left);
      lexer.next();
      return binary(operator, left, value(sum()));
    }
    if (isWord("starts")) {
      value(left);
      lexer.next();
      expectWord("with");
      if (lexer.token() != Token.STRING && lexer.token() != Token.VARIABLE) {
        throw lexer.unexpected();
      }
      return binary(PathOperator.STARTS_WITH, left, PathExpression.of(start()));
    }
    if (isWord("like_regex")) {
      value(left);
      lexer.next();
      String pattern = expectString();
      String flags = "";
      if (isWord("flag")) {
        lexer.next();
        flags = flags(expectString());
      }
      var like = new PathItem.LikeRegex(left, pattern, flags);
      Regex _ = like.regex();
      return PathExpression.of(like);
    }
    return left;
  }

  private static String flags(String given) {
    for (int i = 0; i < given.length(); i++) {
      if (FLAGS.indexOf(given.charAt(i)) < 0) {
        throw OrreryException.of(SqlState.SYNTAX_ERROR, "invalid input syntax for type jsonpath")
            .withDetail(
                "Unrecognized flag character \"" + given.charAt(i) + "\" in LIKE_REGEX predicate.");
      }
    }
    var flags = new StringBuilder();
    for (int i = 0; i < FLAGS.length(); i++) {
      char flag = FLAGS.charAt(i);
      if (given.indexOf(flag) >= 0) {
        flags.append(flag);
      }
    }
    if (given.indexOf('x') >= 0 && given.indexOf('q') < 0) {
      throw OrreryException.notSupported(
          "XQuery \"x\" flag (expanded regular expressions) is not implemented");
    }
    return flags.toString();
  }

  /** The operator of a priority that the token is; null when it is none. */
  private @Nullable PathOperator operator(int priority) {
    if (lexer.token() != Token.SYMBOL) {
      return null;
    }
    if (lexer.text().equals("<>")) {
      return priority == PathOperator.NOT_EQUAL.priority() ? PathOperator.NOT_EQUAL : null;
    }
    for (PathOperator operator : PathOperator.values()) {
      if (operator.priority() == priority && operator.symbol().equals(lexer.text())) {
        return operator;
      }
    }
    return null;
  }

  private PathExpression sum() {
    PathExpression left = product();
    for (PathOperator operator = operator(3); operator != null; operator = operator(3)) {
      value(left);
      lexer.next();
      left = binary(operator, left, value(product()));
    }
    return left;
  }

  private PathExpression product() {
    PathExpression left = signed();
    for (PathOperator operator = operator(4); operator != null; operator = operator(4)) {
      value(left);
      lexer.next();
      left = binary(operator, left, value(signed()));
    }
    return left;
  }

  private PathExpression signed() {
    boolean isMinus = isSymbol("-");
    if (!isMinus && !isSymbol("+")) {
      return accessed();
    }
    lexer.next();
    PathExpression argument = value(signed());
    if (argument.items().size() == 1
        && argument.first() instanceof PathItem.Literal(JsonValue.JsonNumber(var number))) {
      return isMinus ? PathExpression.of(number(Numeric.of(number.value().negate()))) : argument;
    }
    return PathExpression.of(new PathItem.Sign(isMinus, argument));
  }

  private static PathItem number(Numeric number) {
    return new PathItem.Literal(new JsonValue.JsonNumber(number));
  }

  private PathExpression accessed() {
    if (skip("!")) {
      boolean isExists = isWord("exists");
      if (!isExists && !isSymbol("(")) {
        throw lexer.unexpected();
      }
      return PathExpression.of(new PathItem.Not(isExists ? exists() : parenthesized(true)));
    }
    if (isWord("exists")) {
      return exists();
    }
    PathExpression expression;
    if (isSymbol("(")) {
      expression = parenthesized(false);
      if (expression.isPredicate() && isWord("is")) {
        lexer.next();
        expectWord("unknown");
        return PathExpression.of(new PathItem.IsUnknown(expression));
      }
    } else {
      expression = PathExpression.of(start());
    }
    var items = new ArrayList<>(expression.items());
    while (isSymbol(".") || isSymbol("[") || isSymbol("?")) {
      items.add(accessor());
    }
    return new PathExpression(items);
  }

  private PathExpression parenthesized(boolean isPredicate) {
    expect("(");
    PathExpression inner = expression();
    if (isPredicate) {
      predicate(inner);
    }
    expect(")");
    return inner;
  }

  private PathExpression exists() {
    lexer.next();
    expect("(");
    PathExpression argument = value(expression());
    expect(")");
    return PathExpression.of(new PathItem.Exists(argument));
  }

  /** What a path begins with. */
  private PathItem start() {
    PathItem item =
        switch (lexer.token()) {
          case STRING -> new PathItem.Literal(new JsonValue.JsonString(lexer.text()));
          case VARIABLE -> new PathItem.Variable(lexer.text());
          case NUMBER -> number(JsonNumbers.parse(lexer.text()));
          case SYMBOL -> startSymbol();
          case WORD -> startWord();
          case END -> throw lexer.unexpected();
        };
    lexer.next();
    return item;
  }

  private PathItem startSymbol() {
    if (isSymbol("$")) {
      return Start.ROOT;
    }
    if (!isSymbol("@")) {
      throw lexer.unexpected();
    }
    if (filters == 0 && misplaced == null) {
      misplaced = "@ is not allowed in root expressions";
    }
    return Start.CURRENT;
  }

  private PathItem startWord() {
    return switch (lexer.text()) {
      case "null" -> new PathItem.Literal(JsonValue.JsonNull.INSTANCE);
      case "true" -> new PathItem.Literal(new JsonValue.JsonBoolean(true));
      case "false" -> new PathItem.Literal(new JsonValue.JsonBoolean(false));
      default -> {
        if (!isWord("last")) {
          throw lexer.unexpected();
        }
        if (subscripts == 0 && misplaced == null) {
          misplaced = "LAST is allowed only in array subscripts";
        }
        yield Start.LAST;
      }
    };
  }

  private PathItem accessor() {
    if (skip("?")) {
      filters++;
      PathExpression condition = parenthesized(true);
      filters--;
      return new PathItem.Filter(condition);
    }
    if (skip("[")) {
      return subscripts();
    }
    lexer.next();
    if (skip("*")) {
      return PathItem.Wildcard.KEYS;
    }
    if (skip("**")) {
      return descent();
    }
    if (lexer.token() != Token.WORD && lexer.token() != Token.STRING) {
      throw lexer.unexpected();
    }
    boolean isWord = lexer.token() == Token.WORD;
    String name = lexer.text();
    lexer.next();
    return isWord && isSymbol("(") ? method(name.toLowerCase(Locale.ROOT)) : new PathItem.Key(name);
  }

  private PathItem method(String name) {
    if (name.equals("datetime")) {
      lexer.next();
      String template = isSymbol(")") ? null : expectString();
      expect(")");
      return new PathItem.Datetime(template);
    }
    for (PathItem.Method method : PathItem.Method.values()) {
      if (method.toString().equals(name)) {
        lexer.next();
        expect(")");
        return method;
      }
    }
    throw lexer.unexpected();
  }

  private PathItem subscripts() {
    if (skip("*")) {
      expect("]");
      return PathItem.Wildcard.ELEMENTS;
    }
    subscripts++;
    List<PathItem.Subscripts.Range> ranges = new ArrayList<>();
    do {
      PathExpression from = value(expression());
      PathExpression to = null;
      if (isWord("to")) {
        lexer.next();
        to = value(expression());
      }
      ranges.add(new PathItem.Subscripts.Range(from, to));
    } while (skip(","));
    subscripts--;
    expect("]");
    return new PathItem.Subscripts(List.copyOf(ranges));
  }

  private PathItem descent() {
    if (!skip("{")) {
      return new Descent(0, Descent.LEVEL_LAST);
    }
    int first = level();
    int last = first;
    if (isWord("to")) {
      lexer.next();
      last = level();
    }
    expect("}");
    return new Descent(first, last);
  }

  private int level() {
    int level;
    if (isWord("last")) {
      level = Descent.LEVEL_LAST;
    } else if (lexer.token() == Token.NUMBER && lexer.text().matches("\\d{1,9}")) {
      level = Integer.parseInt(lexer.text());
    } else {
      throw lexer.unexpected();
    }
    lexer.next();
    return level;
  }
}
