package org.orrery.storage.codec;

import java.util.Arrays;

/**
 * The numbers {@code origin + k × step} for whole k. Many measurements lie within a rounding of
 * such numbers: decimals in single precision, a converter's counts times a factor, values in
 * another unit. A grid is guessed from a sample. A wrong guess only costs space.
 */
record Grid(double origin, double step) {
  /** The grid of values that have none: all its numbers are 0. */
  static final Grid NONE = new Grid(0, 0);

  /** A step must be so many times the doubt about a value's place. */
  private static final int CLEARANCE = 4;

  /** Sums and differences of decimals in double precision keep at least this much of it. */
  private static final double COMPUTED_ERROR = 0x1p-36;

  /** The number at a place. */
  double at(long place) {
    return origin + (double) place * step;
  }

  /** The grid of {@code sample[0..count)}, which are finite and ascend, or {@link #NONE}. */
  static Grid of(double[] sample, int count, boolean isSingle) {
    if (count < 2) {
      return NONE;
    }
    double greatest = Math.max(-sample[0], sample[count - 1]);
    double precision = isSingle ? 0x1p-23 : COMPUTED_ERROR;
    double stepMin = (isSingle ? 1 : CLEARANCE * CLEARANCE) * CLEARANCE * precision * greatest;
    double power = 1;
    for (int digits = 0; digits <= Decimalizer.EXPONENT_MAX && 1 / power >= stepMin; digits++) {
      if (areNearDecimals(sample, count, power, precision)) {
        return new Grid(0, 1 / power);
      }
      power *= 10;
    }
    return ofDistances(
        sample,
        count,
        2 * (isSingle ? Math.ulp((float) greatest) : CLEARANCE * Math.ulp(greatest)));
  }

  private static boolean areNearDecimals(
      double[] sample, int count, double power, double precision) {
    for (int i = 0; i < count; i++) {
      double scaled = sample[i] * power;
      if (Math.abs(scaled - Math.rint(scaled)) > precision * Math.abs(scaled)) {
        return false;
      }
    }
    return true;
  }

  /** Finds the step in the distances of the values, each of which may be wrong by {@code error}. */
  private static Grid ofDistances(double[] sample, int count, double error) {
    double[] gaps = new double[count - 1];
    for (int i = 1; i < count; i++) {
      gaps[i - 1] = sample[i] - sample[i - 1];
    }
    // Short distances tell the step, and each longer one makes it more exact.
    Arrays.sort(gaps);
    var divisor = new CommonDivisor(error);
    for (double gap : gaps) {
      if (!divisor.add(gap)) {
        return NONE;
      }
    }
    for (int i = 1; i < count; i++) {
      if (!divisor.add(sample[i] - sample[0])) {
        return NONE;
      }
    }
    double step = divisor.value;
    if (step == 0) {
      return NONE;
    }
    // A grid through zero stays exact for values near zero, whose last bits are finer.
    boolean hasZero =
        divisor.add(Math.max(-sample[0], sample[count - 1])) && divisor.value > 0.75 * step;
    return hasZero ? new Grid(0, divisor.value) : new Grid(sample[0], step);
  }

  /** Euclid's algorithm for lengths that are known up to an error. */
  private static final class CommonDivisor {
    private final double error;

    /** 0 before the first length. */
    private double value;

    private double doubt;

    CommonDivisor(double error) {
      this.error = error;
    }

    /** False if the errors leave no divisor that is sure. */
    boolean add(double length) {
      if (length <= error) {
        return true;
      }
      if (value == 0) {
        value = length;
        doubt = error;
      }
      double dividend = length;
      double dividendDoubt = error;
      while (true) {
        double quotient = Math.rint(dividend / value);
        double rest = Math.abs(dividend - quotient * value);
        double restDoubt = dividendDoubt + quotient * doubt;
        if (!Double.isFinite(rest) || CLEARANCE * restDoubt >= value) {
          return false;
        }
        if (rest <= restDoubt) {
          break;
        }
        dividend = value;
        dividendDoubt = doubt;
        value = rest;
        doubt = restDoubt;
      }
      double steps = Math.rint(length / value);
      if (steps * doubt > error) {
        value = length / steps;
        doubt = error / steps;
      }
      return true;
    }
  }
}
