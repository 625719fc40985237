package org.orrery.data.label;

import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A value of {@code ltxtquery} or {@code query_int}: terms joined by {@code !}, {@code &} and
 * {@code |}.
 *
 * @param <T> a term
 */
public final class BooleanFormula<T> {

  private sealed interface Node<T> {}

  private record Term<T>(T term) implements Node<T> {}

  private record Not<T>(Node<T> operand) implements Node<T> {}

  private record Joined<T>(boolean isAny, Node<T> left, Node<T> right) implements Node<T> {}

  private final LabelReader reader;
  private final Function<LabelReader, T> terms;
  private final Node<T> root;

  private BooleanFormula(LabelReader reader, Function<LabelReader, T> terms) {
    this.reader = reader;
    this.terms = terms;
    this.root = joined(true);
    reader.requireEnd();
  }

  /** The {@code ltxtquery} of a text; {@code 42601} when the text is none. */
  public static BooleanFormula<LabelPattern> ofLabels(String text) {
    return new BooleanFormula<>(new LabelReader(text, "ltxtquery"), LabelReader::pattern);
  }

  /** The {@code query_int} of a text; {@code 42601} when the text is none. */
  public static BooleanFormula<Integer> ofIntegers(String text) {
    return new BooleanFormula<>(new LabelReader(text, "query_int"), BooleanFormula::integer);
  }

  private static Integer integer(LabelReader reader) {
    try {
      return Integer.valueOf((reader.takes('-') ? "-" : "") + reader.digits());
    } catch (NumberFormatException _) {
      throw reader.error();
    }
  }

  private boolean takes(char wanted) {
    String _ = reader.takeAll(Character::isWhitespace);
    return reader.takes(wanted);
  }

  private Node<T> joined(boolean isAny) {
    Node<T> left = isAny ? joined(false) : operand();
    while (takes(isAny ? '|' : '&')) {
      left = new Joined<>(isAny, left, isAny ? joined(false) : operand());
    }
    return left;
  }

  private Node<T> operand() {
    if (takes('!')) {
      return new Not<>(operand());
    } else if (!takes('(')) {
      return new Term<>(terms.apply(reader));
    }
    Node<T> inner = joined(true);
    if (!takes(')')) {
      throw reader.error();
    }
    return inner;
  }

  /** Whether the condition holds, given which terms do. */
  public boolean holds(Predicate<T> isPresent) {
    return holds(root, isPresent);
  }

  private boolean holds(Node<T> node, Predicate<T> isPresent) {
    return switch (node) {
      case Term<T>(T term) -> isPresent.test(term);
      case Not<T>(var operand) -> !holds(operand, isPresent);
      case Joined<T>(boolean isAny, var left, var right) ->
          holds(left, isPresent) == isAny ? isAny : holds(right, isPresent);
    };
  }

  @Override
  public String toString() {
    var text = new StringBuilder();
    write(root, true, text);
    return text.toString();
  }

  private void write(Node<T> node, boolean isOutermost, StringBuilder text) {
    switch (node) {
      case Term<T>(T term) -> text.append(term);
      case Not<T>(var operand) -> {
        text.append(operand instanceof Term ? "!" : "!( ");
        write(operand, true, text);
        text.append(operand instanceof Term ? "" : " )");
      }
      case Joined<T>(boolean isAny, var left, var right) -> {
        boolean isEnclosed = isAny && !isOutermost;
        text.append(isEnclosed ? "( " : "");
        write(left, false, text);
        text.append(isAny ? " | " : " & ");
        write(right, false, text);
        text.append(isEnclosed ? " )" : "");
      }
    }
  }
}
