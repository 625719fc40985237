package org.orrery.sql.exec.plan;

import java.util.List;
import java.util.Set;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.form.Ascii;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.GeometricTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;

/**
 * Two shapes of a join's condition whose outlines meet when the condition holds.
 *
 * @param reach how far apart the shapes may be, a {@code float8}
 */
record Outlines(Expr first, Expr second, Expr reach) {

  /** Built-in conditions that hold only for shapes that touch. */
  private static final Set<String> TOUCHING =
      Set.of(
          "point_eq",
          "box_overlap",
          "box_same",
          "box_contain",
          "box_contained",
          "box_contain_pt",
          "on_pb",
          "circle_overlap",
          "circle_same",
          "circle_contain",
          "circle_contained",
          "circle_contain_pt",
          "pt_contained_circle",
          "poly_overlap",
          "poly_same",
          "poly_contain",
          "poly_contained",
          "poly_contain_pt",
          "pt_contained_poly");

  private static final Expr ZERO = new Expr.Constant(0.0, BuiltinTypes.FLOAT8);

  /** Outlines are wider than the operators' tolerance, and than their errors of rounding. */
  private static final double MARGIN = 1e-5;

  private static final double RELATIVE_MARGIN = 1e-9;

  /** The shapes of a condition, in both orders; none for other conditions. */
  static List<Outlines> of(Expr condition) {
    if (!(condition instanceof Expr.Call call) || !Oids.isBuiltIn(call.function().oid())) {
      return List.of();
    }
    List<Expr> both = call.arguments();
    return switch (call.function().name()) {
      case "float8lt", "float8le" -> within(both.getFirst(), both.getLast());
      case "float8gt", "float8ge" -> within(both.getLast(), both.getFirst());
      case String name -> TOUCHING.contains(name) ? of(both, ZERO) : List.of();
    };
  }

  private static List<Outlines> within(Expr distance, Expr reach) {
    return distance instanceof Expr.Call call
            && Oids.isBuiltIn(call.function().oid())
            && call.function().name().equals("point_distance")
        ? of(call.arguments(), reach)
        : List.of();
  }

  private static List<Outlines> of(List<Expr> both, Expr reach) {
    return List.of(
        new Outlines(both.getFirst(), both.getLast(), reach),
        new Outlines(both.getLast(), both.getFirst(), reach));
  }

  /**
   * The limits along an axis, where the first shape is the left row's.
   *
   * @param axis 0 for x, 1 for y
   * @param isReachLeft whether the left row gives the reach, or else the right row
   */
  Band along(int axis, boolean isReachLeft) {
    Expr ofLeft = isReachLeft ? reach : ZERO;
    Expr ofRight = isReachLeft ? ZERO : reach;
    return new Band(
        new Band.Limit(rank(first, ofLeft, axis, 1), rank(second, ofRight, axis, -1)),
        new Band.Limit(rank(first, ofLeft, axis, -1), rank(second, ofRight, axis, 1)));
  }

  /** The rank of where a shape ends, for the direction 1, or where it begins, for -1. */
  private static Expr rank(Expr shape, Expr reach, int axis, int direction) {
    SqlType type = shape.type().base();
    return Ranks.call(
        (_, arguments, selection, count, result) -> {
          for (int i = 0; i < count; i++) {
            int row = selection == null ? i : selection[i];
            double further = Math.abs(((DoubleVector) arguments[1]).getDouble(row));
            double end = end(type, (BytesVector) arguments[0], row, axis, direction, further);
            ((LongVector) result).values()[row] = DoubleVector.sortable(direction * end);
          }
        },
        shape,
        reach);
  }

  /** How far a shape goes in a direction. One with NaN or an infinity may be anywhere. */
  private static double end(
      SqlType type, BytesVector shapes, int row, int axis, int direction, double further) {
    byte[] data = shapes.data();
    int at = shapes.offsets()[row] + (type == GeometricTypes.POLYGON ? Integer.BYTES : 0);
    int limit = shapes.offsets()[row] + shapes.lengths()[row];
    double radius = further;
    if (type == GeometricTypes.CIRCLE) {
      limit -= Double.BYTES;
      radius += Math.abs(number(data, limit));
    }
    double end = Double.NEGATIVE_INFINITY;
    double size = radius;
    for (; at < limit; at += 2 * Double.BYTES) {
      double x = number(data, at);
      double y = number(data, at + Double.BYTES);
      end = Math.max(end, direction * (axis == 0 ? x : y));
      size += Math.abs(x) + Math.abs(y);
    }
    return Double.isFinite(size)
        ? end + radius + MARGIN + RELATIVE_MARGIN * size
        : Double.POSITIVE_INFINITY;
  }

  private static double number(byte[] data, int at) {
    return Double.longBitsToDouble(Ascii.readLong(data, at));
  }
}
