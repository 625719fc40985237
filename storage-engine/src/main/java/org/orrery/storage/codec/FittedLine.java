package org.orrery.storage.codec;

/**
 * A straight line through a run of integers: the value at {@code i} is {@code first + step × i +
 * (fraction × i >> 20)}. Arithmetic wraps, so that any distances from it can be taken back.
 *
 * @param first value at 0
 * @param step whole part of the slope
 * @param fraction what the slope has beyond that, in 2^−20, 0 to 2^20 − 1
 */
record FittedLine(long first, long step, int fraction) {

  static final int FRACTION_BITS = 20;

  /**
   * A line along {@code values[0..count)}, {@code count} at least 2, from the first value: its
   * slope is that between the means of the two halves, which noise moves less than the ends'.
   */
  static FittedLine along(long[] values, int count) {
    int half = count / 2;
    // The difference is wrong only for values more than 2^54 apart, and any line is a valid one.
    double rise = sum(values, count - half, count) - sum(values, 0, half);
    double slope = rise / half / (count - half);
    double whole = Math.floor(slope);
    int fraction = (int) ((slope - whole) * (1 << FRACTION_BITS));
    return new FittedLine(
        values[0], (long) whole, Math.clamp(fraction, 0, (1 << FRACTION_BITS) - 1));
  }

  private static long sum(long[] values, int from, int end) {
    long sum = 0;
    for (int i = from; i < end; i++) {
      sum += values[i];
    }
    return sum;
  }

  /** The line's value at an index. */
  long at(int index) {
    return first + step * index + (((long) fraction * index) >> FRACTION_BITS);
  }

  /** Writes {@code values[i] − line(i)} to {@code target}. */
  void distances(long[] values, int count, long[] target) {
    for (int i = 0; i < count; i++) {
      target[i] = values[i] - at(i);
    }
  }

  /** Adds {@code line(i)} to {@code target[at + i]}. */
  void addTo(long[] target, int at, int count) {
    for (int i = 0; i < count; i++) {
      target[at + i] += at(i);
    }
  }
}
