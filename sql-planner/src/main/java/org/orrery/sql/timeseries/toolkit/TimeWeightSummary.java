package org.orrery.sql.timeseries.toolkit;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.TimeWeight;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/**
 * {@code time_weight} and its {@code rollup}. Keeps points until all are there, and summaries of
 * times that do not overlap. Among points at one time the first counts.
 */
final class TimeWeightSummary implements Summary<TimeWeightSummary> {
  private static final int PART_BYTES = 80;

  private final TimeWeight.Method method;
  private final Points points = new Points();

  /** The summaries of a rollup; null for a summary of points. */
  private @Nullable List<TimeWeight> parts;

  private TimeWeightSummary(TimeWeight.Method method) {
    this.method = method;
  }

  static void declare(FunctionList list) {
    var functions =
        SummaryFunctions.ofSeries(list, BuiltinTypes.TIMEWEIGHTSUMMARY, TimeWeightSummary::decode);
    functions.aggregateWithOptional(
        "time_weight",
        List.of(BuiltinTypes.TEXT, BuiltinTypes.TIMESTAMPTZ, BuiltinTypes.FLOAT8),
        0,
        (a, row) -> {
          if (a[0].isNull(row)) {
            throw Errors.invalidParameter("time weight method cannot be NULL");
          }
          return new TimeWeightSummary(TimeWeight.Method.of(Kernels.textAt(a, 0, row)));
        },
        (all, a, row) -> all.points.add(Kernels.longAt(a, 1, row), Kernels.doubleAt(a, 2, row)));
    functions.rollup();
  }

  private TimeWeight ofPoints() {
    points.sorted();
    double area = 0;
    int last = 0;
    for (int i = 1; i < points.count(); i++) {
      if (points.time(i) > points.time(last)) {
        area += method.area(points.time(last), points.value(last), points.time(i), points.value(i));
        last = i;
      }
    }
    return new TimeWeight(
        method, points.time(0), points.value(0), points.time(last), points.value(last), area);
  }

  private TimeWeight joined(List<TimeWeight> parts) {
    parts.sort(Comparator.comparingLong(TimeWeight::firstTime));
    TimeWeight joined = parts.getFirst();
    for (TimeWeight next : parts.subList(1, parts.size())) {
      if (next.method() != method || joined.method() != method) {
        throw Errors.invalidParameter("cannot combine time weight summaries of different methods");
      }
      if (next.firstTime() <= joined.lastTime()) {
        throw Errors.invalidParameter(
            "cannot combine time weight summaries with overlapping times");
      }
      joined = joined.then(next);
    }
    return joined;
  }

  @Override
  public void merge(TimeWeightSummary other) {
    points.addAll(other.points);
    if (parts != null && other.parts != null) {
      parts.addAll(other.parts);
    }
  }

  private static TimeWeightSummary decode(ByteBuffer bytes) {
    var value = new byte[bytes.remaining()];
    bytes.get(value);
    TimeWeight part = TimeWeight.decode(value, 0, value.length);
    var summary = new TimeWeightSummary(part.method());
    summary.parts = new ArrayList<>(List.of(part));
    return summary;
  }

  @Override
  public byte[] encode() {
    return (parts == null ? ofPoints() : joined(parts)).encode();
  }

  @Override
  public long retainedBytes() {
    return points.retainedBytes() + (parts == null ? 0 : (long) parts.size() * PART_BYTES);
  }
}
