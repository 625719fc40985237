package org.orrery.sql.timeseries.toolkit;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.TimeWeight;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.RowAccumulator;

/**
 * {@code time_weight(method, ts, value)}: keeps the points of each group until all are there, since
 * they may come in any order. Among points at one time the first counts.
 */
final class TimeWeightAccumulator implements RowAccumulator {

  private static final int POINTS_MIN = 8;

  /** The points of a group. */
  private static final class Points {
    private final TimeWeight.Method method;
    private long[] times = new long[POINTS_MIN];
    private double[] values = new double[POINTS_MIN];
    private int count;
    private boolean isSorted = true;

    Points(TimeWeight.Method method) {
      this.method = method;
    }

    /** Adds a point; returns the bytes that this took. */
    long add(long time, double value) {
      long grown = 0;
      if (count == times.length) {
        grown = 2L * Long.BYTES * count;
        times = Arrays.copyOf(times, 2 * count);
        values = Arrays.copyOf(values, 2 * count);
      }
      isSorted &= count == 0 || times[count - 1] <= time;
      times[count] = time;
      values[count++] = value;
      return grown;
    }

    TimeWeight summary() {
      int[] order = isSorted ? null : sorted();
      int first = order == null ? 0 : order[0];
      double area = 0;
      long time = times[first];
      double value = values[first];
      for (int i = 1; i < count; i++) {
        int next = order == null ? i : order[i];
        if (times[next] > time) {
          area += method.area(time, value, times[next], values[next]);
          time = times[next];
          value = values[next];
        }
      }
      return new TimeWeight(method, times[first], values[first], time, value, area);
    }

    private int[] sorted() {
      return IntStream.range(0, count)
          .boxed()
          .sorted((a, b) -> Long.compare(times[a], times[b]))
          .mapToInt(Integer::intValue)
          .toArray();
    }
  }

  private @Nullable Points[] groups = new @Nullable Points[0];
  private long bytes;

  @Override
  public void ensureGroups(int count) {
    if (count > groups.length) {
      groups = Arrays.copyOf(groups, Accumulator.grown(groups.length, count));
    }
  }

  @Override
  public void addRow(Vector[] arguments, int row, int group) {
    if (arguments[1].isNull(row) || arguments[2].isNull(row)) {
      return;
    }
    Points points = groups[group];
    if (points == null) {
      if (arguments[0].isNull(row)) {
        throw OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE, "time weight method cannot be NULL");
      }
      points = points(group, TimeWeight.Method.of(((BytesVector) arguments[0]).getString(row)));
    }
    bytes +=
        points.add(
            ((LongVector) arguments[1]).getLong(row), ((DoubleVector) arguments[2]).getDouble(row));
  }

  private Points points(int group, TimeWeight.Method method) {
    var points = new Points(method);
    groups[group] = points;
    bytes += 2L * Long.BYTES * POINTS_MIN + 64;
    return points;
  }

  @Override
  public void merge(Accumulator other, int[] groupOfOther) {
    @Nullable Points[] more = ((TimeWeightAccumulator) other).groups;
    for (int i = 0; i < groupOfOther.length && i < more.length; i++) {
      Points source = more[i];
      if (source == null) {
        continue;
      }
      Points target = groups[groupOfOther[i]];
      if (target == null) {
        target = points(groupOfOther[i], source.method);
      }
      for (int point = 0; point < source.count; point++) {
        bytes += target.add(source.times[point], source.values[point]);
      }
    }
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      Points points = groups[firstGroup + row];
      if (points == null) {
        target.setNull(row);
      } else {
        target.set(row, points.summary().encode());
      }
    }
  }

  @Override
  public long retainedBytes() {
    return bytes + (long) groups.length * Integer.BYTES;
  }
}
