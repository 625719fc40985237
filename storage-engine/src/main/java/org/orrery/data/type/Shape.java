package org.orrery.data.type;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.TypeErrors;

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
    POINT(2),
    LSEG(4),
    PATH(0),
    BOX(4),
    POLYGON(0),
    LINE(3),
    CIRCLE(3);

    /** How many numbers it has; 0 for two or more points. */
    private final int count;

    Kind(int count) {
      this.count = count;
    }

    String title() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Shape {
    numbers = List.copyOf(numbers);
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
  static Shape line(double x1, double y1, double x2, double y2) {
    if (x1 == x2) {
      return of(Kind.LINE, -1, 0, x1);
    }
    double slope = (y1 - y2) / (x1 - x2);
    return y1 == y2 ? of(Kind.LINE, 0, -1, y1) : of(Kind.LINE, slope, -1, y1 - slope * x1);
  }

  /** Whether A and B of a line's equation are both zero. */
  static boolean isNowhere(List<Double> line) {
    return line.get(0) == 0 && line.get(1) == 0;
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
    HeapGuard.requireObjects(count);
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
}
