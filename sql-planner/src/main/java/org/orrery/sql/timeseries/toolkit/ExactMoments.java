package org.orrery.sql.timeseries.toolkit;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.orrery.sql.function.aggregate.BinaryFraction;
import org.orrery.sql.function.aggregate.ExactProduct;
import org.orrery.sql.function.aggregate.ExactSum;

/**
 * Makes {@link Moments} or {@link PairMoments} that do not depend on the order of rows, from exact
 * sums of powers. Turning these into moments takes microseconds, so a few rows are only kept in
 * order, and added step by step at the end.
 */
final class ExactMoments implements Summary<ExactMoments> {
  private static final int FEW_ROWS_MAX = 32;
  private static final int HEAD_BYTES = 128;

  /** A variable's sums: at 0 what rounded means have lost of the sum, then the powers 1 to 4. */
  private static final int SUMS = 5;

  /** One variable, or x and y. */
  private final int width;

  private final ExactProduct term = new ExactProduct();
  private long count;

  /** All rows, ascending, for as long as there are no {@link #sums}. */
  private double[] few = new double[4];

  /** The sums of each variable, then the sum of the products of both. */
  private ExactSum[] sums = new ExactSum[0];

  ExactMoments(int width) {
    this.width = width;
  }

  /** Adds a row. With one variable, {@code y} is 0. */
  void add(double x, double y) {
    if (sums.length == 0 && count < FEW_ROWS_MAX) {
      insert(x, y);
    } else {
      beginSums();
      addPowers(x, y);
    }
    count++;
  }

  private void insert(double x, double y) {
    int at = 2 * (int) count;
    if (at == few.length) {
      few = Arrays.copyOf(few, 2 * at);
    }
    for (; at > 0 && isAfter(at - 2, x, y); at -= 2) {
      few[at] = few[at - 2];
      few[at + 1] = few[at - 1];
    }
    few[at] = x;
    few[at + 1] = y;
  }

  private boolean isAfter(int at, double x, double y) {
    int byX = Double.compare(few[at], x);
    return byX > 0 || (byX == 0 && Double.compare(few[at + 1], y) > 0);
  }

  private void beginSums() {
    if (sums.length == 0) {
      sums = new ExactSum[width * SUMS + width - 1];
      Arrays.setAll(sums, _ -> new ExactSum());
      for (int at = 0; at < 2 * count; at += 2) {
        addPowers(few[at], few[at + 1]);
      }
      few = new double[0];
    }
  }

  private void addPowers(double x, double y) {
    addPowers(0, x);
    if (width == 2) {
      addPowers(SUMS, y);
      sums[2 * SUMS].add(term.one().times(x).times(y));
    }
  }

  private void addPowers(int first, double value) {
    sums[first + 1].add(value);
    term.one().times(value);
    for (int power = 2; power < SUMS; power++) {
      sums[first + power].add(term.times(value));
    }
  }

  void add(Moments summary) {
    beginSums();
    addPowers(0, summary);
    count += summary.count();
  }

  void add(PairMoments summary) {
    Moments x = summary.x();
    add(x);
    addPowers(SUMS, summary.y());
    sums[2 * SUMS].add(summary.products());
    sums[2 * SUMS].add(
        term.one().times((double) x.count()).times(x.mean()).times(summary.y().mean()));
  }

  /** Each value is the mean plus a distance, so its powers follow by the binomial theorem. */
  private void addPowers(int first, Moments summary) {
    double rows = (double) summary.count();
    double mean = summary.mean();
    if (!Double.isFinite(mean)) {
      addPowers(first, summary.sum());
      return;
    }
    sums[first].add(Math.fma(-rows, mean, summary.sum()));
    term.one().times(rows);
    for (int power = 1; power < SUMS; power++) {
      sums[first + power].add(term.times(mean));
    }
    sums[first + 2].add(summary.squares());
    sums[first + 3].add(term.one().times(3).times(summary.squares()).times(mean));
    sums[first + 4].add(term.times(2 * mean));
    sums[first + 3].add(summary.cubes());
    sums[first + 4].add(term.one().times(4).times(summary.cubes()).times(mean));
    sums[first + 4].add(summary.fourthPowers());
  }

  @Override
  public void merge(ExactMoments other) {
    if (other.sums.length == 0) {
      for (int at = 0; at < 2 * other.count; at += 2) {
        add(other.few[at], other.few[at + 1]);
      }
      return;
    }
    beginSums();
    for (int i = 0; i < sums.length; i++) {
      sums[i].add(other.sums[i]);
    }
    count += other.count;
  }

  @Override
  public byte[] encode() {
    if (sums.length == 0) {
      return bySteps();
    }
    if (width == 1) {
      return moments(0).encode();
    }
    BinaryFraction ofMeans = sums[1].exact().times(sums[SUMS + 1].exact());
    ExactSum products = sums[2 * SUMS];
    double central =
        products.isFinite() ? products.exact().times(count).minus(ofMeans).over(count) : Double.NaN;
    return new PairMoments(moments(0), moments(SUMS), central).encode();
  }

  private byte[] bySteps() {
    var pair = new PairMoments();
    for (int at = 0; at < 2 * count; at += 2) {
      if (width == 1) {
        pair.x().add(few[at]);
      } else {
        pair.add(few[at], few[at + 1]);
      }
    }
    return width == 1 ? pair.x().encode() : pair.encode();
  }

  private Moments moments(int first) {
    var sum = new ExactSum();
    sum.add(sums[first]);
    sum.add(sums[first + 1]);
    long n = count;
    BinaryFraction s1 = sums[first + 1].exact();
    BinaryFraction s2 = sums[first + 2].exact().times(n);
    BinaryFraction s3 = sums[first + 3].exact().times(n).times(n);
    BinaryFraction s4 = sums[first + 4].exact().times(n).times(n).times(n);
    BinaryFraction square = s1.times(s1);
    BinaryFraction third = s3.minus(s1.times(s2.times(3).minus(square.times(2))));
    BinaryFraction fourth =
        s4.minus(s1.times(s3.times(4).minus(s1.times(s2.times(6).minus(square.times(3))))));
    return new Moments(
        n,
        sum.value(),
        sums[first + 2].isFinite() ? s2.minus(square).over(n) : Double.NaN,
        sums[first + 3].isFinite() ? third.over(n, n) : Double.NaN,
        sums[first + 4].isFinite() ? fourth.over(n, n, n) : Double.NaN);
  }

  @Override
  public byte[] state() {
    int values = sums.length == 0 ? 2 * (int) count : 0;
    ByteBuffer head = ByteBuffer.allocate(2 + (1 + values) * Long.BYTES);
    head.put((byte) width).put((byte) sums.length).putLong(count);
    head.asDoubleBuffer().put(few, 0, values);
    var parts = new byte[1 + sums.length][];
    Arrays.setAll(parts, i -> i == 0 ? head.array() : sums[i - 1].state());
    return Summary.joined(parts);
  }

  static ExactMoments resume(ByteBuffer state) {
    var moments = new ExactMoments(state.get());
    moments.sums = new ExactSum[state.get()];
    moments.count = state.getLong();
    Arrays.setAll(moments.sums, _ -> ExactSum.read(state));
    moments.few = new double[state.remaining() / Double.BYTES];
    state.asDoubleBuffer().get(moments.few);
    return moments;
  }

  @Override
  public long retainedBytes() {
    // The sum of the k-th powers has about k times the digits of the first.
    return HEAD_BYTES
        + (long) Double.BYTES * few.length
        + (sums.length == 0 ? 0 : 2L * sums.length * sums[1].retainedBytes());
  }
}
