package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.sql.function.FunctionList.optional;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.Kernels;

/**
 * {@code stats_agg}: count, sum and the sums of the second to fourth powers of distances from the
 * mean.
 *
 * @see <a href="https://www.osti.gov/biblio/1028931">Pébay, Formulas for robust, one-pass parallel
 *     computation of covariances and arbitrary-order statistical moments</a>
 */
final class Moments implements Summary<Moments> {

  private static final int BYTES = 56;
  private static final long EXACT_MAX = 1L << 53;

  private long count;
  private double sum;
  private double second;
  private double third;
  private double fourth;

  /** The moments of a series' values. */
  static Moments of(Points points) {
    var moments = new Moments();
    for (int i = 0; i < points.count(); i++) {
      moments.add(1, points.value(i), 0, 0, 0);
    }
    return moments;
  }

  static void declare(FunctionList list) {
    var functions = new SummaryFunctions<>(list, SummaryTypes.STATISTICS, Moments::decode);
    for (String name : List.of("stats_agg", "stats_agg_no_inv")) {
      functions.aggregate(
          name,
          List.of(FLOAT8),
          (_, _) -> new Moments(),
          (moments, a, row) -> moments.add(1, ((DoubleVector) a[0]).getDouble(row), 0, 0, 0));
    }
    functions.aggregate(
        "stats_agg",
        List.of(INT8),
        (_, _) -> new Moments(),
        (moments, a, row) -> moments.add(1, exact(((LongVector) a[0]).getLong(row)), 0, 0, 0));
    functions.rollup();
    functions.rollup("rolling");
    functions.reader("num_vals", INT8, moments -> moments.count);
    declareReaders(functions, "", Function.identity());
  }

  /**
   * Declares what reads the moments of one variable.
   *
   * @param suffix the suffix of the functions' names
   * @param part the variable's moments in a summary
   */
  static <S extends Summary<S>> void declareReaders(
      SummaryFunctions<S> functions, String suffix, Function<S, Moments> part) {
    functions.reader("average" + suffix, FLOAT8, all -> part.apply(all).mean());
    functions.reader("sum" + suffix, FLOAT8, all -> part.apply(all).sum);
    shape(functions, "variance" + suffix, part, (m, method) -> m.power(m.second, method));
    shape(functions, "stddev" + suffix, part, Moments::deviation);
    shape(functions, "skewness" + suffix, part, (m, method) -> m.shape(m.third, 3, method));
    shape(functions, "kurtosis" + suffix, part, (m, method) -> m.shape(m.fourth, 4, method));
  }

  private static <S extends Summary<S>> void shape(
      SummaryFunctions<S> functions,
      String name,
      Function<S, Moments> part,
      BiFunction<Moments, Object, @Nullable Object> read) {
    functions.reader(
        name,
        FLOAT8,
        List.of(optional("method", TEXT, "'sample'")),
        (all, _, a) -> read.apply(part.apply(all), a[1]));
  }

  /** The moments of one value. */
  static Moments of(double value) {
    var moments = new Moments();
    moments.add(1, value, 0, 0, 0);
    return moments;
  }

  long count() {
    return count;
  }

  double mean() {
    return sum / count;
  }

  /** The sum of the squares of the distances from the mean. */
  double squares() {
    return second;
  }

  private static double exact(long value) {
    if (Math.abs(value) > EXACT_MAX || value == Long.MIN_VALUE) {
      throw OrreryException.of(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "value %d is out of range for stats_agg", value);
    }
    return value;
  }

  static Moments decode(ByteBuffer bytes) {
    return decode(bytes.getLong(), bytes);
  }

  /** The moments of a known number of values. */
  static Moments decode(long count, ByteBuffer bytes) {
    var moments = new Moments();
    moments.count = count;
    moments.sum = bytes.getDouble();
    moments.second = bytes.getDouble();
    moments.third = bytes.getDouble();
    moments.fourth = bytes.getDouble();
    return moments;
  }

  @Override
  public byte[] encode() {
    return ByteBuffer.allocate(5 * Long.BYTES)
        .putLong(count)
        .putDouble(sum)
        .putDouble(second)
        .putDouble(third)
        .putDouble(fourth)
        .array();
  }

  @Override
  public void merge(Moments other) {
    add(other.count, other.sum, other.second, other.third, other.fourth);
  }

  private void add(long n, double s, double m2, double m3, double m4) {
    if (count == 0 || n == 0) {
      boolean isTaken = n > 0;
      count = isTaken ? n : count;
      sum = isTaken ? s : sum;
      second = isTaken ? m2 : second;
      third = isTaken ? m3 : third;
      fourth = isTaken ? m4 : fourth;
      return;
    }
    double a = count;
    double b = n;
    double all = a + b;
    double delta = s / b - sum / a;
    double square = delta * delta;
    fourth +=
        m4
            + square * square * a * b * (a * a - a * b + b * b) / (all * all * all)
            + 6 * square * (a * a * m2 + b * b * second) / (all * all)
            + 4 * delta * (a * m3 - b * third) / all;
    third +=
        m3
            + square * delta * a * b * (a - b) / (all * all)
            + 3 * delta * (a * m2 - b * second) / all;
    second += m2 + square * a * b / all;
    sum += s;
    count += n;
  }

  /** How many values a mean power of distances is divided by: one less for a sample. */
  private long divisor(Object method) {
    String text = Kernels.text(method);
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "sample", "samp" -> count - 1;
      case "population", "pop" -> count;
      default ->
          throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "unknown analysis method: %s", text);
    };
  }

  /** A mean power of distances, or product of two. */
  @Nullable Object power(double powers, Object method) {
    long divisor = divisor(method);
    return divisor == 0 ? null : (Object) (powers / divisor);
  }

  private @Nullable Object deviation(Object method) {
    return power(second, method) instanceof Double variance ? (Object) Math.sqrt(variance) : null;
  }

  private @Nullable Object shape(double powers, int exponent, Object method) {
    boolean isDefined = deviation(method) instanceof Double deviation && deviation > 0;
    return isDefined && deviation(method) instanceof Double deviation
        ? (Object) (powers / divisor(method) / Math.pow(deviation, exponent))
        : null;
  }

  @Override
  public long retainedBytes() {
    return BYTES;
  }
}
