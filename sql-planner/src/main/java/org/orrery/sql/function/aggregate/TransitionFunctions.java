package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.Interval;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Numerics;
import org.orrery.sql.function.time.TimeArithmetic;

/**
 * The steps and the final functions of PostgreSQL's own aggregates, of which users build theirs
 * with CREATE AGGREGATE. Orrery's built-in aggregates do not call them.
 *
 * <p>A state of moments is {@code {n, Sx, Sxx}}, or {@code {n, Sx, Sxx, Sy, Syy, Sxy}} for pairs:
 * the count, the sums, and the sums of products of deviations from the means.
 *
 * @see "Youngs and Cramer, Some Results Relevant to Choice of Sum and Sum-of-Product Algorithms"
 */
final class TransitionFunctions {
  private static final int SINGLE = 3;
  private static final int PAIRED = 6;
  private static final int N = 0;
  private static final int SX = 1;
  private static final int SXX = 2;
  private static final int SY = 3;
  private static final int SYY = 4;
  private static final int SXY = 5;

  /** The result of a state of moments. */
  @FunctionalInterface
  private interface Result {
    @Nullable Double of(double[] state);
  }

  private TransitionFunctions() {}

  static void bind(Bindings to) {
    to.scalar(Kernels.longs((a, b) -> a & b), "booland_statefunc(bool,bool)");
    to.scalar(Kernels.longs((a, b) -> a | b), "boolor_statefunc(bool,bool)");
    to.scalar(
        Kernels.toLong((_, a, row) -> counted(Kernels.longAt(a, 0, row), 1)),
        "int8inc_any(int8,any)",
        "int8inc_float8_float8(int8,float8,float8)");
    to.scalar(
        Kernels.toLong((_, a, row) -> counted(Kernels.longAt(a, 0, row), -1)),
        "int8dec(int8)",
        "int8dec_any(int8,any)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              if (a[0].isNull(row) || a[1].isNull(row)) {
                result.copyFrom(a[a[0].isNull(row) ? 1 : 0], row, row);
              } else {
                result.set(row, counted(Kernels.longAt(a, 0, row), Kernels.longAt(a, 1, row)));
              }
            }),
        "int2_sum(int8,int2)",
        "int4_sum(int8,int4)");
    to.scalar(Kernels.longs(TransitionFunctions::next), "int4inc(int4)");
    to.scalar(
        Kernels.rows((_, a, row, result) -> result.set(row, sum(a[0].get(row), a[1].get(row)))),
        "int8_sum(numeric,int8)");
    bindMeans(to);
    bindIntervals(to);
    bindMoments(to);
    bindPairs(to);
  }

  private static long next(long count) {
    if (count == Integer.MAX_VALUE) {
      throw Errors.outOfRange("integer");
    }
    return count + 1;
  }

  private static long counted(long count, long step) {
    try {
      return Math.addExact(count, step);
    } catch (ArithmeticException e) {
      throw OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "bigint out of range")
          .causedBy(e);
    }
  }

  private static @Nullable Object sum(@Nullable Object state, @Nullable Object value) {
    if (!(value instanceof Long number)) {
      return state;
    }
    return state instanceof Numeric sum
        ? Numerics.add(sum, Numeric.of(number))
        : Numeric.of(number);
  }

  /** A state is the sum and the count, which is kept as microseconds. */
  private static void bindIntervals(Bindings to) {
    to.scalar(
        Kernels.rows(
            (_, a, row, result) ->
                add(a[0], Kernels.intervalAt(a, 1, row), 1, TimeArithmetic::plus, result, row)),
        "interval_accum(_interval,interval)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) ->
                add(a[0], Kernels.intervalAt(a, 1, row), 1, TimeArithmetic::minus, result, row)),
        "interval_accum_inv(_interval,interval)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              IntervalVector other = sumAndCount(a[1], row);
              long count = other.getInterval(1).micros();
              add(a[0], other.getInterval(0), count, TimeArithmetic::plus, result, row);
            }),
        "interval_combine(_interval,_interval)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              IntervalVector state = sumAndCount(a[0], row);
              long count = state.getInterval(1).micros();
              result.set(
                  row,
                  count == 0 ? null : TimeArithmetic.divide(state.getInterval(0), (double) count));
            }),
        "interval_avg(_interval)");
  }

  private static IntervalVector sumAndCount(Vector states, int row) {
    var state = ArrayValue.read(BuiltinTypes.INTERVAL, (BytesVector) states, row);
    if (!isState(state, 2)) {
      throw OrreryException.uncoded("expected 2-element interval array");
    }
    return (IntervalVector) state.elements();
  }

  private static void add(
      Vector states,
      Interval sum,
      long count,
      BinaryOperator<Interval> step,
      Vector result,
      int row) {
    IntervalVector state = sumAndCount(states, row);
    state.set(0, step.apply(state.getInterval(0), sum));
    state.set(1, step.apply(state.getInterval(1), new Interval(0, 0, count)));
    ArrayValue.of(BuiltinTypes.INTERVAL, state, 2).store((BytesVector) result, row);
  }

  /** A state is the count and the sum. */
  private static void bindMeans(Bindings to) {
    to.scalar(
        Kernels.rows((_, a, row, result) -> add(a[0], 1, Kernels.longAt(a, 1, row), result, row)),
        "int2_avg_accum(_int8,int2)",
        "int4_avg_accum(_int8,int4)");
    to.scalar(
        Kernels.rows((_, a, row, result) -> add(a[0], -1, -Kernels.longAt(a, 1, row), result, row)),
        "int2_avg_accum_inv(_int8,int2)",
        "int4_avg_accum_inv(_int8,int4)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              long[] other = countAndSum(a[1], row);
              add(a[0], other[0], other[1], result, row);
            }),
        "int4_avg_combine(_int8,_int8)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              long[] state = countAndSum(a[0], row);
              result.set(row, state[0] == 0 ? null : (Long) state[1]);
            }),
        "int2int4_sum(_int8)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              long[] state = countAndSum(a[0], row);
              result.set(
                  row,
                  state[0] == 0
                      ? null
                      : Numerics.divide(Numeric.of(state[1]), Numeric.of(state[0])));
            }),
        "int8_avg(_int8)");
  }

  private static long[] countAndSum(Vector states, int row) {
    var state = ArrayValue.read(BuiltinTypes.INT8, (BytesVector) states, row);
    if (!isState(state, 2)) {
      throw OrreryException.uncoded("expected 2-element int8 array");
    }
    return ((LongVector) state.elements()).values();
  }

  private static boolean isState(ArrayValue state, int size) {
    return state.dimensions() == 1
        && state.count() == size
        && IntStream.range(0, size).noneMatch(state.elements()::isNull);
  }

  private static void add(Vector states, long count, long sum, Vector result, int row) {
    long[] state = countAndSum(states, row);
    var next = new LongVector(new long[] {counted(state[0], count), counted(state[1], sum)});
    ArrayValue.of(BuiltinTypes.INT8, next, 2).store((BytesVector) result, row);
  }

  private static void bindMoments(Bindings to) {
    for (String type : List.of("float4", "float8")) {
      to.scalar(
          Kernels.rows(
              (_, a, row, result) ->
                  store(
                      step(
                          moments(a[0], row, type + "_accum", SINGLE),
                          Kernels.doubleAt(a, 1, row),
                          0),
                      result,
                      row)),
          type + "_accum(_float8," + type + ")");
    }
    combination(to, "float8_combine", SINGLE);
    result(to, "float8_avg", SINGLE, 1, s -> s[SX] / s[N]);
    result(to, "float8_var_pop", SINGLE, 1, s -> s[SXX] / s[N]);
    result(to, "float8_var_samp", SINGLE, 2, s -> s[SXX] / (s[N] - 1));
    result(to, "float8_stddev_pop", SINGLE, 1, s -> Math.sqrt(s[SXX] / s[N]));
    result(to, "float8_stddev_samp", SINGLE, 2, s -> Math.sqrt(s[SXX] / (s[N] - 1)));
  }

  private static void bindPairs(Bindings to) {
    to.scalar(
        Kernels.rows(
            (_, a, row, result) ->
                store(
                    step(
                        moments(a[0], row, "float8_regr_accum", PAIRED),
                        Kernels.doubleAt(a, 2, row),
                        Kernels.doubleAt(a, 1, row)),
                    result,
                    row)),
        "float8_regr_accum(_float8,float8,float8)");
    combination(to, "float8_regr_combine", PAIRED);
    result(to, "float8_regr_sxx", PAIRED, 1, s -> s[SXX]);
    result(to, "float8_regr_syy", PAIRED, 1, s -> s[SYY]);
    result(to, "float8_regr_sxy", PAIRED, 1, s -> s[SXY]);
    result(to, "float8_regr_avgx", PAIRED, 1, s -> s[SX] / s[N]);
    result(to, "float8_regr_avgy", PAIRED, 1, s -> s[SY] / s[N]);
    result(to, "float8_covar_pop", PAIRED, 1, s -> s[SXY] / s[N]);
    result(to, "float8_covar_samp", PAIRED, 2, s -> s[SXY] / (s[N] - 1));
    result(
        to,
        "float8_corr",
        PAIRED,
        1,
        s -> s[SXX] == 0 || s[SYY] == 0 ? null : (Double) (s[SXY] / Math.sqrt(s[SXX] * s[SYY])));
    result(
        to,
        "float8_regr_r2",
        PAIRED,
        1,
        s -> s[SXX] == 0 ? null : (Double) (s[SYY] == 0 ? 1 : s[SXY] * s[SXY] / (s[SXX] * s[SYY])));
    result(
        to, "float8_regr_slope", PAIRED, 1, s -> s[SXX] == 0 ? null : (Double) (s[SXY] / s[SXX]));
    result(
        to,
        "float8_regr_intercept",
        PAIRED,
        1,
        s -> s[SXX] == 0 ? null : (Double) ((s[SY] - s[SX] * s[SXY] / s[SXX]) / s[N]));
  }

  /** Binds a final function, which gives NULL for fewer rows than {@code rowsMin}. */
  private static void result(Bindings to, String name, int size, int rowsMin, Result function) {
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              double[] state = moments(a[0], row, name, size);
              result.set(row, state[N] < rowsMin ? null : function.of(state));
            }),
        name + "(_float8)");
  }

  private static void combination(Bindings to, String name, int size) {
    to.scalar(
        Kernels.rows(
            (_, a, row, result) ->
                store(
                    combined(moments(a[0], row, name, size), moments(a[1], row, name, size)),
                    result,
                    row)),
        name + "(_float8,_float8)");
  }

  private static double[] moments(Vector states, int row, String function, int size) {
    var state = ArrayValue.read(BuiltinTypes.FLOAT8, (BytesVector) states, row);
    if (!isState(state, size)) {
      throw OrreryException.uncoded("%s: expected %d-element float8 array", function, size);
    }
    return Arrays.copyOf(((DoubleVector) state.elements()).values(), size);
  }

  private static void store(double[] state, Vector result, int row) {
    var elements = new DoubleVector(state.length);
    System.arraycopy(state, 0, elements.values(), 0, state.length);
    ArrayValue.of(BuiltinTypes.FLOAT8, elements, state.length).store((BytesVector) result, row);
  }

  /** A state with one more row; {@code y} counts only for pairs. */
  private static double[] step(double[] state, double x, double y) {
    double[] s = Arrays.copyOf(state, PAIRED);
    s[N]++;
    s[SX] += x;
    s[SY] += y;
    // The first row deviates by nothing, but infinity does so by no number.
    double scale = state[N] == 0 ? 0 : 1 / (s[N] * state[N]);
    double dx = x * s[N] - s[SX];
    double dy = y * s[N] - s[SY];
    s[SXX] += state.length == SINGLE && scale > 0 ? dx * dx / (s[N] * state[N]) : dx * dx * scale;
    s[SYY] += dy * dy * scale;
    s[SXY] += dx * dy * scale;
    double[] next = Arrays.copyOf(s, state.length);
    if (isFinite(state) && isFinite(x, y) && !isFinite(next)) {
      throw Errors.floatOverflow();
    }
    return next;
  }

  private static boolean isFinite(double... numbers) {
    return Arrays.stream(numbers).allMatch(Double::isFinite);
  }

  private static double[] combined(double[] first, double[] second) {
    if (first[N] == 0 || second[N] == 0) {
      return first[N] == 0 ? second : first;
    }
    double[] a = Arrays.copyOf(first, PAIRED);
    double[] b = Arrays.copyOf(second, PAIRED);
    var sum = new double[PAIRED];
    Arrays.setAll(sum, i -> a[i] + b[i]);
    double dx = a[SX] / a[N] - b[SX] / b[N];
    double dy = a[SY] / a[N] - b[SY] / b[N];
    sum[SXX] += a[N] * b[N] * dx * dx / sum[N];
    sum[SYY] += a[N] * b[N] * dy * dy / sum[N];
    sum[SXY] += a[N] * b[N] * dx * dy / sum[N];
    return Arrays.copyOf(sum, first.length);
  }
}
