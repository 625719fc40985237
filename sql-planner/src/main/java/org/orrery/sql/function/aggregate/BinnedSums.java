package org.orrery.sql.function.aggregate;

import static java.lang.Double.doubleToRawLongBits;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * {@link BinarySums} that take many values at once, and several times as fast. A value is cut into
 * two whole multiples of units that all groups share, which are added as longs: the bins. The units
 * follow the greatest value so far. Digits below them go to the exact sums at once, and so do bins
 * that are full.
 *
 * @see <a href="https://doi.org/10.1109/ARITH.2013.9">Demmel and Nguyen, Fast Reproducible
 *     Floating-Point Summation</a>
 */
final class BinnedSums {

  /** A value is below 2 to this many upper units, and an upper unit has so many lower ones. */
  private static final int BIN_BITS = 50;

  /** A bin below this size has room for the values of a batch. */
  private static final long BIN_MAX = 1L << 62;

  /** Units grow by so many bits more than they must, because that empties all bins. */
  private static final int SPARE_BITS = 4;

  /** Between these exponents of values, neither units nor full bins leave the normal doubles. */
  private static final int EXPONENT_MIN = -900;

  private static final int EXPONENT_MAX = 990;

  /** Added to a number of units, this rounds it, and leaves it in the sum's lowest bits. */
  private static final double SHIFT = 0x1.8p52;

  private static final long LOW_BITS = (1 << 11) - 1;

  private final BinarySums sums = new BinarySums();

  /** The upper and the lower bin of each group; grows when it is used. */
  private long[] bins = new long[0];

  private int capacity;
  private boolean isSettled = true;

  /** All values are below this; 0 before the first. */
  private double ceiling;

  private double upperUnit;
  private double lowerUnit;

  void grow(int count) {
    capacity = count;
    sums.grow(count);
  }

  /**
   * Adds up to a batch of values, unless one is NaN or near the greatest doubles; then adds
   * nothing.
   *
   * @param groups the group of each value; null if {@code only} is the group of all
   */
  boolean addAll(int @Nullable [] groups, int only, double[] values, int count) {
    long bits = 0;
    for (int i = 0; i < count; i++) {
      bits = Math.max(bits, doubleToRawLongBits(values[i]) & Long.MAX_VALUE);
    }
    double greatest = Double.longBitsToDouble(bits);
    if (bits == 0 || Math.getExponent(greatest) > EXPONENT_MAX) {
      return bits == 0;
    }
    makeRoom(greatest);
    if (groups == null) {
      addToGroup(only, values, count);
    } else {
      addToGroups(groups, values, count);
    }
    return true;
  }

  private void makeRoom(double greatest) {
    if (greatest >= ceiling) {
      settle();
      int exponent = Math.max(EXPONENT_MIN, Math.getExponent(greatest)) + SPARE_BITS;
      ceiling = Math.scalb(1.0, exponent);
      upperUnit = Math.scalb(ceiling, -BIN_BITS);
      lowerUnit = Math.scalb(upperUnit, -BIN_BITS);
    }
    if (bins.length < 2 * capacity) {
      bins = Arrays.copyOf(bins, 2 * capacity);
    }
    isSettled = false;
  }

  /** The first loop has no branch, so that it runs on vectors. */
  private void addToGroup(int group, double[] values, int count) {
    double upperShift = SHIFT * upperUnit;
    double lowerShift = SHIFT * lowerUnit;
    long upperSum = -count * doubleToRawLongBits(upperShift);
    long lowerSum = -count * doubleToRawLongBits(lowerShift);
    long restBits = 0;
    for (int i = 0; i < count; i++) {
      double upper = values[i] + upperShift;
      double below = values[i] - (upper - upperShift);
      double lower = below + lowerShift;
      upperSum += doubleToRawLongBits(upper);
      lowerSum += doubleToRawLongBits(lower);
      restBits |= doubleToRawLongBits(below - (lower - lowerShift));
    }
    addToBins(group, upperSum, lowerSum);
    for (int i = 0; (restBits & Long.MAX_VALUE) != 0 && i < count; i++) {
      double below = values[i] - (values[i] + upperShift - upperShift);
      addRest(group, below - (below + lowerShift - lowerShift));
    }
  }

  private void addToGroups(int[] groups, double[] values, int count) {
    double upperShift = SHIFT * upperUnit;
    double lowerShift = SHIFT * lowerUnit;
    for (int i = 0; i < count; i++) {
      double upper = values[i] + upperShift;
      double below = values[i] - (upper - upperShift);
      double lower = below + lowerShift;
      addToBins(
          groups[i],
          doubleToRawLongBits(upper) - doubleToRawLongBits(upperShift),
          doubleToRawLongBits(lower) - doubleToRawLongBits(lowerShift));
      addRest(groups[i], below - (lower - lowerShift));
    }
  }

  private void addToBins(int group, long upper, long lower) {
    long upperBin = bins[2 * group] + upper;
    long lowerBin = bins[2 * group + 1] + lower;
    bins[2 * group] = upperBin;
    bins[2 * group + 1] = lowerBin;
    if (((upperBin + BIN_MAX) | (lowerBin + BIN_MAX)) < 0) {
      empty(group);
    }
  }

  private void addRest(int group, double rest) {
    if (rest != 0) {
      sums.add(group, rest);
    }
  }

  private void empty(int group) {
    for (int bin = 2 * group; bin <= 2 * group + 1; bin++) {
      double unit = bin == 2 * group ? upperUnit : lowerUnit;
      addRest(group, (double) (bins[bin] & ~LOW_BITS) * unit);
      addRest(group, (double) (bins[bin] & LOW_BITS) * unit);
      bins[bin] = 0;
    }
  }

  private void settle() {
    for (int group = 0; !isSettled && group < bins.length / 2; group++) {
      empty(group);
    }
    isSettled = true;
  }

  /** The sums without what is in the bins; to add single values to. */
  BinarySums beside() {
    return sums;
  }

  /** The sums of all values. */
  BinarySums settled() {
    settle();
    return sums;
  }

  long retainedBytes() {
    // Bins will take as much again when they are emptied.
    return 8L * bins.length + Math.max(8L * bins.length, sums.retainedBytes());
  }
}
