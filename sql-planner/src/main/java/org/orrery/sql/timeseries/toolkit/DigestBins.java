package org.orrery.sql.timeseries.toolkit;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.orrery.sql.function.aggregate.ExactSum;

/**
 * Makes a {@link TDigest} that does not depend on the order of rows. Values that agree in their
 * leading bits share a bin. As many bits count as the number of bins allows, which the values alone
 * decide. At the end, a bin's values are taken to be spread evenly from its least to its greatest.
 */
final class DigestBins implements Summary<DigestBins> {
  private static final int BINS_FOR_GROUP = 16;
  private static final int BINS_MIN = 1 << 10;
  private static final int BINS_MAX = 1 << 24;
  private static final int WAITING_MAX = 512;
  private static final int HEAD_BYTES = 160;

  /** A bin is cut so finely that a group of the digest takes about this many slices. */
  private static final int SLICES_FOR_GROUP = 8;

  // The numbers of a bin. A part is one value, or one group of a digest that is rolled up.
  private static final int LEAST = 0;
  private static final int GREATEST = 1;
  private static final int WEIGHT = 2;
  private static final int PARTS = 3;
  private static final int WIDTH = 4;

  private final int sizeMax;
  private final ExactSum sum;
  private double least = Double.POSITIVE_INFINITY;
  private double greatest = Double.NEGATIVE_INFINITY;

  /** How many low bits of values do not count. */
  private int shift;

  /** Ascending, up to {@link #end}. */
  private double[] bins = new double[0];

  private int end;
  private double[] waiting = new double[8];
  private int waitingCount;

  DigestBins(int sizeMax) {
    this(sizeMax, new ExactSum());
  }

  private DigestBins(int sizeMax, ExactSum sum) {
    this.sizeMax = sizeMax;
    this.sum = sum;
  }

  void add(double value) {
    if (waitingCount == WAITING_MAX) {
      settle();
    }
    if (waitingCount == waiting.length) {
      waiting = Arrays.copyOf(waiting, 2 * waitingCount);
    }
    waiting[waitingCount++] = value;
    sum.add(value);
  }

  /** Adds a digest, whose groups ascend. */
  void add(double[] means, double[] weights, double total, double itsLeast, double itsGreatest) {
    var more = new double[WIDTH * means.length];
    for (int i = 0; i < means.length; i++) {
      set(more, i, means[i], weights[i]);
    }
    absorb(more, more.length, itsLeast, itsGreatest);
    sum.add(total);
  }

  private static void set(double[] target, int bin, double value, double weight) {
    target[WIDTH * bin + LEAST] = value;
    target[WIDTH * bin + GREATEST] = value;
    target[WIDTH * bin + WEIGHT] = weight;
    target[WIDTH * bin + PARTS] = 1;
  }

  private void settle() {
    if (waitingCount > 0) {
      Arrays.sort(waiting, 0, waitingCount);
      var more = new double[WIDTH * waitingCount];
      for (int i = 0; i < waitingCount; i++) {
        set(more, i, waiting[i], 1);
      }
      absorb(more, more.length, waiting[0], waiting[waitingCount - 1]);
      waitingCount = 0;
    }
  }

  /** Sorts bins in, from the end. */
  private void absorb(double[] more, int moreEnd, double itsLeast, double itsGreatest) {
    least = Math.min(least, itsLeast);
    greatest = Math.max(greatest, itsGreatest);
    if (bins.length < end + moreEnd) {
      bins = Arrays.copyOf(bins, end + moreEnd + end / 4);
    }
    int old = end;
    end += moreEnd;
    for (int left = moreEnd; left > 0; left -= WIDTH) {
      int from = old;
      while (from > 0 && Double.compare(bins[from - WIDTH], more[left - WIDTH]) > 0) {
        from -= WIDTH;
      }
      System.arraycopy(bins, from, bins, from + left, old - from);
      System.arraycopy(more, left - WIDTH, bins, from + left - WIDTH, WIDTH);
      old = from;
    }
    unite();
    while (end > WIDTH * Math.clamp((long) BINS_FOR_GROUP * sizeMax, BINS_MIN, BINS_MAX)) {
      shift++;
      unite();
    }
  }

  /** Makes one bin of neighbours that agree in the bits that count. */
  private void unite() {
    int last = 0;
    for (int at = WIDTH; at < end; at += WIDTH) {
      if (key(bins[at]) == key(bins[last])) {
        bins[last + GREATEST] = Math.max(bins[last + GREATEST], bins[at + GREATEST]);
        bins[last + WEIGHT] += bins[at + WEIGHT];
        bins[last + PARTS] += bins[at + PARTS];
      } else {
        last += WIDTH;
        for (int i = 0; i < WIDTH; i++) {
          bins[last + i] = bins[at + i];
        }
      }
    }
    end = Math.min(end, last + WIDTH);
  }

  private long key(double value) {
    return Double.doubleToRawLongBits(value) >> shift;
  }

  @Override
  public void merge(DigestBins other) {
    other.settle();
    shift = Math.max(shift, other.shift);
    absorb(other.bins, other.end, other.least, other.greatest);
    sum.add(other.sum);
  }

  @Override
  public byte[] encode() {
    settle();
    double all = 0;
    for (int at = 0; at < end; at += WIDTH) {
      all += bins[at + WEIGHT];
    }
    var digest = new TDigest(sizeMax, sum.value(), least, greatest);
    var means = new double[end / WIDTH];
    var weights = new double[means.length];
    int count = 0;
    double before = 0;
    for (int at = 0; at < end; at += WIDTH) {
      double parts = bins[at + PARTS];
      double each = bins[at + WEIGHT] / parts;
      double step = parts == 1 ? 0 : (bins[at + GREATEST] - bins[at + LEAST]) / (parts - 1);
      for (double from = 0; from < parts; count++) {
        double room = parts == 1 ? 0 : all * digest.limit(before / all) - before;
        double to = Math.min(parts, from + Math.max(1, Math.floor(room / SLICES_FOR_GROUP / each)));
        if (count == means.length) {
          means = Arrays.copyOf(means, 2 * count);
          weights = Arrays.copyOf(weights, 2 * count);
        }
        means[count] =
            Math.min(bins[at + GREATEST], bins[at + LEAST] + step * ((from + to - 1) / 2));
        weights[count] = Math.rint(each * to) - Math.rint(each * from);
        before += weights[count];
        from = to;
      }
    }
    digest.absorb(means, weights, count, all);
    return digest.encode();
  }

  @Override
  public byte[] state() {
    settle();
    ByteBuffer bytes = ByteBuffer.allocate((3 + end) * Long.BYTES);
    bytes.putInt(sizeMax).putInt(shift).putDouble(least).putDouble(greatest);
    bytes.asDoubleBuffer().put(bins, 0, end);
    return Summary.joined(sum.state(), bytes.array());
  }

  static DigestBins resume(ByteBuffer state) {
    ExactSum sum = ExactSum.read(state);
    var read = new DigestBins(state.getInt(), sum);
    read.shift = state.getInt();
    read.least = state.getDouble();
    read.greatest = state.getDouble();
    read.end = state.remaining() / Double.BYTES;
    read.bins = new double[read.end];
    state.asDoubleBuffer().get(read.bins);
    return read;
  }

  @Override
  public long retainedBytes() {
    return HEAD_BYTES + (long) Double.BYTES * (bins.length + waiting.length);
  }
}
