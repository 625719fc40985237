package org.orrery.data.type;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.ByteSink;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.TypeErrors;
import org.orrery.data.number.FloatCodec;
import org.orrery.data.number.FloatText;
import org.orrery.data.type.Shape.Kind;

/**
 * The text of a {@link Shape}. Its numbers stand in parentheses, in the kind's other brackets, or
 * bare; each point may have parentheses of its own. One use, one thread.
 */
final class ShapeText {
  private static final int NO_BRACKET = -1;

  private final Kind kind;
  private final byte[] text;
  private final int start;
  private final int end;
  private int at;

  /** Where each number begins and ends. */
  private int[] spans = new int[8];

  private int spanCount;

  private ShapeText(Kind kind, byte[] text, int offset, int length) {
    this.kind = kind;
    this.text = text;
    this.start = offset;
    this.end = offset + length;
  }

  /**
   * Reads a shape.
   *
   * @throws OrreryException {@code 22P02}; {@code 22003} for a number out of range
   */
  static Shape parse(Kind kind, byte[] text, int offset, int length) {
    return new ShapeText(kind, text, offset, length).shape();
  }

  private Shape shape() {
    int first = Ascii.skipSpaces(text, start, end);
    int bracket = first < end ? text[first] : NO_BRACKET;
    boolean isEquation = kind == Kind.LINE && bracket == '{';
    boolean isOpen = bracket == '[';
    boolean mayEnclose =
        isEquation || bracket == '(' || bracket == (kind == Kind.CIRCLE ? '<' : '[');
    // A first parenthesis may belong to the whole or to the first point.
    if (!(mayEnclose && matches(first + 1, bracket)) && !matches(first, NO_BRACKET)) {
      throw invalid();
    }
    List<Double> numbers = numbers();
    if ((kind == Kind.POINT && numbers.size() != 2)
        || (isOpen && (kind == Kind.POINT || kind == Kind.BOX || kind == Kind.POLYGON))
        || (kind == Kind.CIRCLE && numbers.getLast() < 0)) {
      throw invalid();
    }
    return switch (kind) {
      case BOX -> Shape.box(numbers.get(0), numbers.get(1), numbers.get(2), numbers.get(3));
      case LINE -> isEquation ? equation(numbers) : lineThrough(numbers);
      case POINT, LSEG, PATH, POLYGON, CIRCLE -> new Shape(kind, numbers, !isOpen);
    };
  }

  /** Whether the text from a place on has the kind's numbers, and then closes a bracket. */
  private boolean matches(int from, int bracket) {
    at = from;
    spanCount = 0;
    boolean hasNumbers = bracket == '{' ? pair() && takes(',') && number() : points();
    boolean isClosed =
        switch (bracket) {
          case '(' -> takes(')');
          case '[' -> takes(']');
          case '{' -> takes('}');
          case '<' -> takes('>') || takes(')');
          default -> true;
        };
    return hasNumbers && isClosed && Ascii.skipSpaces(text, at, end) == end;
  }

  private boolean points() {
    return switch (kind) {
      // Where the number of points is known, commas behind them are optional.
      case CIRCLE -> pointsAndCommas(1) && number();
      case LSEG, BOX, LINE -> pointsAndCommas(2);
      case POINT, PATH, POLYGON -> {
        boolean isSound = point();
        while (isSound && takes(',')) {
          isSound = point();
        }
        yield isSound;
      }
    };
  }

  private boolean pointsAndCommas(int count) {
    for (int i = 0; i < count; i++) {
      if (!point()) {
        return false;
      }
      boolean _ = takes(',');
    }
    return true;
  }

  private boolean point() {
    skipSpaces();
    if (!takes('(')) {
      return pair();
    }
    boolean isSound = pair() && takes(')');
    skipSpaces();
    return isSound;
  }

  private boolean pair() {
    return number() && takes(',') && number();
  }

  private boolean number() {
    skipSpaces();
    int first = at;
    while (at < end && !endsNumber(text[at])) {
      at++;
    }
    if (spanCount == spans.length) {
      HeapGuard.requireObjects(spanCount);
      spans = Arrays.copyOf(spans, 2 * spanCount);
    }
    spans[spanCount++] = first;
    spans[spanCount++] = at;
    boolean isThere = at > first;
    skipSpaces();
    return isThere;
  }

  private static boolean endsNumber(int c) {
    return switch (c) {
      case ',', '(', ')', '[', ']', '{', '}', '<', '>' -> true;
      default -> Ascii.isSpace(c);
    };
  }

  private boolean takes(char wanted) {
    boolean isThere = at < end && text[at] == wanted;
    at += isThere ? 1 : 0;
    return isThere;
  }

  private void skipSpaces() {
    at = Ascii.skipSpaces(text, at, end);
  }

  private List<Double> numbers() {
    var numbers = new ArrayList<Double>(spanCount / 2);
    try {
      for (int i = 0; i < spanCount; i += 2) {
        numbers.add(FloatCodec.parseDouble(text, spans[i], spans[i + 1] - spans[i]));
      }
    } catch (OrreryException e) {
      throw e.state() == SqlState.INVALID_TEXT_REPRESENTATION ? invalid().causedBy(e) : e;
    }
    return numbers;
  }

  private static Shape equation(List<Double> numbers) {
    if (Shape.isNowhere(numbers)) {
      throw invalidLine("A and B cannot both be zero");
    }
    return new Shape(Kind.LINE, numbers, true);
  }

  private static Shape lineThrough(List<Double> points) {
    if (points.get(0).equals(points.get(2)) && points.get(1).equals(points.get(3))) {
      throw invalidLine("must be two distinct points");
    }
    return Shape.line(points.get(0), points.get(1), points.get(2), points.get(3));
  }

  private static OrreryException invalidLine(String reason) {
    return OrreryException.of(
        SqlState.INVALID_TEXT_REPRESENTATION, "invalid line specification: %s", reason);
  }

  private OrreryException invalid() {
    return TypeErrors.invalidSyntax(kind.title(), text, start, end - start);
  }

  /** Writes a shape as PostgreSQL does, for a setting of {@code extra_float_digits}. */
  static void write(Shape shape, int extraDigits, ByteSink sink) {
    Kind kind = shape.kind();
    String brackets =
        switch (kind) {
          case POINT, POLYGON -> "()";
          case PATH -> shape.isClosed() ? "()" : "[]";
          case LSEG -> "[]";
          case LINE -> "{}";
          case CIRCLE -> "<>";
          case BOX -> "";
        };
    int enclosedCount = kind == Kind.LINE || kind == Kind.POINT ? 0 : 2 * shape.points();
    if (!brackets.isEmpty()) {
      sink.writeByte(brackets.charAt(0));
    }
    for (int i = 0; i < shape.numbers().size(); i++) {
      if (i > 0) {
        sink.writeByte(',');
      }
      if (i < enclosedCount && i % 2 == 0) {
        sink.writeByte('(');
      }
      FloatText.writeDouble(shape.at(i), extraDigits, sink);
      if (i < enclosedCount && i % 2 == 1) {
        sink.writeByte(')');
      }
    }
    if (!brackets.isEmpty()) {
      sink.writeByte(brackets.charAt(1));
    }
  }
}
