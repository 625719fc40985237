package org.orrery.sql.function.geometry;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.orrery.data.type.Shape;

/** A polygon with its inside: the points around which its border winds. */
record Polygon(List<Point> points) implements Figure {
  @Override
  public Shape shape() {
    return new Shape(Shape.Kind.POLYGON, border().shape().numbers(), true);
  }

  Polyline border() {
    return new Polyline(points, true);
  }

  Box bounds() {
    return Box.around(points);
  }

  /** The circle around the mean of its points, with their mean distance from there. */
  Circle circle() {
    Point sum = points.stream().reduce(new Point(0, 0), Point::add);
    var center = new Point(Plane.over(sum.x(), points.size()), Plane.over(sum.y(), points.size()));
    return new Circle(
        center,
        Plane.over(points.stream().map(center::distance).reduce(0.0, Plane::plus), points.size()));
  }

  /** Whether both have the same points, from any start and in either direction. */
  boolean matches(Polygon other) {
    int count = points.size();
    return count == other.points.size()
        && IntStream.range(0, count)
            .anyMatch(start -> matches(other, start, 1) || matches(other, start, -1));
  }

  private boolean matches(Polygon other, int start, int step) {
    int count = points.size();
    return IntStream.range(0, count)
        .allMatch(
            i -> points.get(i).matches(other.points.get(Math.floorMod(start + step * i, count))));
  }

  /** Whether a point is inside or on the border. */
  boolean contains(Point point) {
    if (Double.isNaN(point.y())) {
      // PostgreSQL takes such a point for one on the border.
      return true;
    }
    int windings = 0;
    Point to = points.getLast().subtract(point);
    for (Point corner : points) {
      Point from = to;
      to = corner.subtract(point);
      if ((Plane.isLess(0, from.y()) && Plane.isLess(0, to.y()))
          || (Plane.isLess(from.y(), 0) && Plane.isLess(to.y(), 0))) {
        continue;
      }
      if (Box.of(from, to).contains(new Box(new Point(0, 0), new Point(0, 0)))
          && Plane.isZero(turn(from, to))) {
        return true;
      }
      if (from.y() > 0 != to.y() > 0
          && turn(from, to) > 0 == to.y() > 0
          && Double.isFinite(from.x())) {
        windings += to.y() > 0 ? 1 : -1;
      }
    }
    return windings != 0;
  }

  /** Positive when the way between two points passes the origin counterclockwise. */
  private static double turn(Point from, Point to) {
    return (from.x() - to.x()) * from.y() - (from.y() - to.y()) * from.x();
  }

  boolean contains(Polygon other) {
    return bounds().contains(other.bounds())
        && other.border().segments().stream().allMatch(this::contains);
  }

  /** Between two places where a segment meets the border, it is all inside or all outside. */
  private boolean contains(LineSegment segment) {
    var stops = new ArrayList<>(List.of(segment.start(), segment.end()));
    for (LineSegment side : border().segments()) {
      Point crossing = segment.crossing(side);
      if (crossing != null) {
        stops.add(crossing);
      }
      if (segment.contains(side.start())) {
        stops.add(side.start());
      }
    }
    stops.sort(Comparator.comparingDouble(segment.start()::distance));
    return contains(segment.start())
        && IntStream.range(1, stops.size())
            .allMatch(i -> contains(stops.get(i - 1).halfwayTo(stops.get(i))));
  }

  boolean overlaps(Polygon other) {
    return bounds().overlaps(other.bounds())
        && (border().crosses(other.border())
            || other.contains(points.getFirst())
            || contains(other.points.getFirst()));
  }

  double distance(Point point) {
    return contains(point) ? 0 : border().distance(point);
  }

  double distance(Polygon other) {
    return overlaps(other) ? 0 : requireNonNull(border().distance(other.border()));
  }
}
