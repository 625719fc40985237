package org.orrery.sql.function.geometry;

import static org.orrery.sql.function.geometry.Plane.isAtMost;
import static org.orrery.sql.function.geometry.Plane.max;
import static org.orrery.sql.function.geometry.Plane.min;
import static org.orrery.sql.function.geometry.Plane.minus;
import static org.orrery.sql.function.geometry.Plane.precedes;
import static org.orrery.sql.function.geometry.Plane.times;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.Shape;

/** A rectangle along the axes, by its upper right and its lower left corner. */
record Box(Point high, Point low) implements Figure {
  /** The box of any two opposite corners. */
  static Box of(Point a, Point b) {
    boolean isRight = precedes(b.x(), a.x());
    boolean isAbove = precedes(b.y(), a.y());
    return new Box(
        new Point((isRight ? a : b).x(), (isAbove ? a : b).y()),
        new Point((isRight ? b : a).x(), (isAbove ? b : a).y()));
  }

  /** The smallest box around some points. */
  static Box around(List<Point> points) {
    double right = points.getFirst().x();
    double left = right;
    double top = points.getFirst().y();
    double bottom = top;
    for (Point point : points) {
      right = max(right, point.x());
      left = min(left, point.x());
      top = max(top, point.y());
      bottom = min(bottom, point.y());
    }
    return new Box(new Point(right, top), new Point(left, bottom));
  }

  @Override
  public Shape shape() {
    return new Shape(Shape.Kind.BOX, List.of(high.x(), high.y(), low.x(), low.y()), true);
  }

  double width() {
    return minus(high.x(), low.x());
  }

  double height() {
    return minus(high.y(), low.y());
  }

  double area() {
    return times(width(), height());
  }

  Point center() {
    return high.halfwayTo(low);
  }

  Box moved(UnaryOperator<Point> move) {
    return of(move.apply(high), move.apply(low));
  }

  /** Its corners, clockwise from the lower left one. */
  Polygon polygon() {
    return new Polygon(
        List.of(low, new Point(low.x(), high.y()), high, new Point(high.x(), low.y())));
  }

  private List<LineSegment> sides() {
    var upperLeft = new Point(low.x(), high.y());
    var lowerRight = new Point(high.x(), low.y());
    return List.of(
        new LineSegment(low, upperLeft),
        new LineSegment(high, upperLeft),
        new LineSegment(low, lowerRight),
        new LineSegment(high, lowerRight));
  }

  Box union(Box other) {
    return new Box(
        new Point(max(high.x(), other.high.x()), max(high.y(), other.high.y())),
        new Point(min(low.x(), other.low.x()), min(low.y(), other.low.y())));
  }

  @Nullable Box intersection(Box other) {
    return overlaps(other)
        ? new Box(
            new Point(min(high.x(), other.high.x()), min(high.y(), other.high.y())),
            new Point(max(low.x(), other.low.x()), max(low.y(), other.low.y())))
        : null;
  }

  boolean overlaps(Box other) {
    return isAtMost(low.x(), other.high.x())
        && isAtMost(other.low.x(), high.x())
        && isAtMost(low.y(), other.high.y())
        && isAtMost(other.low.y(), high.y());
  }

  boolean contains(Box other) {
    return isAtMost(other.high.x(), high.x())
        && isAtMost(low.x(), other.low.x())
        && isAtMost(other.high.y(), high.y())
        && isAtMost(low.y(), other.low.y());
  }

  boolean contains(Point point) {
    return high.x() >= point.x()
        && low.x() <= point.x()
        && high.y() >= point.y()
        && low.y() <= point.y();
  }

  boolean meets(Line line) {
    return sides().stream().anyMatch(side -> side.crossing(line) != null);
  }

  boolean meets(LineSegment segment) {
    return overlaps(of(segment.start(), segment.end()))
        && (contains(segment.start())
            || contains(segment.end())
            || sides().stream().anyMatch(side -> side.crossing(segment) != null));
  }

  Nearest nearest(Point point) {
    return contains(point)
        ? new Nearest(point, 0)
        : sides().stream().map(side -> side.nearest(point)).reduce(Nearest::or).orElseThrow();
  }

  /** For a segment that meets the box, its point that is nearest to the centre. */
  Nearest nearest(LineSegment segment) {
    return meets(segment)
        ? new Nearest(segment.nearest(center()).point(), 0)
        : sides().stream().map(side -> side.nearest(segment)).reduce(Nearest::or).orElseThrow();
  }
}
