package org.orrery.data.type;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeErrors;
import org.orrery.data.form.Typmods;

/**
 * A shape in the plane. In memory and on the wire: its numbers as float8; a polygon and a path
 * begin with their number of points as int32, and before that a path has a byte that says whether
 * it is closed.
 *
 * @param numbers x and y of each point; of a line A, B and C of Ax + By + C = 0; of a circle the
 *     centre and the radius; of a box the upper right corner first
 * @param isClosed of a path, whether its ends are joined
 */
public record Shape(Kind kind, List<Double> numbers, boolean isClosed) {

  /** What a shape is. */
  public enum Kind {
    POINT(2, "(", ")"),
    LSEG(4, "[", "]"),
    PATH(0, "(", ")"),
    BOX(4, "", ""),
    POLYGON(0, "(", ")"),
    LINE(3, "{", "}"),
    CIRCLE(3, "<", ">");

    /** How many numbers it has; 0 for two or more points. */
    private final int count;

    private final String open;
    private final String close;

    Kind(int count, String open, String close) {
      this.count = count;
      this.open = open;
      this.close = close;
    }

    private String title() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  // Nothing is given back: that would take stack for each point, and cubic time for blanks.
  private static final String NUMBER = "\\s*+([^\\s,()\\[\\]{}<>]++)\\s*+";
  private static final String POINT =
      "(?:\\s*+\\(" + NUMBER + "," + NUMBER + "\\)\\s*+|" + NUMBER + "," + NUMBER + ")";
  private static final Pattern NUMBERS = Pattern.compile("[^\\s,()\\[\\]{}<>]+");
  private static final Pattern ANY_POINTS = enclosed(POINT + "(?:," + POINT + ")*+", "\\[", "\\]");

  // Where the number of points is known, commas behind them are optional.
  private static final Pattern TWO_POINTS = enclosed((POINT + ",?+").repeat(2), "\\[", "\\]");
  private static final Pattern CIRCLE = enclosed(POINT + ",?+" + NUMBER, "<", "[>)]");
  private static final Pattern LINE =
      Pattern.compile("\\s*+\\{" + NUMBER + "," + NUMBER + "," + NUMBER + "\\}\\s*+");

  public Shape {
    numbers = List.copyOf(numbers);
  }

  /** Numbers in parentheses, in other brackets, or bare. */
  private static Pattern enclosed(String numbers, String open, String close) {
    return Pattern.compile(
        "\\s*+(?:\\(%1$s\\)|%2$s%1$s%3$s|%1$s)\\s*+".formatted(numbers, open, close));
  }

  /** A shape that is no open path. */
  private static Shape of(Kind kind, double... numbers) {
    var list = new ArrayList<Double>();
    for (double number : numbers) {
      list.add(number == 0 ? 0.0 : number);
    }
    return new Shape(kind, list, true);
  }

  /** The box of two corners. */
  public static Shape box(double x1, double y1, double x2, double y2) {
    boolean isLeft = isLess(x1, x2);
    boolean isBelow = isLess(y1, y2);
    return new Shape(
        Kind.BOX,
        List.of(isLeft ? x2 : x1, isBelow ? y2 : y1, isLeft ? x1 : x2, isBelow ? y1 : y2),
        true);
  }

  /** By PostgreSQL's order: NaN is greatest, -0 equals 0. */
  private static boolean isLess(double a, double b) {
    return a < b || (Double.isNaN(b) && !Double.isNaN(a));
  }

  /** The line through two points. */
  private static Shape line(double x1, double y1, double x2, double y2) {
    if (x1 == x2) {
      return of(Kind.LINE, -1, 0, x1);
    }
    double slope = (y1 - y2) / (x1 - x2);
    return y1 == y2 ? of(Kind.LINE, 0, -1, y1) : of(Kind.LINE, slope, -1, y1 - slope * x1);
  }

  static Shape parse(Kind kind, String text) {
    Pattern pattern =
        switch (kind) {
          case CIRCLE -> CIRCLE;
          case LINE -> text.indexOf('{') >= 0 ? LINE : TWO_POINTS;
          case LSEG, BOX -> TWO_POINTS;
          case POINT, PATH, POLYGON -> ANY_POINTS;
        };
    if (!pattern.matcher(text).matches()) {
      throw TypeErrors.invalidSyntax(kind.title(), text);
    }
    var numbers = new ArrayList<Double>();
    for (Matcher matcher = NUMBERS.matcher(text); matcher.find(); ) {
      numbers.add(number(kind, matcher.group(), text));
    }
    boolean isOpen = text.strip().startsWith("[");
    int expected = kind == Kind.LINE && pattern != LINE ? 4 : kind.count;
    boolean isBad =
        (expected > 0 && numbers.size() != expected)
            || (isOpen && (kind == Kind.POINT || kind == Kind.BOX || kind == Kind.POLYGON))
            || (kind == Kind.CIRCLE && numbers.getLast() < 0);
    if (isBad) {
      throw TypeErrors.invalidSyntax(kind.title(), text);
    }
    if (kind == Kind.LINE && (pattern == LINE ? isNowhere(numbers) : isOnePoint(numbers))) {
      throw OrreryException.of(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "%s",
          pattern == LINE
              ? "invalid line specification: A and B cannot both be zero"
              : "invalid line specification: must be two distinct points");
    }
    if (expected == 4 && (kind == Kind.BOX || kind == Kind.LINE)) {
      double[] corners = numbers.stream().mapToDouble(Double::doubleValue).toArray();
      return kind == Kind.BOX
          ? box(corners[0], corners[1], corners[2], corners[3])
          : line(corners[0], corners[1], corners[2], corners[3]);
    }
    return new Shape(kind, numbers, !isOpen);
  }

  private static boolean isNowhere(List<Double> line) {
    return line.get(0) == 0 && line.get(1) == 0;
  }

  private static boolean isOnePoint(List<Double> points) {
    return points.get(0).equals(points.get(2)) && points.get(1).equals(points.get(3));
  }

  private static double number(Kind kind, String digits, String text) {
    var vector = new DoubleVector(1);
    byte[] bytes = digits.getBytes(StandardCharsets.UTF_8);
    try {
      BuiltinTypes.FLOAT8
          .codec()
          .parseText(bytes, 0, bytes.length, Typmods.NONE, FormatSettings.DEFAULT, vector, 0);
    } catch (OrreryException e) {
      throw e.state() == SqlState.INVALID_TEXT_REPRESENTATION
          ? TypeErrors.invalidSyntax(kind.title(), text).causedBy(e)
          : e;
    }
    return vector.getDouble(0);
  }

  /** Reads the shape of a row. */
  public static Shape read(Kind kind, Vector source, int row) {
    var bytes = (BytesVector) source;
    return read(kind, bytes.data(), bytes.offsets()[row], bytes.lengths()[row]);
  }

  private static Shape read(Kind kind, byte[] bytes, int offset, int length) {
    int at = offset;
    int end = offset + length;
    boolean isClosed = kind != Kind.PATH || (length > 0 && bytes[at++] != 0);
    int count = kind.count;
    if (count == 0) {
      if (end - at < 4) {
        throw TypeErrors.insufficientData();
      }
      count = 2 * Ascii.readInt(bytes, at);
      at += 4;
    }
    if (count <= 0 || (end - at) / 8 != count || (end - at) % 8 != 0) {
      throw TypeErrors.badBinary();
    }
    var numbers = new ArrayList<Double>(count);
    for (; at < end; at += 8) {
      numbers.add(Double.longBitsToDouble(Ascii.readLong(bytes, at)));
    }
    return new Shape(kind, numbers, isClosed);
  }

  /** Reads a shape that a client sent. */
  static Shape receive(Kind kind, byte[] bytes, int offset, int length) {
    Shape shape = read(kind, bytes, offset, length);
    if (kind == Kind.LINE && isNowhere(shape.numbers)) {
      throw invalid("invalid line specification: A and B cannot both be zero");
    }
    if (kind == Kind.CIRCLE && shape.at(2) < 0) {
      throw invalid("invalid radius in external \"circle\" value");
    }
    return kind == Kind.BOX ? box(shape.at(0), shape.at(1), shape.at(2), shape.at(3)) : shape;
  }

  private static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_BINARY_REPRESENTATION, "%s", message);
  }

  /** Stores the shape in a row, which becomes not NULL. */
  public void store(Vector target, int row) {
    var sink = new ByteSink(8 * numbers.size() + 5);
    if (kind == Kind.PATH) {
      sink.writeByte(isClosed ? 1 : 0);
    }
    if (kind.count == 0) {
      sink.writeInt(numbers.size() / 2);
    }
    for (double number : numbers) {
      sink.writeLong(Double.doubleToLongBits(number));
    }
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, sink);
  }

  /** A number by its place. */
  public double at(int index) {
    return numbers.get(index);
  }

  /** How many points it has. */
  public int points() {
    return numbers.size() / 2;
  }

  String toText(@Nullable FormatSettings settings) {
    boolean isOpenPath = kind == Kind.PATH && !isClosed;
    var text = new StringBuilder(isOpenPath ? "[" : kind.open);
    boolean hasPoints = kind != Kind.LINE && kind != Kind.POINT;
    for (int i = 0; i < numbers.size(); i++) {
      boolean isRadius = kind == Kind.CIRCLE && i == 2;
      text.append(i > 0 ? "," : "").append(hasPoints && i % 2 == 0 && !isRadius ? "(" : "");
      var vector = new DoubleVector(1);
      vector.setDouble(0, numbers.get(i));
      var sink = new ByteSink(16);
      BuiltinTypes.FLOAT8
          .codec()
          .formatText(vector, 0, settings == null ? FormatSettings.DEFAULT : settings, sink);
      text.append(sink).append(hasPoints && i % 2 == 1 ? ")" : "");
    }
    return text.append(isOpenPath ? "]" : kind.close).toString();
  }
}
