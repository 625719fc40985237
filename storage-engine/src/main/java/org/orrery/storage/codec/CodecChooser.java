package org.orrery.storage.codec;

/**
 * Chooses the codec of a stream of integers from exact sizes: CONST when all are equal, else the
 * smallest of RAW, FOR, DELTA-FOR and LINEAR-FOR, where DELTA-FOR must save a fifth over FOR,
 * because FOR keeps random access and decodes several times faster, and LINEAR-FOR, which is as
 * good, must save a tenth over FOR. A common FACTOR must save a tenth; its multiples are a stream
 * of their own, without a factor. Not thread-safe.
 */
final class CodecChooser {

  /** DELTA-FOR wins when its bytes × 5 ≤ FOR's bytes × 4. */
  private static final int DELTA_GAIN_NUMERATOR = 4;

  private static final int DELTA_GAIN_DENOMINATOR = 5;

  /** LINEAR-FOR wins over FOR when its bytes × 10 ≤ FOR's bytes × 9. */
  private static final int LINE_GAIN_NUMERATOR = 9;

  private static final int LINE_GAIN_DENOMINATOR = 10;

  /** Up to here RAW is taken at once: a small write has such a stream for each column. */
  private static final int UNWEIGHED_BYTES_MAX = 32;

  /** Streams of fewer bytes are not worth a look for a factor. */
  private static final int FACTOR_BYTES_MIN = 64;

  /** A line is first tried on every so many values; a prime, which no period of the data hides. */
  private static final int LINE_SAMPLE_STEP = 23;

  private final boolean isPart;
  private final PackWindow plain = new PackWindow();
  private final PackWindow differences = new PackWindow();
  private final PackWindow residuals = new PackWindow();
  private final long[] deltas = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final long[] distances = new long[BlockLimits.BLOCK_ROWS_MAX];

  private IntegerCodec codec = IntegerCodec.CONST;
  private FittedLine line = new FittedLine(0, 0, 0);
  private long min;
  private long factor;
  private int rawBytes;

  /**
   * A chooser.
   *
   * @param isPart whether the streams are parts of others
   */
  CodecChooser(boolean isPart) {
    this.isPart = isPart;
  }

  IntegerCodec codec() {
    return codec;
  }

  /** The window of the chosen FOR, DELTA-FOR or LINEAR-FOR. */
  PackWindow window() {
    return switch (codec) {
      case DELTA_FOR -> differences;
      case LINEAR_FOR -> residuals;
      case CONST, FOR, RAW, FACTOR, DICTIONARY, CHANGES -> plain;
    };
  }

  /** Differences of neighbours from index 1, after DELTA-FOR was chosen; index 0 is unspecified. */
  long[] deltas() {
    return deltas;
  }

  /** The line of LINEAR-FOR. */
  FittedLine line() {
    return line;
  }

  /** Distances from the line, after LINEAR-FOR was chosen. */
  long[] distances() {
    return distances;
  }

  /** The base of CONST, RAW and FACTOR. */
  long min() {
    return min;
  }

  /** The common factor of all distances from the base, after FACTOR was chosen. */
  long factor() {
    return factor;
  }

  /** Bytes a value takes in RAW. */
  int rawBytes() {
    return rawBytes;
  }

  /** Chooses for {@code values[0..count)}, {@code count} from 1 to 1,024. */
  void choose(long[] values, int count) {
    Extent extent = Extent.of(values, 0, count);
    min = extent.min();
    long max = extent.max();
    if (min == max) {
      codec = IntegerCodec.CONST;
      return;
    }
    rawBytes = (Long.SIZE - Long.numberOfLeadingZeros(max - min) + 7) / 8;
    if (rawBytes * count <= UNWEIGHED_BYTES_MAX) {
      codec = IntegerCodec.RAW;
      return;
    }
    plain.choose(values, 0, count, extent, Integer.MAX_VALUE);
    codec = IntegerCodec.FOR;
    int best = plain.bytes();
    int deltaBytesMax = best * DELTA_GAIN_NUMERATOR / DELTA_GAIN_DENOMINATOR;
    chooseDifferences(values, count, deltaBytesMax);
    if (differences.bytes() <= deltaBytesMax) {
      codec = IntegerCodec.DELTA_FOR;
      best = differences.bytes();
    }
    best = chooseLine(values, count, best);

    if (rawBytes * count < best) {
      codec = IntegerCodec.RAW;
      best = rawBytes * count;
    }
    boolean mayHaveFactor =
        !isPart
            && codec != IntegerCodec.RAW
            && best >= FACTOR_BYTES_MIN
            && window().width() > 0
            && max - min > 0;
    if (mayHaveFactor) {
      chooseFactor(values, count);
    }
  }

  /** Chooses CONST or FOR, and looks for no narrower window unless a sample suggests one. */
  void chooseQuickly(long[] values, int count) {
    Extent extent = Extent.of(values, 0, count);
    min = extent.min();
    codec = min == extent.max() ? IntegerCodec.CONST : IntegerCodec.FOR;
    plain.choose(values, 0, count, extent, -1);
  }

  private void chooseDifferences(long[] values, int count, int bytesMax) {
    subtractNeighbours(values, count, deltas);
    differences.choose(deltas, 1, count, Extent.of(deltas, 1, count), bytesMax);
  }

  private static void subtractNeighbours(long[] values, int count, long[] target) {
    // With one index throughout, the JVM makes vector instructions of the loop.
    System.arraycopy(values, 0, target, 1, count - 1);
    for (int i = 1; i < count; i++) {
      target[i] = values[i] - target[i];
    }
  }

  private int chooseLine(long[] values, int count, int best) {
    FittedLine candidate = FittedLine.along(values, count);
    if (!isWorthALine(sampleDistances(candidate, values, count), count, best)) {
      return best;
    }
    candidate.distances(values, count, distances);
    Extent extent = Extent.of(distances, 0, count);
    if (!isWorthALine(extent, count, best)) {
      return best;
    }
    residuals.choose(distances, 0, count, extent, Integer.MAX_VALUE);
    line = candidate;
    codec = IntegerCodec.LINEAR_FOR;
    return residuals.bytes();
  }

  /** The extent of a few distances from a line; the extent of all is no narrower. */
  private static Extent sampleDistances(FittedLine line, long[] values, int count) {
    long least = 0;
    long greatest = 0;
    for (int i = 0; i < count; i += LINE_SAMPLE_STEP) {
      long distance = values[i] - line.at(i);
      least = Math.min(least, distance);
      greatest = Math.max(greatest, distance);
    }
    return new Extent(least, greatest);
  }

  private boolean isWorthALine(Extent distances, int count, int best) {
    long range = distances.max() - distances.min();
    int bytes = PackWindow.packedBytes(count, Long.SIZE - Long.numberOfLeadingZeros(range));
    return range >= 0
        && (codec == IntegerCodec.FOR
            ? bytes * LINE_GAIN_DENOMINATOR <= best * LINE_GAIN_NUMERATOR
            : bytes <= best);
  }

  private void chooseFactor(long[] values, int count) {
    factor = commonFactor(values, count);
    int bits = Long.SIZE - 1 - Long.numberOfLeadingZeros(factor);
    if (bits > 0 && bits * 10 >= window().width()) {
      codec = IntegerCodec.FACTOR;
    }
  }

  /** Ends at the first value that shows there is none, so that most streams cost a few steps. */
  private long commonFactor(long[] values, int count) {
    long divisor = 0;
    for (int i = 0; i < count && divisor != 1; i++) {
      long a = values[i] - min;
      while (a != 0) {
        long rest = divisor % a;
        divisor = a;
        a = rest;
      }
    }
    return divisor;
  }
}
