package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.INTERVAL;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;
import static org.orrery.data.type.BuiltinTypes.TSTZRANGE;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.Interval;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.time.Dates;
import org.orrery.data.type.RangeValue;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.time.TimeArithmetic;
import org.orrery.sql.timeseries.toolkit.CounterSegment.Bounds;
import org.orrery.sql.timeseries.toolkit.CounterSegment.Point;

/**
 * {@code counter_agg}: a number that only grows but for resets to 0, each of which a smaller value
 * shows; and {@code gauge_agg}, a number that goes up and down. Keeps points until all are there,
 * and summaries of times that do not overlap.
 */
final class CounterSummary implements Summary<CounterSummary> {

  private static final int SEGMENT_BYTES = 200;

  private final boolean isGauge;
  private Bounds bounds = Bounds.NONE;
  private final Points points = new Points();
  private final List<CounterSegment> segments = new ArrayList<>();

  private CounterSummary(boolean isGauge) {
    this.isGauge = isGauge;
  }

  /** The counter that has a series' values. */
  static CounterSummary of(Points points) {
    var counter = new CounterSummary(false);
    counter.points.addAll(points);
    return counter;
  }

  static void declare(FunctionList list) {
    declare(list, SummaryTypes.COUNTER, false);
    declareGauge(list);
  }

  static void declareGauge(FunctionList list) {
    declare(list, SummaryTypes.GAUGE, true);
  }

  private static void declare(FunctionList list, SqlType type, boolean isGauge) {
    var functions = SummaryFunctions.ofSeries(list, type, bytes -> decode(bytes, isGauge));
    String kind = isGauge ? "gauge" : "counter";
    functions.aggregate(
        kind + "_agg",
        List.of(TIMESTAMPTZ, FLOAT8),
        (_, _) -> new CounterSummary(isGauge),
        CounterSummary::add);
    functions.aggregateWithOptional(
        kind + "_agg",
        List.of(TIMESTAMPTZ, FLOAT8, TSTZRANGE),
        2,
        (a, row) -> {
          var counter = new CounterSummary(isGauge);
          counter.bounds = a[2].isNull(row) ? Bounds.NONE : bounds(a[2], row);
          return counter;
        },
        CounterSummary::add);
    functions.rollup();
    functions.reader("delta", FLOAT8, counter -> counter.whole().delta());
    functions.reader("time_delta", FLOAT8, counter -> counter.whole().seconds());
    functions.reader("rate", FLOAT8, counter -> rate(counter.whole()));
    functions.reader("idelta_left", FLOAT8, counter -> counter.whole().leftDelta());
    functions.reader("idelta_right", FLOAT8, counter -> counter.whole().rightDelta());
    functions.reader("irate_left", FLOAT8, counter -> counter.whole().leftRate());
    functions.reader("irate_right", FLOAT8, counter -> counter.whole().rightRate());
    functions.reader(kind + "_zero_time", TIMESTAMPTZ, counter -> counter.whole().fit().zero());
    if (!isGauge) {
      functions.reader("num_resets", INT8, counter -> counter.whole().resets());
      functions.reader("first_val", FLOAT8, counter -> counter.whole().first().value());
      functions.reader("last_val", FLOAT8, counter -> counter.whole().last().value());
      functions.reader("first_time", TIMESTAMPTZ, counter -> counter.whole().first().time());
      functions.reader("last_time", TIMESTAMPTZ, counter -> counter.whole().last().time());
    }
    functions.reader("num_changes", INT8, counter -> counter.whole().changes());
    functions.reader("num_elements", INT8, counter -> counter.whole().fit().count());
    functions.reader("slope", FLOAT8, counter -> counter.whole().fit().slope());
    functions.reader("intercept", FLOAT8, counter -> counter.whole().fit().intercept());
    functions.reader("corr", FLOAT8, counter -> counter.whole().fit().correlation());
    interpolated(list, functions, "interpolated_delta", false);
    interpolated(list, functions, "interpolated_rate", true);
    extrapolated(functions, "extrapolated_delta", isGauge, CounterSegment::extrapolatedDelta);
    extrapolated(functions, "extrapolated_rate", isGauge, CounterSegment::extrapolatedRate);
    functions.reader(
        "with_bounds",
        type,
        List.of(required("bounds", TSTZRANGE)),
        (counter, _, a) -> {
          var holder = new BytesVector(1);
          holder.set(0, a[1]);
          return counter.whole().within(bounds(holder, 0)).encode();
        });
  }

  private static void extrapolated(
      SummaryFunctions<CounterSummary> functions,
      String name,
      boolean isGauge,
      Function<CounterSegment, @Nullable Double> read) {
    functions.reader(
        name,
        FLOAT8,
        List.of(isGauge ? optional("method", TEXT, "'prometheus'") : required("method", TEXT)),
        (counter, _, a) -> {
          String method = Kernels.text(a[1]);
          if (!method.equalsIgnoreCase("prometheus")) {
            throw OrreryException.of(
                SqlState.INVALID_PARAMETER_VALUE, "unknown extrapolation method: %s", method);
          }
          return read.apply(counter.whole());
        });
  }

  private static Bounds bounds(Vector ranges, int row) {
    RangeValue range = RangeValue.read(TIMESTAMPTZ, ranges, row);
    return new Bounds(
        range.lower().value() instanceof Long lower ? lower : Dates.NEGATIVE_INFINITY,
        range.upper().value() instanceof Long upper ? upper : Dates.INFINITY);
  }

  private void add(Vector[] a, int row) {
    points.add(((LongVector) a[0]).getLong(row), ((DoubleVector) a[1]).getDouble(row));
  }

  private static void interpolated(
      FunctionList list, SummaryFunctions<CounterSummary> functions, String name, boolean isRate) {
    SqlType type = functions.type();
    String none = "NULL::" + type.name();
    list.scalar(
        name,
        List.of(
            required("summary", type),
            required("start", TIMESTAMPTZ),
            required("interval", INTERVAL),
            optional("prev", type, none),
            optional("next", type, none)),
        FLOAT8,
        Volatility.STABLE,
        (context, a, _) -> {
          CounterSegment filled = filled(context, functions, a);
          return filled == null ? null : isRate ? rate(filled) : (Object) filled.delta();
        });
  }

  private static @Nullable Object rate(CounterSegment whole) {
    return whole.seconds() == 0 ? null : (Object) (whole.delta() / whole.seconds());
  }

  /**
   * The counter over a span of time; its ends are interpolated with the neighbours, where there are
   * any.
   */
  private static @Nullable CounterSegment filled(
      EvaluationContext context, SummaryFunctions<CounterSummary> functions, @Nullable Object[] a) {
    if (a[0] == null || !(a[1] instanceof Long start) || !(a[2] instanceof Interval interval)) {
      return null;
    }
    CounterSegment whole = functions.of(a[0]).whole();
    long end = TimeArithmetic.plus(start, interval, context.format().timeZone());
    Object previous = a[3];
    if (previous != null && whole.first().time() > start) {
      CounterSegment before = functions.of(previous).whole();
      whole = between(before.last(), whole.first(), start, whole.isGauge()).then(whole);
    }
    Object next = a[4];
    if (next != null && whole.last().time() < end) {
      CounterSegment after = functions.of(next).whole();
      whole = whole.then(between(whole.last(), after.first(), end, whole.isGauge()));
    }
    return whole;
  }

  private static CounterSegment between(Point from, Point to, long time, boolean isGauge) {
    return CounterSegment.of(from.towards(to, time, isGauge), isGauge);
  }

  /** All as one; there is at least one point. */
  private CounterSegment whole() {
    var all = new ArrayList<>(segments);
    if (points.count() > 0) {
      all.add(CounterSegment.of(points.sorted(), isGauge));
    }
    all.sort(Comparator.comparingLong(each -> each.first().time()));
    CounterSegment whole = all.getFirst();
    for (CounterSegment next : all.subList(1, all.size())) {
      if (next.first().time() <= whole.last().time()) {
        throw OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE,
            "cannot combine counter summaries with overlapping times");
      }
      whole = whole.then(next);
    }
    return bounds.equals(Bounds.NONE) ? whole : whole.within(bounds.with(whole.bounds()));
  }

  @Override
  public void merge(CounterSummary other) {
    points.addAll(other.points);
    segments.addAll(other.segments);
    bounds = bounds.with(other.bounds);
  }

  private static CounterSummary decode(ByteBuffer bytes, boolean isGauge) {
    var counter = new CounterSummary(isGauge);
    counter.segments.add(CounterSegment.decode(bytes, isGauge));
    return counter;
  }

  @Override
  public byte[] encode() {
    return whole().encode();
  }

  @Override
  public long retainedBytes() {
    return points.retainedBytes() + (long) segments.size() * SEGMENT_BYTES;
  }
}
