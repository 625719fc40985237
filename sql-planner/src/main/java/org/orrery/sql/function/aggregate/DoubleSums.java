package org.orrery.sql.function.aggregate;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.sql.function.StateTransfer;

/**
 * Sums of doubles that do not depend on the order of addition when the doubles are decimal numbers
 * of few digits, as measurements are: such a value is {@code mantissa / 10^scale} for a whole
 * mantissa below 2^52, and mantissas are summed as 128-bit integers. The scale is common to all
 * groups and grows when a value needs more decimals. Other values are summed apart with Neumaier's
 * compensation (error of a few ulp at most), infinities and NaN as they are.
 *
 * @see <a href="https://doi.org/10.1002/zamm.19740540106">Neumaier, Rundungsfehleranalyse einiger
 *     Verfahren zur Summation endlicher Summen</a>
 */
final class DoubleSums {

  /** Decimals that are tried; 10^15 is the largest power that leaves room below 2^52. */
  private static final int SCALE_MAX = 15;

  private static final double MANTISSA_MAX = 0x1p52;
  private static final long MANTISSA_LONG_MAX = 1L << 52;

  /** Sums of mantissas of fewer rows than this, each below 2^52, fit a long. */
  private static final int RUN_MAX = 2048;

  /** The bits of a long that a double may have no room for. */
  private static final long LOW_BITS = (1 << 11) - 1;

  private static final double[] POWERS = new double[SCALE_MAX + 1];

  static {
    double power = 1;
    for (int i = 0; i < POWERS.length; i++) {
      POWERS[i] = power;
      power *= 10;
    }
  }

  private final Int128Sums mantissas = new Int128Sums();
  private int scale;

  /** Whether a value was added that is no decimal. */
  private boolean hasOthers;

  private double[] others = new double[0];
  private double[] errors = new double[0];

  void grow(int count) {
    mantissas.grow(count);
    others = Arrays.copyOf(others, count);
    errors = Arrays.copyOf(errors, count);
  }

  void add(int group, double value) {
    double power = POWERS[scale];
    double mantissa = Math.rint(value * power);
    if (mantissa / power == value && Math.abs(mantissa) < MANTISSA_MAX) {
      mantissas.add(group, (long) mantissa);
    } else {
      addSlowly(group, value);
    }
  }

  /** Adds rows to one group. */
  void addAll(int group, double[] values, int @Nullable [] selection, int count) {
    for (int start = 0; start < count; start += RUN_MAX) {
      int end = Math.min(count, start + RUN_MAX);
      if (!addRun(group, values, selection, start, end)) {
        for (int i = start; i < end; i++) {
          add(group, values[selection == null ? i : selection[i]]);
        }
      }
    }
  }

  /** Adds decimals to one group: mantissas of numbers with {@code exponent} decimals. */
  void addAll(int group, int[] decimals, int exponent, int @Nullable [] selection, int count) {
    long sum = 0;
    if (selection == null) {
      for (int i = 0; i < count; i++) {
        sum += decimals[i];
      }
    } else {
      for (int i = 0; i < count; i++) {
        sum += decimals[selection[i]];
      }
    }
    addScaled(group, sum, factor(exponent));
  }

  /** Adds rows to one group if the vector has them as decimals; else adds nothing. */
  boolean addRange(int group, DoubleVector values, int first, int count) {
    long sum = values.sum(first, count);
    if (sum == DoubleVector.NO_SUM) {
      return false;
    }
    addScaled(group, sum, factor(values.exponent()));
    return true;
  }

  /** Adds decimals, the {@code i}th row's to {@code groups[i]}. */
  void addAll(int[] groups, int[] decimals, int exponent, int @Nullable [] selection, int count) {
    long factor = factor(exponent);
    for (int i = 0; i < count; i++) {
      addScaled(groups[i], decimals[selection == null ? i : selection[i]], factor);
    }
  }

  /** What mantissas of an exponent are multiplied by; the scale is no smaller afterwards. */
  private long factor(int exponent) {
    if (exponent > scale) {
      widen(exponent);
    }
    return (long) POWERS[scale - exponent];
  }

  private void addScaled(int group, long mantissa, long factor) {
    if (factor == 1) {
      mantissas.add(group, mantissa);
    } else {
      mantissas.addProduct(group, mantissa, factor);
    }
  }

  /** Adds a run if all its values are decimals of the current scale; else adds nothing. */
  private boolean addRun(
      int group, double[] values, int @Nullable [] selection, int start, int end) {
    if (scale == 0 && selection == null) {
      return addWholeRun(group, values, start, end);
    }
    double power = POWERS[scale];
    long sum = 0;
    boolean isExact = true;
    for (int i = start; i < end; i++) {
      double value = values[selection == null ? i : selection[i]];
      double mantissa = Math.rint(value * power);
      isExact &= mantissa / power == value;
      isExact &= Math.abs(mantissa) < MANTISSA_MAX;
      sum += (long) mantissa;
    }
    if (isExact) {
      mantissas.add(group, sum);
    }
    return isExact;
  }

  /** Adds a run of whole numbers, which takes neither a product nor a quotient for each. */
  private boolean addWholeRun(int group, double[] values, int start, int end) {
    long sum = 0;
    boolean isExact = true;
    for (int i = start; i < end; i++) {
      long mantissa = (long) values[i];
      isExact &= mantissa == values[i];
      isExact &= Math.abs(mantissa) < MANTISSA_LONG_MAX;
      sum += mantissa;
    }
    if (isExact) {
      mantissas.add(group, sum);
    }
    return isExact;
  }

  /** Takes values out that were added, if all sums are exact and stay so; else changes nothing. */
  boolean remove(int group, double[] values, int[] selection, int count) {
    long sum = 0;
    boolean isExact = !hasOthers && count <= RUN_MAX;
    for (int i = 0; i < count && isExact; i++) {
      double mantissa = Math.rint(values[selection[i]] * POWERS[scale]);
      isExact = isDecimal(values[selection[i]], scale) && Math.abs(mantissa) < MANTISSA_MAX / 2;
      sum += (long) mantissa;
    }
    if (isExact) {
      mantissas.add(group, -sum);
    }
    return isExact;
  }

  /** Whether no infinity or NaN was added to a group, and its sum has not overflowed. */
  boolean areFinite(int group) {
    return Double.isFinite(others[group]);
  }

  private void addSlowly(int group, double value) {
    int widest = SCALE_MAX;
    while (widest > scale && Math.abs(value) * POWERS[widest] >= MANTISSA_MAX / 2) {
      widest--;
    }
    // A decimal of fewer digits is one of the widest scale too, so most others stop here.
    if (!isDecimal(value, widest)) {
      addCompensated(group, value);
      return;
    }
    int wider = scale + 1;
    while (wider < widest && !isDecimal(value, wider)) {
      wider++;
    }
    if (wider > widest) {
      addCompensated(group, value);
      return;
    }
    widen(wider);
    mantissas.add(group, (long) Math.rint(value * POWERS[wider]));
  }

  private static boolean isDecimal(double value, int scale) {
    return Math.rint(value * POWERS[scale]) / POWERS[scale] == value;
  }

  private void addCompensated(int group, double value) {
    hasOthers = true;
    double before = others[group];
    double sum = before + value;
    others[group] = sum;
    if (Double.isFinite(sum)) {
      errors[group] += lostIn(before, value, sum);
    }
  }

  private void widen(int newScale) {
    BigInteger factor = BigInteger.TEN.pow(newScale - scale);
    for (int group = 0; group < others.length; group++) {
      BigInteger mantissa = mantissas.get(group);
      if (mantissa.signum() != 0) {
        mantissas.set(group, mantissa.multiply(factor));
      }
    }
    scale = newScale;
  }

  void merge(DoubleSums other, int otherGroup, int group) {
    if (other.scale > scale) {
      widen(other.scale);
    } else if (other.scale < scale) {
      other.widen(scale);
    }
    mantissas.add(group, other.mantissas, otherGroup);
    if (other.others[otherGroup] != 0) {
      addCompensated(group, other.others[otherGroup]);
    }
    errors[group] += other.errors[otherGroup];
  }

  void transfer(StateTransfer states) {
    scale = states.number(scale);
    mantissas.transfer(states);
    states.doubles(others, 1);
    states.doubles(errors, 1);
  }

  /** The sum, rounded once; infinite when it is past the doubles. */
  double get(int group) {
    double rest = others[group];
    if (!Double.isFinite(rest)) {
      return rest;
    }
    double error = errors[group];
    if (rest == 0 && error == 0) {
      return exact(group);
    }
    if (mantissas.fitsLong(group) && mantissas.asLong(group) == 0) {
      return rest + error;
    }
    return rounded(group, rest, error);
  }

  /**
   * The decimals of a group plus two doubles, rounded once. The sum is computed with about twice a
   * double's digits, and again with all digits only where that leaves the rounding in doubt.
   */
  private double rounded(int group, double rest, double error) {
    // The mantissa is whole + carry + lowBits, each of them an exact double.
    long lowBits = mantissas.asLong(group) & LOW_BITS;
    double lower = (double) (mantissas.asLong(group) - lowBits);
    double upper = mantissas.overflows(group) * 0x1p64;
    double whole = upper + lower;
    double carry = lostIn(upper, lower, whole);
    double power = POWERS[scale];
    double quotient = whole / power;
    double remainder = Math.fma(-quotient, power, whole);
    double sum = quotient + rest;
    double lost = lostIn(quotient, rest, sum);
    double tail = lost + error + (remainder + carry + lowBits) / power;
    double doubt =
        0x1p-48
            * (Math.abs(lost)
                + Math.abs(error)
                + (Math.abs(remainder) + Math.abs(carry) + lowBits) / power);
    if (Math.abs(upper) < 0x1p116 && sum + (tail - doubt) == sum + (tail + doubt)) {
      return sum + tail;
    }
    return new BigDecimal(mantissas.get(group), scale)
        .add(new BigDecimal(rest))
        .add(new BigDecimal(error))
        .doubleValue();
  }

  /** What rounding has taken from {@code sum = a + b}, exactly. */
  private static double lostIn(double a, double b, double sum) {
    return Math.abs(a) >= Math.abs(b) ? (a - sum) + b : (b - sum) + a;
  }

  private double exact(int group) {
    if (mantissas.fitsLong(group)) {
      long mantissa = mantissas.asLong(group);
      if (Math.abs(mantissa) <= 1L << 53 && mantissa != Long.MIN_VALUE) {
        // Both operands are exact, so the quotient is the rounded sum.
        return mantissa / POWERS[scale];
      }
    }
    return rounded(group, 0, 0);
  }

  long retainedBytes() {
    return mantissas.retainedBytes() + 16L * others.length;
  }
}
