package org.orrery.storage.codec;

import java.util.Arrays;

/**
 * Doubles as places on a {@link Grid}, and as the differences between their bits and the bits of
 * the grid's numbers. So any double comes back, on whatever grid. Not thread-safe.
 *
 * @see <a href="https://arxiv.org/abs/2502.06112">Loncaric et al., Pcodec</a>, whose multiples of a
 *     float have no origin
 */
final class GridDoubles {
  /** The last bits of a double that are zeros if it has single precision. */
  static final int SINGLE_ZEROS = Double.PRECISION - Float.PRECISION;

  /** Pairs of neighbours in a sample. Neighbours are few steps apart. */
  private static final int SAMPLED_PAIRS = 24;

  /** Values that take more on their grid are also tried without it. */
  private static final int GOOD_BITS_MAX = 10;

  private static final double PLACE_MAX = 0x1p52;

  private final RepeatedIntegers integers;
  private final double[] sample = new double[2 * SAMPLED_PAIRS];
  private final long[] places = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final long[] corrections = new long[BlockLimits.BLOCK_ROWS_MAX];
  private int zeros;

  GridDoubles(RepeatedIntegers integers) {
    this.integers = integers;
  }

  /**
   * Appends {@code values[0..count)}, at least two.
   *
   * @return whether they take less than their mantissas would, which {@link DoubleSplit} seldom
   *     beats
   */
  boolean encode(double[] values, int count, EncodeBuffer target) {
    long all = 0;
    for (int i = 0; i < count; i++) {
      all |= Double.doubleToRawLongBits(values[i]);
    }
    zeros = Long.numberOfTrailingZeros(all) >= SINGLE_ZEROS ? SINGLE_ZEROS : 0;
    Grid grid = Grid.of(sample, takeSample(values, count), zeros > 0);
    int start = target.size();
    encodeOn(grid, values, count, target);
    if (grid.step() != 0 && RepeatedIntegers.bitsFrom(start, count, target) > GOOD_BITS_MAX) {
      int trial = target.size();
      encodeOn(Grid.NONE, values, count, target);
      target.keepSmaller(start, trial, 100);
    }
    return RepeatedIntegers.bitsFrom(start, count, target)
        < Double.PRECISION - Long.numberOfTrailingZeros(all);
  }

  private int takeSample(double[] values, int count) {
    int taken = 0;
    for (int i = 0; i < sample.length; i++) {
      double value = values[i / 2 * (count - 2) / (SAMPLED_PAIRS - 1) + i % 2];
      if (Double.isFinite(value)) {
        sample[taken++] = value;
      }
    }
    Arrays.sort(sample, 0, taken);
    return taken;
  }

  private void encodeOn(Grid grid, double[] values, int count, EncodeBuffer target) {
    target.putByte(ColumnEncoder.DOUBLE_GRID);
    target.putByte(zeros);
    target.putLong(Double.doubleToRawLongBits(grid.step()));
    for (int i = 0; i < count; i++) {
      corrections[i] = Double.doubleToRawLongBits(values[i]) >> zeros;
    }
    if (grid.step() != 0) {
      findPlaces(grid, values, count);
      target.putLong(Double.doubleToRawLongBits(grid.origin()));
      integers.encode(places, count, target);
      addNumbers(grid, places, count, zeros, -1, corrections);
    }
    integers.encode(corrections, count, target);
  }

  private void findPlaces(Grid grid, double[] values, int count) {
    double density = 1 / grid.step();
    long last = 0;
    for (int i = 0; i < count; i++) {
      double place = Math.rint((values[i] - grid.origin()) * density);
      last = Math.abs(place) < PLACE_MAX ? (long) place : last;
      places[i] = last;
    }
  }

  /**
   * Adds or subtracts the rounded bits of the grid's numbers. These are never NaN, whose bits
   * differ between machines.
   */
  private static void addNumbers(
      Grid grid, long[] places, int count, int zeros, long sign, long[] target) {
    long half = (1L << zeros) >> 1;
    for (int i = 0; i < count; i++) {
      target[i] += sign * ((Double.doubleToRawLongBits(grid.at(places[i])) + half) >> zeros);
    }
  }

  /** Reads what {@link #encode} wrote behind its first byte. */
  static void decode(
      DecodeCursor cursor,
      IntegerDecoder integers,
      int count,
      long[] places,
      long[] bits,
      double[] target) {
    int zeros = cursor.getByte();
    double step = Double.longBitsToDouble(cursor.getLong());
    var grid = new Grid(step == 0 ? 0 : Double.longBitsToDouble(cursor.getLong()), step);
    Corruption.check(
        zeros <= SINGLE_ZEROS && Double.isFinite(step) && Double.isFinite(grid.origin()), "grid");
    if (step != 0) {
      integers.open(cursor, count);
      integers.decode(places, 0);
    }
    integers.open(cursor, count);
    integers.decode(bits, 0);
    if (step != 0) {
      addNumbers(grid, places, count, zeros, 1, bits);
    }
    for (int i = 0; i < count; i++) {
      target[i] = Double.longBitsToDouble(bits[i] << zeros);
    }
  }
}
