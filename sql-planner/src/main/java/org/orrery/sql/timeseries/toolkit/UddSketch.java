package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.FLOAT8_ARRAY;
import static org.orrery.data.type.BuiltinTypes.INT4;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.aggregate.ExactSum;

/**
 * {@code uddsketch} and {@code percentile_agg}: counts of values in buckets each of which is wider
 * than the one below by the same factor. When there are too many, pairs of neighbours become one.
 *
 * @see <a href="https://arxiv.org/abs/2004.08604">Epicoco et al., UDDSketch</a>
 */
final class UddSketch implements Summary<UddSketch> {

  private static final int DEFAULT_SIZE = 200;
  private static final double DEFAULT_ERROR = 0.001;

  /** With a smaller error, the bucket of a small value would lie beyond {@link #OFFSET}. */
  private static final double ERROR_MIN = 1e-9;

  private static final double ERROR_MAX = 0.999_999;
  private static final double SAME = 1 - 1e-9;
  private static final int HEAD_BYTES = 64;

  /**
   * Bucket 0 is for zero; buckets of positive values lie above this number, of negative values
   * below its negative.
   */
  private static final long OFFSET = 1L << 40;

  private final int sizeMax;
  private double error;
  private double factorLog;
  private long count;
  private ExactSum sum = new ExactSum();

  /** Buckets, ascending, with their counts. */
  private long[] buckets = new long[8];

  private long[] counts = new long[8];
  private int size;

  /** Where a value has last found its bucket. */
  private int lastFound;

  private UddSketch(int sizeMax, double error) {
    this.sizeMax = sizeMax;
    setError(error);
  }

  private void setError(double newError) {
    error = newError;
    factorLog = Math.log((1 + error) / (1 - error));
  }

  static void declare(FunctionList list) {
    var functions =
        new SummaryFunctions<>(list, SummaryTypes.UDDSKETCH, UddSketch::decode, UddSketch::resume);
    functions.aggregate(
        "percentile_agg",
        List.of(FLOAT8),
        (_, _) -> new UddSketch(DEFAULT_SIZE, DEFAULT_ERROR),
        (sketch, a, row) -> sketch.add(((DoubleVector) a[0]).getDouble(row)));
    functions.aggregate(
        "uddsketch",
        List.of(INT4, FLOAT8, FLOAT8),
        (a, row) -> of(((LongVector) a[0]).getLong(row), ((DoubleVector) a[1]).getDouble(row)),
        (sketch, a, row) -> sketch.add(((DoubleVector) a[2]).getDouble(row)));
    functions.rollup();
    functions.reader("num_vals", FLOAT8, sketch -> (double) sketch.count);
    functions.reader("total", FLOAT8, sketch -> sketch.sum.value());
    functions.reader("mean", FLOAT8, sketch -> sketch.sum.value() / sketch.count);
    functions.reader("error", FLOAT8, sketch -> sketch.error);
    functions.valueReader("approx_percentile", "approx_percentile", FLOAT8, UddSketch::percentile);
    functions.valueReader(
        "approx_percentile_rank", "approx_percentile_rank", FLOAT8, UddSketch::rank);
    functions.valueReader(
        "approx_percentile_array", "approx_percentiles", FLOAT8_ARRAY, UddSketch::percentiles);
  }

  /** The sketch that {@code percentile_agg} makes of a series' values. */
  static UddSketch of(Points points) {
    var sketch = new UddSketch(DEFAULT_SIZE, DEFAULT_ERROR);
    for (int i = 0; i < points.count(); i++) {
      sketch.add(points.value(i));
    }
    return sketch;
  }

  /** A sketch of a size and an error as users ask for. */
  private static UddSketch of(long size, double error) {
    if (size < 1 || size > Integer.MAX_VALUE || !(error > 0 && error < 1)) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "uddsketch needs a positive size and an error between 0 and 1");
    }
    return new UddSketch((int) size, Math.max(error, ERROR_MIN));
  }

  private Object percentiles(Object array) {
    var holder = new BytesVector(1);
    holder.set(0, array);
    ArrayValue asked = ArrayValue.read(FLOAT8, holder, 0);
    var answers = new DoubleVector(asked.count());
    for (int i = 0; i < asked.count(); i++) {
      answers.setDouble(i, percentile(((DoubleVector) asked.elements()).getDouble(i)));
    }
    ArrayValue.of(FLOAT8, answers, asked.count()).store(holder, 0);
    return Objects.requireNonNull(holder.get(0));
  }

  private void add(double value) {
    if (!Double.isFinite(value)) {
      throw OrreryException.of(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "percentiles of infinite values are not defined");
    }
    add(bucket(value), 1);
    shrink();
    count++;
    sum.add(value);
  }

  private long bucket(double value) {
    if (value == 0) {
      return 0;
    }
    long power = (long) Math.ceil(Math.log(Math.abs(value)) / factorLog);
    return value > 0 ? OFFSET + power : -OFFSET - power;
  }

  /** A value that is off from all of a bucket by no more than the error. */
  private double value(long bucket) {
    if (bucket == 0) {
      return 0;
    }
    double value = (1 + error) * Math.exp((Math.abs(bucket) - OFFSET - 1) * factorLog);
    return bucket > 0 ? value : -value;
  }

  private void add(long bucket, long more) {
    // Most values fall where no bucket is missing.
    long guess = lastFound + bucket - buckets[lastFound];
    boolean isGuessed = guess >= 0 && guess < size && buckets[(int) guess] == bucket;
    int at = isGuessed ? (int) guess : Arrays.binarySearch(buckets, 0, size, bucket);
    if (at >= 0) {
      lastFound = at;
      counts[at] += more;
      return;
    }
    if (size == buckets.length) {
      buckets = Arrays.copyOf(buckets, 2 * size);
      counts = Arrays.copyOf(counts, 2 * size);
    }
    at = -at - 1;
    System.arraycopy(buckets, at, buckets, at + 1, size - at);
    System.arraycopy(counts, at, counts, at + 1, size - at);
    buckets[at] = bucket;
    counts[at] = more;
    size++;
  }

  private void shrink() {
    while (size > sizeMax && error < ERROR_MAX) {
      widen();
    }
  }

  /** Makes each two neighbouring buckets one. */
  private void widen() {
    int kept = 0;
    for (int i = 0; i < size; i++) {
      long bucket = wider(buckets[i]);
      if (kept > 0 && buckets[kept - 1] == bucket) {
        counts[kept - 1] += counts[i];
      } else {
        buckets[kept] = bucket;
        counts[kept++] = counts[i];
      }
    }
    size = kept;
    setError(widerError());
  }

  private double widerError() {
    return 2 * error / (1 + error * error);
  }

  private static long wider(long bucket) {
    if (bucket == 0) {
      return 0;
    }
    long power = Math.ceilDiv(Math.abs(bucket) - OFFSET, 2);
    return bucket > 0 ? OFFSET + power : -OFFSET - power;
  }

  @Override
  public void merge(UddSketch other) {
    // Errors that began alike are a whole number of widenings apart, but for rounding.
    while (error < other.error * SAME) {
      widen();
    }
    while (other.error < error * SAME && other.widerError() * SAME <= error) {
      other.widen();
    }
    // Sketches that began with other errors have other buckets. Their values are off by both
    // errors.
    boolean isAlike = other.error >= error * SAME;
    for (int i = 0; i < other.size; i++) {
      add(isAlike ? other.buckets[i] : bucket(other.value(other.buckets[i])), other.counts[i]);
    }
    shrink();
    count += other.count;
    sum.add(other.sum);
  }

  private Object percentile(Object fraction) {
    return percentile((double) (Double) fraction);
  }

  private double percentile(double fraction) {
    if (!(fraction >= 0 && fraction <= 1)) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "percentile %s is not between 0 and 1", fraction);
    }
    long left = (long) (count * fraction) + 1;
    double value = Double.NaN;
    for (int i = 0; i < size && left > 0; i++) {
      left -= counts[i];
      value = value(buckets[i]);
    }
    return value;
  }

  /** The part of the values that are not greater, half of the value's own bucket included. */
  private Object rank(Object value) {
    long bucket = bucket((Double) value);
    double below = 0;
    for (int i = 0; i < size && buckets[i] <= bucket; i++) {
      below += buckets[i] == bucket ? counts[i] / 2.0 : counts[i];
    }
    return below / count;
  }

  private static UddSketch decode(ByteBuffer bytes) {
    var sketch = new UddSketch((int) bytes.getLong(), bytes.getDouble());
    sketch.count = bytes.getLong();
    sketch.sum.add(bytes.getDouble());
    int size = bytes.remaining() / (2 * Long.BYTES);
    sketch.buckets = new long[Math.max(1, size)];
    sketch.counts = new long[Math.max(1, size)];
    for (int i = 0; i < size; i++) {
      sketch.buckets[i] = bytes.getLong();
      sketch.counts[i] = bytes.getLong();
    }
    sketch.size = size;
    return sketch;
  }

  @Override
  public byte[] encode() {
    ByteBuffer bytes =
        ByteBuffer.allocate((4 + 2 * size) * Long.BYTES)
            .putLong(sizeMax)
            .putDouble(error)
            .putLong(count)
            .putDouble(sum.value());
    for (int i = 0; i < size; i++) {
      bytes.putLong(buckets[i]).putLong(counts[i]);
    }
    return bytes.array();
  }

  @Override
  public byte[] state() {
    return Summary.joined(sum.state(), encode());
  }

  private static UddSketch resume(ByteBuffer state) {
    ExactSum sum = ExactSum.read(state);
    UddSketch sketch = decode(state);
    sketch.sum = sum;
    return sketch;
  }

  @Override
  public long retainedBytes() {
    return HEAD_BYTES + sum.retainedBytes() + 2L * Long.BYTES * buckets.length;
  }
}
