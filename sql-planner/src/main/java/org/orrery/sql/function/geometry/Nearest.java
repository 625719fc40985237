package org.orrery.sql.function.geometry;

import org.jspecify.annotations.Nullable;

/** The point of one shape that is nearest to another shape, and how far away that shape is. */
record Nearest(Point point, double distance) {
  /** The nearer of the two; this one when they are equally far. */
  Nearest or(Nearest other) {
    return Plane.precedes(other.distance, distance) ? other : this;
  }

  /** The point; null when the distance is NaN. */
  @Nullable Point known() {
    return Double.isNaN(distance) ? null : point;
  }
}
