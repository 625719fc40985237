package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.INTERVAL;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.sql.function.FunctionList.required;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.timeseries.bucket.TimeBucket;

/**
 * The elements of function pipelines. Each is a function of a {@link TimeVector}, since {@code
 * series -> f(x)} means {@code f(series, x)}.
 */
final class PipelineElements {

  /** Points that {@code fill_to} may give: a wrong interval must not fill the heap. */
  private static final int FILLED_POINTS_MAX = 10_000_000;

  private final SummaryFunctions<TimeVector> functions;

  private PipelineElements(FunctionList list) {
    this.functions = TimeVector.functions(list);
  }

  static void declare(FunctionList list) {
    var pipelines = new PipelineElements(list);
    pipelines.declareArithmetic();
    pipelines.declareTransforms();
    pipelines.declareEnds();
  }

  /** {@code map} and {@code filter}. */
  static void declareLambdas(FunctionList list) {
    var pipelines = new PipelineElements(list);
    pipelines.withLambda(
        "map",
        (points, time, _, result) -> {
          if (result instanceof List<?> pair
              && pair.size() == 2
              && pair.getFirst() instanceof Long moved) {
            points.add(moved, LambdaValues.number(pair.getLast()));
          } else {
            points.add(time, LambdaValues.number(result));
          }
        });
    pipelines.withLambda(
        "filter",
        (points, time, value, result) -> {
          if (LambdaValues.truth(result)) {
            points.add(time, value);
          }
        });
  }

  /** What becomes of a point, given the result of a lambda for it. */
  @FunctionalInterface
  private interface Outcome {
    void add(Points target, long time, double value, Object result);
  }

  private void withLambda(String name, Outcome outcome) {
    functions.reader(
        name,
        SummaryTypes.TIMEVECTOR,
        List.of(required("lambda", TEXT)),
        (series, context, a) -> {
          var lambda = new Lambda(context, (byte[]) a[1]);
          Points points = series.points();
          var target = new Points();
          for (int i = 0; i < points.count(); i++) {
            context.checkCancelled();
            outcome.add(
                target,
                points.time(i),
                points.value(i),
                lambda.of(points.time(i), points.value(i)));
          }
          return TimeVector.encode(target.sorted());
        });
  }

  private void declareArithmetic() {
    for (String name :
        List.of("abs", "cbrt", "ceil", "floor", "ln", "log10", "round", "sign", "sqrt", "trunc")) {
      unary(name, Objects.requireNonNull(LambdaValues.UNARY.get(name)));
    }
    binary("add", Double::sum);
    binary("sub", (value, other) -> value - other);
    binary("mul", (value, other) -> value * other);
    binary("div", (value, other) -> value / other);
    binary("mod", (value, other) -> value % other);
    binary("power", Math::pow);
    binary("logn", (value, base) -> Math.log(value) / Math.log(base));
  }

  private void unary(String name, DoubleUnaryOperator operation) {
    transform(name, points -> mapped(points, operation));
  }

  private void binary(String name, DoubleBinaryOperator operation) {
    functions.reader(
        name,
        SummaryTypes.TIMEVECTOR,
        List.of(required("rhs", FLOAT8)),
        (series, _, a) ->
            TimeVector.encode(
                mapped(series.points(), value -> operation.applyAsDouble(value, (Double) a[1]))));
  }

  private static Points mapped(Points points, DoubleUnaryOperator operation) {
    var mapped = new Points();
    for (int i = 0; i < points.count(); i++) {
      mapped.add(points.time(i), operation.applyAsDouble(points.value(i)));
    }
    return mapped;
  }

  private void declareTransforms() {
    transform("sort", Points::sorted);
    transform("materialize", Function.identity());
    transform("delta", PipelineElements::deltas);
    functions.reader(
        "fill_to",
        SummaryTypes.TIMEVECTOR,
        List.of(required("interval", INTERVAL), required("fill_method", TEXT)),
        (series, _, a) ->
            TimeVector.encode(
                filled(series.points().sorted(), step((Interval) a[1]), method((byte[]) a[2]))));
  }

  private void transform(String name, Function<Points, Points> transform) {
    functions.reader(
        name,
        SummaryTypes.TIMEVECTOR,
        series -> TimeVector.encode(transform.apply(series.points())));
  }

  private static Points deltas(Points points) {
    var deltas = new Points();
    for (int i = 1; i < points.count(); i++) {
      deltas.add(points.time(i), points.value(i) - points.value(i - 1));
    }
    return deltas;
  }

  /** The value in a hole. */
  @FunctionalInterface
  private interface Filling {
    /** The value at a share, from 0 to 1, of the way between two others. */
    double between(double before, double after, double share);
  }

  private static Filling method(byte[] name) {
    String method = new String(name, StandardCharsets.UTF_8);
    return switch (method.toLowerCase(Locale.ROOT)) {
      case "locf" -> (before, _, _) -> before;
      case "interpolate", "linear" -> (before, after, share) -> before + (after - before) * share;
      case "nearest" -> (before, after, share) -> share <= 0.5 ? before : after;
      default ->
          throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "unknown fill method: %s", method);
    };
  }

  private static long step(Interval interval) {
    var width = TimeBucket.Width.of(interval);
    if (!width.isFixed()) {
      throw OrreryException.notSupported("fill_to by months is not supported");
    }
    return width.micros();
  }

  private static Points filled(Points points, long step, Filling filling) {
    var filled = new Points();
    for (int i = 0; i < points.count(); i++) {
      long start = points.time(Math.max(0, i - 1));
      // Unsigned, since two times may lie further apart than a long can say.
      long gap = points.time(i) - start;
      long holes = gap == 0 ? 0 : Long.divideUnsigned(gap - 1, step);
      if (holes < 0 || holes > FILLED_POINTS_MAX - filled.count()) {
        throw OrreryException.of(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "fill_to cannot give more than %d points",
            FILLED_POINTS_MAX);
      }
      for (long hole = 1; hole <= holes; hole++) {
        double share = (double) hole * step / ((double) points.time(i) - start);
        filled.add(
            start + hole * step, filling.between(points.value(i - 1), points.value(i), share));
      }
      filled.add(points.time(i), points.value(i));
    }
    return filled;
  }

  private void declareEnds() {
    functions.reader("num_vals", INT8, series -> (long) series.points().count());
    end("sum", FLOAT8, PipelineElements::sum);
    end("average", FLOAT8, points -> sum(points) / points.count());
    end("stats_agg", SummaryTypes.STATISTICS, points -> Moments.of(points).encode());
    end("counter_agg", SummaryTypes.COUNTER, points -> CounterSummary.of(points).encode());
    end("percentile_agg", SummaryTypes.UDDSKETCH, points -> UddSketch.of(points).encode());
  }

  /** An aggregate of the points, which is NULL when there are none. */
  private void end(String name, SqlType result, Function<Points, @Nullable Object> aggregate) {
    functions.reader(
        name,
        result,
        series -> series.points().count() == 0 ? null : aggregate.apply(series.points()));
  }

  private static double sum(Points points) {
    double sum = 0;
    for (int i = 0; i < points.count(); i++) {
      sum += points.value(i);
    }
    return sum;
  }
}
