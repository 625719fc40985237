package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.INTERVAL;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;
import static org.orrery.data.type.BuiltinTypes.TIMEWEIGHTSUMMARY;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TimeWeight;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.time.TimeArithmetic;

/** {@code time_weight}, {@code rollup} and what reads their summaries. */
final class TimeWeights {

  private static final String NO_SUMMARY = "NULL::timeweightsummary";
  private static final String SECOND = "'second'";

  private TimeWeights() {}

  static void declare(FunctionList list) {
    TimeWeightSummary.declare(list);
    reader(list, "average", FLOAT8, TimeWeights::average);
    reader(list, "first_val", FLOAT8, TimeWeight::firstValue);
    reader(list, "last_val", FLOAT8, TimeWeight::lastValue);
    reader(list, "first_time", TIMESTAMPTZ, TimeWeight::firstTime);
    reader(list, "last_time", TIMESTAMPTZ, TimeWeight::lastTime);
    list.scalar(
        "integral",
        List.of(required("tws", TIMEWEIGHTSUMMARY), optional("unit", TEXT, SECOND)),
        FLOAT8,
        Volatility.IMMUTABLE,
        (_, a, _) -> a[0] == null || a[1] == null ? null : (Object) (of(a[0]).area() / unit(a[1])));
    interpolated(list);
  }

  private static void reader(
      FunctionList list, String name, SqlType result, Function<TimeWeight, @Nullable Object> of) {
    list.scalar(
        name,
        List.of(required("tws", TIMEWEIGHTSUMMARY)),
        result,
        Volatility.IMMUTABLE,
        (_, a, _) -> a[0] == null ? null : of.apply(of(a[0])));
  }

  private static void interpolated(FunctionList list) {
    FunctionList.Parameter summary = required("tws", TIMEWEIGHTSUMMARY);
    FunctionList.Parameter start = required("start", TIMESTAMPTZ);
    FunctionList.Parameter interval = required("interval", INTERVAL);
    FunctionList.Parameter previous = optional("prev", TIMEWEIGHTSUMMARY, NO_SUMMARY);
    FunctionList.Parameter next = optional("next", TIMEWEIGHTSUMMARY, NO_SUMMARY);
    list.scalar(
        "interpolated_average",
        List.of(summary, start, interval, previous, next),
        FLOAT8,
        Volatility.STABLE,
        (context, a, _) -> {
          TimeWeight filled = filled(context, a);
          return filled == null ? null : average(filled);
        });
    list.scalar(
        "interpolated_integral",
        List.of(summary, start, interval, previous, next, optional("unit", TEXT, SECOND)),
        FLOAT8,
        Volatility.STABLE,
        (context, a, _) -> {
          TimeWeight filled = filled(context, a);
          return filled == null || a[5] == null ? null : (Object) (filled.area() / unit(a[5]));
        });
  }

  /** NULL for a single point, which lasts no time. */
  private static @Nullable Object average(TimeWeight summary) {
    long length = summary.lastTime() - summary.firstTime();
    return length == 0 ? null : (Object) (summary.area() / length);
  }

  /**
   * The series from a time for a while: begun with the value between the summary before and this
   * one, ended with that between this one and the one after. Without a summary before it begins
   * with its first point; without one after it ends with its last, which LOCF carries on to the
   * end.
   */
  private static @Nullable TimeWeight filled(EvaluationContext context, @Nullable Object[] a) {
    if (a[0] == null || !(a[1] instanceof Long start) || !(a[2] instanceof Interval interval)) {
      return null;
    }
    TimeWeight summary = of(a[0]);
    TimeWeight.Method method = summary.method();
    long end = TimeArithmetic.plus(start, interval, context.format().timeZone());
    if (a[3] != null && summary.firstTime() > start) {
      TimeWeight before = of(a[3]);
      double value =
          method.at(
              start,
              before.lastTime(),
              before.lastValue(),
              summary.firstTime(),
              summary.firstValue());
      summary = TimeWeight.of(method, start, value).then(summary);
    }
    if (summary.lastTime() >= end) {
      return summary;
    }
    if (a[4] != null) {
      TimeWeight after = of(a[4]);
      double value =
          method.at(
              end, summary.lastTime(), summary.lastValue(), after.firstTime(), after.firstValue());
      return summary.then(TimeWeight.of(method, end, value));
    }
    return method == TimeWeight.Method.LOCF
        ? summary.then(TimeWeight.of(method, end, summary.lastValue()))
        : summary;
  }

  private static TimeWeight of(Object bytes) {
    byte[] data = (byte[]) bytes;
    return TimeWeight.decode(data, 0, data.length);
  }

  /** µs of a unit of time by name. */
  private static double unit(Object name) {
    String text = Kernels.text(name);
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "microsecond", "microseconds", "us", "usec", "usecs", "usecond", "useconds" -> 1;
      case "millisecond", "milliseconds", "ms", "msec", "msecs", "msecond", "mseconds" -> 1000;
      case "second", "seconds", "s", "sec", "secs" -> Timestamps.SECOND;
      case "minute", "minutes", "m", "min", "mins" -> Timestamps.MINUTE;
      case "hour", "hours", "h", "hr", "hrs" -> Timestamps.HOUR;
      default ->
          throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "unrecognized duration unit: %s", text);
    };
  }
}
