package org.orrery.sql.node.literal;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.TypeName;

/**
 * The literals that one walk over a statement takes out, in the order of its text, and the text
 * with parameters in their places. Nothing changes after {@link #end}.
 */
final class TakenLiterals {

  /** The characters of a literal in the query string. */
  record Span(int from, int to) {}

  private static final String NULL = "null";

  final List<Literal> literals = new ArrayList<>();
  final List<Span> spans = new ArrayList<>();

  /** The literals that are by themselves the value of a column that is written. */
  final BitSet assigned = new BitSet();

  /** The literals that are by themselves the operand of an operator beside a column. */
  final BitSet operands = new BitSet();

  /** The literals that are NULL, TRUE or FALSE. */
  final BitSet keywords = new BitSet();

  /** The literals that were met {@link #ifChanging}, taken out or not. */
  final List<Literal> optional = new ArrayList<>();

  /** The names of the calls whose only argument, a string without a type, was taken out. */
  final List<List<String>> callsOfOneString = new ArrayList<>();

  /** Whether one of {@link #optional} was taken out. */
  boolean hasOptional;

  /** Whether a pattern was taken out whose beginning bounds a column. */
  boolean hasPrefix;

  boolean isOfCall;
  boolean isOfSource;

  private final String written;
  final int start;
  private final IntPredicate isChanging;
  private final StringBuilder text = new StringBuilder();
  private int copied;
  private boolean isOptional;

  /**
   * None yet.
   *
   * @param written the statement's text
   * @param start where in the query string the text begins, from which positions count
   * @param isChanging which of {@link #optional} are taken out, by their places there
   */
  TakenLiterals(String written, int start, IntPredicate isChanging) {
    this.written = written;
    this.start = start;
    this.isChanging = isChanging;
  }

  int count() {
    return literals.size();
  }

  /** Walks a part whose literals are taken out only if they change between statements. */
  <T> T ifChanging(Supplier<T> walk) {
    boolean around = isOptional;
    isOptional = true;
    T walked = walk.get();
    isOptional = around;
    return walked;
  }

  /** A parameter for a plainly written literal; any other expression stays. */
  Expression parameter(Expression expression) {
    Literal literal = Literal.of(expression);
    if (literal == null) {
      return expression;
    }
    if (isOptional) {
      optional.add(literal);
      if (!isChanging.test(optional.size() - 1)) {
        return expression;
      }
    }
    int position = expression.position();
    int from = position - start;
    int end = from < copied ? -1 : end(literal, from);
    return end < 0 ? expression : take(literal, position, end);
  }

  /** A parameter for NULL, TRUE or FALSE as a column's value; any other expression stays. */
  Expression keyword(Expression expression) {
    String word =
        switch (expression) {
          case Expression.NullLiteral _ -> NULL;
          case Expression.BooleanLiteral(boolean truth, int _) -> Boolean.toString(truth);
          default -> null;
        };
    int from = expression.position() - start;
    if (word == null
        || isOptional
        || from < copied
        || !written.regionMatches(true, from, word, 0, word.length())) {
      return expression;
    }
    keywords.set(literals.size());
    return take(new Literal(word, false), expression.position(), from + word.length());
  }

  boolean isNull(int index) {
    return keywords.get(index) && literals.get(index).text().equals(NULL);
  }

  private Expression take(Literal literal, int position, int end) {
    literals.add(literal);
    spans.add(new Span(position, start + end));
    copyUpTo(position - start);
    text.append('$').append(literals.size());
    copied = end;
    hasOptional |= isOptional;
    return new Expression.Parameter(literals.size(), position);
  }

  /** Evens out the blanks before a value, since drivers put one more before a negative number. */
  private void copyUpTo(int value) {
    int end = value;
    while (end > copied && written.charAt(end - 1) == ' ') {
      end--;
    }
    switch (end > copied ? written.charAt(end - 1) : ' ') {
      case '(' -> text.append(written, copied, end);
      case ',', '=' -> text.append(written, copied, end).append(' ');
      default -> text.append(written, copied, value);
    }
  }

  /** A parameter of the built-in type that a literal has by itself. */
  Expression typed(Expression literal, String type) {
    if (!(parameter(literal) instanceof Expression.Parameter parameter)) {
      return literal;
    }
    text.append("::pg_catalog.").append(type);
    int position = literal.position();
    return new Expression.TypeCast(parameter, TypeName.system(type, position), position);
  }

  /** Where the literal that begins at {@code from} ends; -1 unless it is written plainly. */
  private int end(Literal literal, int from) {
    if (literal.isNumber()) {
      int end = from + literal.text().length();
      // The text of 00 is 0, and the second digit would become part of the parameter's number.
      return written.startsWith(literal.text(), from) && !written.startsWith("0", end) ? end : -1;
    }
    if (written.startsWith("E'", from)) {
      int at = from + 2;
      while (written.charAt(at) != '\'' || written.startsWith("'", at + 1)) {
        at += written.charAt(at) == '\'' || written.charAt(at) == '\\' ? 2 : 1;
      }
      return at + 1;
    }
    String plain = "'" + literal.text().replace("'", "''") + "'";
    int end = from + plain.length();
    return written.startsWith(plain, from) && !written.startsWith("'", end) ? end : -1;
  }

  /** Ends the walk and gives the text; null when it has no parameters, or may have its own. */
  @Nullable String end() {
    return literals.isEmpty() || mayHaveOwnParameters()
        ? null
        : text.append(written, copied, written.length()).toString();
  }

  /** Whether a dollar sign stands outside the literals that were taken out. */
  private boolean mayHaveOwnParameters() {
    int from = 0;
    for (Span span : spans) {
      if (written.indexOf('$', from, span.from - start) >= 0) {
        return true;
      }
      from = span.to - start;
    }
    return written.indexOf('$', from) >= 0;
  }
}
