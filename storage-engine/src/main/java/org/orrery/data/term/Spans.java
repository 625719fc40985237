package org.orrery.data.term;

import static org.orrery.data.DoubleVector.sortable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.GeometricTypes;
import org.orrery.data.type.SqlType;

/**
 * Where values begin and end, as numbers in the order of the bounds; different bounds may have one
 * number. An empty value begins after everything and ends before it, so that it lies within all.
 */
public final class Spans {

  static final Set<String> OF_RANGES = Set.of("&&", "@>", "<@", "-|-", "=", "<<", ">>", "&<", "&>");

  static final Set<String> OF_SHAPES = Set.of("&&", "@>", "<@", "~=");

  private static final int EMPTY_FLAG = 0x01;
  private static final int LOWER_INFINITE = 0x08;
  private static final int UPPER_INFINITE = 0x10;

  /** Shapes touch that are nearer to each other. */
  private static final double NEAR = 1e-5;

  private Spans() {}

  /** Whether the bounds of ranges of a type are whole numbers in their binary form, too. */
  static boolean isWhole(SqlType subtype) {
    return subtype == BuiltinTypes.INT4
        || subtype == BuiltinTypes.INT8
        || subtype == BuiltinTypes.DATE
        || subtype == BuiltinTypes.TIMESTAMP
        || subtype == BuiltinTypes.TIMESTAMPTZ;
  }

  static void range(byte[] data, int offset, int length, boolean areNumerics, TermList target) {
    int flags = data[offset];
    if ((flags & EMPTY_FLAG) != 0) {
      target.add(Long.MAX_VALUE, Long.MIN_VALUE);
      return;
    }
    ByteBuffer in = ByteBuffer.wrap(data, offset, length);
    in.get();
    long first = (flags & LOWER_INFINITE) != 0 ? Long.MIN_VALUE : bound(in, data, areNumerics);
    long last = (flags & UPPER_INFINITE) != 0 ? Long.MAX_VALUE : bound(in, data, areNumerics);
    target.add(first, last);
  }

  private static long bound(ByteBuffer in, byte[] data, boolean isNumeric) {
    int size = in.getInt();
    int from = in.position();
    in.position(from + size);
    if (isNumeric) {
      var value = new NumericVector(1);
      BuiltinTypes.NUMERIC.codec().parseBinary(data, from, size, -1, value, 0);
      return number(value.getNumeric(0));
    }
    return size == Integer.BYTES ? in.getInt(from) : in.getLong(from);
  }

  static void ranges(byte[] data, int offset, int length, boolean areNumerics, TermList target) {
    TermList each = each(data, offset, length, areNumerics);
    long first = Long.MAX_VALUE;
    long last = Long.MIN_VALUE;
    for (int i = 0; i < each.count(); i++) {
      first = Math.min(first, each.firsts()[i]);
      last = Math.max(last, each.lasts()[i]);
    }
    target.add(first, last);
  }

  /** The bounds of each range of a multirange. */
  private static TermList each(byte[] data, int offset, int length, boolean areNumerics) {
    ByteBuffer in = ByteBuffer.wrap(data, offset, length);
    var each = new TermList(TermKind.RANGE);
    for (int left = in.getInt(); left > 0; left--) {
      int size = in.getInt();
      range(data, in.position(), size, areNumerics, each);
      in.position(in.position() + size);
    }
    return each;
  }

  private static TermQuery overlappingAny(TermList ranges) {
    var queries = new ArrayList<TermQuery>();
    for (int i = 0; i < ranges.count(); i++) {
      queries.add(between("&&", ranges.firsts()[i], ranges.lasts()[i]));
    }
    return new TermQuery.Some(1, queries);
  }

  /** A number in the order of numerics. */
  public static long number(Numeric value) {
    return switch (value.kind()) {
      case FINITE -> sortable(value.value().doubleValue());
      case NEGATIVE_INFINITY -> Long.MIN_VALUE;
      case INFINITY, NAN -> Long.MAX_VALUE;
    };
  }

  /** A network as it is in memory: family, network, bits, address. */
  static void network(byte[] data, int offset, int length, TermList target) {
    int size = (length - 2) / 2;
    int bits = data[offset + 1 + size] & 0xff;
    byte[] first = Arrays.copyOfRange(data, offset + 1, offset + 1 + size);
    byte[] last = first.clone();
    for (int i = 0; i < size; i++) {
      last[i] |= (byte) (0xff >> Math.clamp(bits - 8L * i, 0, 8));
    }
    target.add(address(data[offset], first), address(data[offset], last));
  }

  /** The family and the leading bits of an address. */
  private static long address(int family, byte[] bytes) {
    long leading = 0;
    for (int i = 0; i < Long.BYTES; i++) {
      leading = leading << 8 | (i < bytes.length ? bytes[i] & 0xff : 0);
    }
    return leading >>> 2 | (family == 6 ? 1L << 62 : 0);
  }

  static void point(byte[] data, int offset, TermList target) {
    double x = ByteBuffer.wrap(data).getDouble(offset);
    target.add(sortable(x - NEAR), sortable(x + NEAR));
  }

  /** A box has its upper right corner first. */
  static void box(byte[] data, int offset, TermList target) {
    ByteBuffer in = ByteBuffer.wrap(data);
    target.add(
        sortable(in.getDouble(offset + 2 * Double.BYTES) - NEAR),
        sortable(in.getDouble(offset) + NEAR));
  }

  /** A polygon or a circle. One whose ends NaN hides may be anywhere. */
  static void shape(SqlType type, byte[] data, int offset, int length, TermList target) {
    if (!outline(type, ByteBuffer.wrap(data, offset, length).slice(), 0, target)) {
      target.add(Long.MIN_VALUE, Long.MAX_VALUE);
    }
  }

  static void place(byte[] data, int offset, TermList target) {
    ByteBuffer in = ByteBuffer.wrap(data);
    target.add(sortable(in.getDouble(offset)), sortable(in.getDouble(offset + Double.BYTES)));
  }

  /** The points in the box around a shape; null when it has none. */
  static @Nullable TermQuery places(SqlType type, byte[] value) {
    var spans = new TermList(TermKind.RANGE);
    ByteBuffer shape = ByteBuffer.wrap(value);
    return outline(type, shape, 0, spans) && outline(type, shape, Double.BYTES, spans)
        ? new TermQuery.Entry(
            spans.firsts()[0], spans.lasts()[0], spans.firsts()[1], spans.lasts()[1])
        : null;
  }

  /**
   * Adds where a shape begins and ends; false for lines and paths, and where NaN hides it.
   *
   * @param axis where in a point its coordinate is
   */
  private static boolean outline(SqlType type, ByteBuffer in, int axis, TermList target) {
    double least = Double.POSITIVE_INFINITY;
    double greatest = Double.NEGATIVE_INFINITY;
    boolean isPolygon = type == GeometricTypes.POLYGON;
    if (type == GeometricTypes.CIRCLE) {
      double radius = in.getDouble(2 * Double.BYTES);
      least = in.getDouble(axis) - radius;
      greatest = in.getDouble(axis) + radius;
    } else if (isPolygon || type == GeometricTypes.POINT || type == GeometricTypes.BOX) {
      for (int at = isPolygon ? Integer.BYTES : 0; at < in.limit(); at += 2 * Double.BYTES) {
        least = Math.min(least, in.getDouble(at + axis));
        greatest = Math.max(greatest, in.getDouble(at + axis));
      }
    }
    boolean isKnown = least <= greatest;
    if (isKnown) {
      target.add(sortable(least - NEAR), sortable(greatest + NEAR));
    }
    return isKnown;
  }

  /** What an operator asks with a value at its right. */
  static @Nullable TermQuery query(String operator, SqlType type, byte[] value) {
    var span = new TermList(TermKind.RANGE);
    boolean isNumeric = isRanged(type) && type.boundType() == BuiltinTypes.NUMERIC;
    if (type.variety() == SqlType.Variety.RANGE) {
      range(value, 0, value.length, isNumeric, span);
    } else if (type.variety() == SqlType.Variety.MULTIRANGE) {
      if (operator.equals("&&")) {
        return overlappingAny(each(value, 0, value.length, isNumeric));
      }
      ranges(value, 0, value.length, isNumeric, span);
    } else if (type == BuiltinTypes.INET || type == BuiltinTypes.CIDR) {
      network(value, 0, value.length, span);
    } else if (!outline(type, ByteBuffer.wrap(value), 0, span)) {
      return null;
    }
    long first = span.firsts()[0];
    long last = span.lasts()[0];
    if (first > last) {
      // Empty ranges are within all, and equal to each other.
      return null;
    }
    return between(isRanged(type) ? operator : ofPlaces(operator), first, last);
  }

  /** What an operator asks that has a value of the bounds' type at its right. */
  static TermQuery ofBound(SqlType type, Object value) {
    Vector row = Vector.of(type.kind(), value);
    long bound =
        value instanceof Numeric numeric
            ? number(numeric)
            : whole(type, row, 0, new ByteSink(Long.BYTES));
    return between("@>", bound, bound);
  }

  /**
   * The number of a bound whose type {@link #isWhole}.
   *
   * @param sent is overwritten
   */
  public static long whole(SqlType type, Vector values, int row, ByteSink sent) {
    sent.truncate(0);
    type.codec().formatBinary(values, row, sent);
    return sent.length() == Integer.BYTES
        ? Ascii.readInt(sent.array(), 0)
        : Ascii.readLong(sent.array(), 0);
  }

  private static boolean isRanged(SqlType type) {
    return type.variety() == SqlType.Variety.RANGE || type.variety() == SqlType.Variety.MULTIRANGE;
  }

  /** The operator of ranges that says as much: what is near counts as touching. */
  private static String ofPlaces(String operator) {
    return switch (operator) {
      case "<<=", "<<" -> "<@";
      case ">>=", ">>" -> "@>";
      default -> "&&";
    };
  }

  private static TermQuery between(String operator, long first, long last) {
    long min = Long.MIN_VALUE;
    long max = Long.MAX_VALUE;
    return switch (operator) {
      case "@>" -> new TermQuery.Entry(min, first, last, max);
      case "<@" -> new TermQuery.Entry(first, max, min, last);
      case "=" -> new TermQuery.Entry(first, first, last, last);
      case "<<" -> new TermQuery.Entry(min, max, min, first);
      case ">>" -> new TermQuery.Entry(last, max, min, max);
      case "&<" -> new TermQuery.Entry(min, max, min, last);
      case "&>" -> new TermQuery.Entry(first, max, min, max);
      default -> new TermQuery.Entry(min, last, first, max);
    };
  }
}
