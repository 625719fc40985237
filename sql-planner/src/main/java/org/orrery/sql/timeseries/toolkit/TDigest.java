package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.INT4;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.FunctionList;

/**
 * {@code tdigest}: values in groups by size, small ones at both ends, so that extreme percentiles
 * are the exactest. New values wait until there are many, and are then sorted in.
 *
 * @see <a href="https://arxiv.org/abs/1902.04023">Dunning and Ertl, Computing extremely accurate
 *     quantiles using t-digests</a>
 */
final class TDigest implements Summary<TDigest> {

  private static final int WAITING_MAX = 512;
  private static final int HEAD_BYTES = 80;

  private final int sizeMax;
  private double sum;
  private double least = Double.POSITIVE_INFINITY;
  private double greatest = Double.NEGATIVE_INFINITY;

  /** Means of the groups, ascending, and how many values each has. */
  private double[] means = new double[0];

  private double[] weights = new double[0];
  private double weight;

  private double[] waiting = new double[8];
  private int waitingCount;

  private TDigest(int sizeMax) {
    this.sizeMax = sizeMax;
  }

  static void declare(FunctionList list) {
    var functions = new SummaryFunctions<>(list, SummaryTypes.TDIGEST, TDigest::decode);
    functions.aggregate(
        "tdigest",
        List.of(INT4, FLOAT8),
        (a, row) -> of(((LongVector) a[0]).getLong(row)),
        (digest, a, row) -> digest.add(((DoubleVector) a[1]).getDouble(row)));
    functions.rollup();
    functions.reader("min_val", FLOAT8, digest -> digest.least);
    functions.reader("max_val", FLOAT8, digest -> digest.greatest);
    functions.reader("mean", FLOAT8, digest -> digest.sum / digest.weight);
    functions.reader("num_vals", FLOAT8, digest -> digest.weight);
    functions.reader("total", FLOAT8, digest -> digest.sum);
    functions.valueReader(
        "approx_percentile",
        "approx_percentile",
        FLOAT8,
        (digest, part) -> digest.percentile((Double) part));
    functions.valueReader(
        "approx_percentile_rank",
        "approx_percentile_rank",
        FLOAT8,
        (digest, value) -> digest.rank((Double) value));
  }

  private static TDigest of(long size) {
    if (size < 1 || size > Integer.MAX_VALUE) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "tdigest needs a positive size: %d", size);
    }
    return new TDigest((int) size);
  }

  private void add(double value) {
    if (!Double.isFinite(value)) {
      throw OrreryException.of(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "percentiles of infinite values are not defined");
    }
    if (waitingCount == WAITING_MAX) {
      settle();
    }
    if (waitingCount == waiting.length) {
      waiting = Arrays.copyOf(waiting, 2 * waitingCount);
    }
    waiting[waitingCount++] = value;
    sum += value;
    least = Math.min(least, value);
    greatest = Math.max(greatest, value);
  }

  private void settle() {
    if (waitingCount > 0) {
      Arrays.sort(waiting, 0, waitingCount);
      var ones = new double[waitingCount];
      Arrays.fill(ones, 1);
      absorb(waiting, ones, waitingCount, waitingCount);
      waitingCount = 0;
    }
  }

  /** Sorts groups in and puts neighbours together as far as their place allows. */
  private void absorb(double[] newMeans, double[] newWeights, int newCount, double newWeight) {
    int count = means.length + newCount;
    var nextMeans = new double[count];
    var nextWeights = new double[count];
    double all = weight + newWeight;
    double before = 0;
    double limit = all * limit(0);
    int last = -1;
    int i = 0;
    int j = 0;
    while (i < means.length || j < newCount) {
      boolean isOld = j == newCount || (i < means.length && means[i] <= newMeans[j]);
      double mean = isOld ? means[i] : newMeans[j];
      double more = isOld ? weights[i++] : newWeights[j++];
      if (last >= 0 && before + nextWeights[last] + more <= limit) {
        nextWeights[last] += more;
        nextMeans[last] += (mean - nextMeans[last]) * more / nextWeights[last];
      } else {
        before += last < 0 ? 0 : nextWeights[last];
        limit = all * limit(before / all);
        last++;
        nextMeans[last] = mean;
        nextWeights[last] = more;
      }
    }
    means = Arrays.copyOf(nextMeans, last + 1);
    weights = Arrays.copyOf(nextWeights, last + 1);
    weight = all;
  }

  /** The part of all values up to which a group may go that begins at a part. */
  private double limit(double begin) {
    double place = Math.asin(2 * begin - 1) + 2 * Math.PI / sizeMax;
    return place >= Math.PI / 2 ? 1 : (Math.sin(place) + 1) / 2;
  }

  /** Between the middles of groups, values are taken to be spread evenly. */
  private double percentile(double part) {
    if (!(part >= 0 && part <= 1)) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "percentile %s is not between 0 and 1", part);
    }
    double wanted = part * weight;
    double place = 0;
    double value = least;
    double below = 0;
    for (int i = 0; i < means.length; i++) {
      double middle = below + weights[i] / 2;
      if (wanted < middle) {
        return value + (means[i] - value) * (wanted - place) / (middle - place);
      }
      place = middle;
      value = means[i];
      below += weights[i];
    }
    return place == weight
        ? greatest
        : value + (greatest - value) * (wanted - place) / (weight - place);
  }

  private double rank(double wanted) {
    if (wanted < least || wanted >= greatest) {
      return wanted < least ? 0 : 1;
    }
    double place = 0;
    double value = least;
    double below = 0;
    for (int i = 0; i < means.length; i++) {
      double middle = below + weights[i] / 2;
      if (wanted < means[i]) {
        return (place + (middle - place) * (wanted - value) / (means[i] - value)) / weight;
      }
      place = middle;
      value = means[i];
      below += weights[i];
    }
    return (place + (weight - place) * (wanted - value) / (greatest - value)) / weight;
  }

  @Override
  public void merge(TDigest other) {
    settle();
    other.settle();
    absorb(other.means, other.weights, other.means.length, other.weight);
    sum += other.sum;
    least = Math.min(least, other.least);
    greatest = Math.max(greatest, other.greatest);
  }

  private static TDigest decode(ByteBuffer bytes) {
    var digest = new TDigest((int) bytes.getLong());
    digest.weight = bytes.getLong();
    digest.sum = bytes.getDouble();
    digest.least = bytes.getDouble();
    digest.greatest = bytes.getDouble();
    int count = bytes.remaining() / (2 * Long.BYTES);
    digest.means = new double[count];
    digest.weights = new double[count];
    for (int i = 0; i < count; i++) {
      digest.means[i] = bytes.getDouble();
      digest.weights[i] = bytes.getLong();
    }
    return digest;
  }

  @Override
  public byte[] encode() {
    settle();
    ByteBuffer bytes =
        ByteBuffer.allocate((5 + 2 * means.length) * Long.BYTES)
            .putLong(sizeMax)
            .putLong((long) weight)
            .putDouble(sum)
            .putDouble(least)
            .putDouble(greatest);
    for (int i = 0; i < means.length; i++) {
      bytes.putDouble(means[i]).putLong((long) weights[i]);
    }
    return bytes.array();
  }

  @Override
  public long retainedBytes() {
    return HEAD_BYTES + (long) Double.BYTES * (2 * means.length + waiting.length);
  }
}
