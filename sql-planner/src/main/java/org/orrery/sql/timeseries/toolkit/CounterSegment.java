package org.orrery.sql.timeseries.toolkit;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.time.Dates;

/**
 * A counter or a gauge over some time.
 *
 * @param isGauge whether values may fall; a counter's are reset to 0 when they do
 * @param second the point after the first; the first when there is one only
 * @param penultimate the point before the last; the last when there is one only
 * @param resetSum the values that the counter had before its resets, together
 * @param changes how often neighbouring values differ
 * @param bounds the time that it stands for
 * @param fit the line through the points, as if the counter had never been reset
 */
record CounterSegment(
    boolean isGauge,
    Point first,
    Point second,
    Point penultimate,
    Point last,
    double resetSum,
    long resets,
    long changes,
    Bounds bounds,
    Fit fit) {

  private static final int NUMBERS = 19;

  /** Prometheus goes beyond the first and last point by this part of the points' distance. */
  private static final double DISTANCE_MAX = 1.1;

  /**
   * A time, µs since 1970, the end not included.
   *
   * @param lower {@code Dates.NEGATIVE_INFINITY} for no begin
   * @param upper {@code Dates.INFINITY} for no end
   */
  record Bounds(long lower, long upper) {

    /** When nothing was said: less than any time. */
    static final Bounds NONE = new Bounds(Dates.INFINITY, Dates.NEGATIVE_INFINITY);

    Bounds with(Bounds other) {
      return new Bounds(Math.min(lower, other.lower), Math.max(upper, other.upper));
    }

    private boolean isFinite() {
      return lower < upper && lower != Dates.NEGATIVE_INFINITY && upper != Dates.INFINITY;
    }
  }

  /** A value at a time, µs since 1970. */
  record Point(long time, double value) {

    /** The interpolated point between this point and a later one; a counter is 0 after a reset. */
    Point towards(Point later, long at, boolean isGauge) {
      double from = later.value < value && !isGauge ? 0 : value;
      double part = (double) (at - time) / (later.time - time);
      return new Point(at, from + (later.value - from) * part);
    }

    private static double seconds(long time) {
      return (double) (time - Dates.POSTGRES_EPOCH_MICROS) / Dates.MICROS_PER_SECOND;
    }
  }

  /**
   * Sums for a line through points: x is seconds since 2000, y the value; squares and products are
   * of distances from the means.
   */
  record Fit(long count, double x, double xx, double y, double yy, double xy) {

    /** Both, the second one's values moved up. */
    Fit with(Fit other, double up) {
      var sums = new Sums(this);
      sums.add(other.count, other.x, other.xx, other.y + other.count * up, other.yy, other.xy);
      return sums.fit();
    }

    @Nullable Double slope() {
      return xx == 0 ? null : (Double) (xy / xx);
    }

    @Nullable Double intercept() {
      Double slope = slope();
      return slope == null ? null : (Double) ((y - slope * x) / count);
    }

    @Nullable Double correlation() {
      return xx == 0 || yy == 0 ? null : (Double) (xy / Math.sqrt(xx * yy));
    }

    /** When the line is at 0, µs since 1970. */
    @Nullable Long zero() {
      Double slope = slope();
      Double intercept = intercept();
      return slope == null || intercept == null || slope == 0
          ? null
          : (Long)
              (Dates.POSTGRES_EPOCH_MICROS
                  + Math.round(-intercept / slope * Dates.MICROS_PER_SECOND));
    }
  }

  /** A {@link Fit} that grows. */
  private static final class Sums {
    private long count;
    private double x;
    private double xx;
    private double y;
    private double yy;
    private double xy;

    Sums(Fit first) {
      count = first.count();
      x = first.x();
      xx = first.xx();
      y = first.y();
      yy = first.yy();
      xy = first.xy();
    }

    void add(long more, double moreX, double moreXx, double moreY, double moreYy, double moreXy) {
      double a = (double) count;
      double b = (double) more;
      double distanceX = moreX / b - x / a;
      double distanceY = moreY / b - y / a;
      double weight = a * b / (a + b);
      count += more;
      x += moreX;
      xx = xx + moreXx + distanceX * distanceX * weight;
      y += moreY;
      yy = yy + moreYy + distanceY * distanceY * weight;
      xy = xy + moreXy + distanceX * distanceY * weight;
    }

    Fit fit() {
      return new Fit(count, x, xx, y, yy, xy);
    }
  }

  /** The segment of sorted points, at least one. Among points at one time the first counts. */
  static CounterSegment of(Points points, boolean isGauge) {
    IntFunction<Point> at = index -> new Point(points.time(index), points.value(index));
    var sums = new Sums(of(at.apply(0), isGauge).fit());
    int second = 0;
    int penultimate = 0;
    int last = 0;
    double resetSum = 0;
    long resets = 0;
    long changes = 0;
    for (int i = 1; i < points.count(); i++) {
      if (points.time(i) == points.time(last)) {
        continue;
      }
      if (!isGauge && points.value(i) < points.value(last)) {
        resetSum += points.value(last);
        resets++;
      }
      changes += points.value(i) == points.value(last) ? 0 : 1;
      sums.add(1, Point.seconds(points.time(i)), 0, points.value(i) + resetSum, 0, 0);
      second = second == 0 ? i : second;
      penultimate = last;
      last = i;
    }
    return new CounterSegment(
        isGauge,
        at.apply(0),
        at.apply(second),
        at.apply(penultimate),
        at.apply(last),
        resetSum,
        resets,
        changes,
        Bounds.NONE,
        sums.fit());
  }

  static CounterSegment of(Point point, boolean isGauge) {
    return new CounterSegment(
        isGauge,
        point,
        point,
        point,
        point,
        0,
        0,
        0,
        Bounds.NONE,
        new Fit(1, Point.seconds(point.time()), 0, point.value(), 0, 0));
  }

  /** This one and a later one. */
  CounterSegment then(CounterSegment next) {
    boolean isReset = !isGauge && next.first.value() < last.value();
    double before = resetSum + (isReset ? last.value() : 0);
    return new CounterSegment(
        isGauge,
        first,
        fit.count() == 1 ? next.first : second,
        next.fit.count() == 1 ? last : next.penultimate,
        next.last,
        before + next.resetSum,
        resets + next.resets + (isReset ? 1 : 0),
        changes + next.changes + (next.first.value() == last.value() ? 0 : 1),
        bounds.with(next.bounds),
        fit.with(next.fit, before));
  }

  /** This segment within a span of time; {@code 22023} when a point lies outside. */
  CounterSegment within(Bounds time) {
    if (time.lower > first.time() || time.upper <= last.time()) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "counter bounds invalid");
    }
    return new CounterSegment(
        isGauge, first, second, penultimate, last, resetSum, resets, changes, time, fit);
  }

  /**
   * The change over all of the time that it stands for, as Prometheus guesses it: the points go on
   * as they are, up to the bounds where these are near, else by half their distance; no counter was
   * below 0. Null for a single point.
   */
  @Nullable Double extrapolatedDelta() {
    if (!bounds.isFinite()) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "cannot extrapolate a summary without bounds")
          .withHint("Give bounds to the aggregate, or to with_bounds().");
    }
    if (fit.count() < 2 || seconds() == 0) {
      return null;
    }
    double sampled = seconds();
    double distance = sampled / (fit.count() - 1);
    double before = (double) (first.time() - bounds.lower) / Dates.MICROS_PER_SECOND;
    double after = (double) (bounds.upper - last.time()) / Dates.MICROS_PER_SECOND;
    if (!isGauge && delta() > 0 && first.value() >= 0) {
      before = Math.min(before, sampled * first.value() / delta());
    }
    double whole = sampled + reach(before, distance) + reach(after, distance);
    return delta() * whole / sampled;
  }

  private static double reach(double toBound, double distance) {
    return toBound < distance * DISTANCE_MAX ? toBound : distance / 2;
  }

  @Nullable Double extrapolatedRate() {
    Double delta = extrapolatedDelta();
    return delta == null
        ? null
        : (Double) (delta * Dates.MICROS_PER_SECOND / (bounds.upper - bounds.lower));
  }

  double delta() {
    return last.value() + resetSum - first.value();
  }

  double seconds() {
    return seconds(first, last);
  }

  private static double seconds(Point from, Point to) {
    return (double) (to.time() - from.time()) / Dates.MICROS_PER_SECOND;
  }

  private double delta(Point from, Point to) {
    boolean isReset = !isGauge && to.value() < from.value();
    return isReset ? to.value() : to.value() - from.value();
  }

  double leftDelta() {
    return delta(first, second);
  }

  double rightDelta() {
    return delta(penultimate, last);
  }

  @Nullable Double leftRate() {
    return rate(first, second);
  }

  @Nullable Double rightRate() {
    return rate(penultimate, last);
  }

  private @Nullable Double rate(Point from, Point to) {
    return to.time() == from.time() ? null : (Double) (delta(from, to) / seconds(from, to));
  }

  private static Point point(ByteBuffer bytes) {
    return new Point(bytes.getLong(), bytes.getDouble());
  }

  static CounterSegment decode(ByteBuffer bytes, boolean isGauge) {
    return new CounterSegment(
        isGauge,
        point(bytes),
        point(bytes),
        point(bytes),
        point(bytes),
        bytes.getDouble(),
        bytes.getLong(),
        bytes.getLong(),
        new Bounds(bytes.getLong(), bytes.getLong()),
        new Fit(
            bytes.getLong(),
            bytes.getDouble(),
            bytes.getDouble(),
            bytes.getDouble(),
            bytes.getDouble(),
            bytes.getDouble()));
  }

  byte[] encode() {
    ByteBuffer bytes = ByteBuffer.allocate(NUMBERS * Long.BYTES);
    for (Point point : List.of(first, second, penultimate, last)) {
      bytes.putLong(point.time()).putDouble(point.value());
    }
    return bytes
        .putDouble(resetSum)
        .putLong(resets)
        .putLong(changes)
        .putLong(bounds.lower())
        .putLong(bounds.upper())
        .putLong(fit.count())
        .putDouble(fit.x())
        .putDouble(fit.xx())
        .putDouble(fit.y())
        .putDouble(fit.yy())
        .putDouble(fit.xy())
        .array();
  }
}
