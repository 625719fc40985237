package org.orrery.sql.function.aggregate;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.function.StateTransfer;

/**
 * Exact sums of doubles for many groups. A sum is two doubles: the second takes what rounding loses
 * in the first. That is enough unless a group's values lie about nine powers of ten apart, or their
 * sum leaves the doubles. Only such a group gets a {@link FixedPointSum} for the rest.
 *
 * @see <a href="https://doi.org/10.1016/j.parco.2015.09.001">Collange et al., Numerical
 *     reproducibility for the parallel reduction on multi- and many-core architectures</a>
 */
final class BinarySums {
  /**
   * What 2^11 additions lose is below 2^22 last digits of the greatest value, and is a multiple of
   * the least value's last digit. So one double holds it if their exponents are no further apart.
   */
  private static final int EXPONENTS_APART_MAX = 30;

  /** Infinite or NaN if and only if such a value was added; nothing else counts then. */
  private double[] leading = new double[0];

  private double[] trailing = new double[0];

  /** Empty until a group needs one. */
  private @Nullable FixedPointSum[] rests = new FixedPointSum[0];

  private long restBytes;
  private int capacity;

  /** Lets there be so many groups. Most sums are all decimals, so arrays grow only when used. */
  void grow(int count) {
    capacity = count;
  }

  private void allocate() {
    leading = Arrays.copyOf(leading, capacity);
    trailing = Arrays.copyOf(trailing, capacity);
  }

  void add(int group, double value) {
    if (group >= leading.length) {
      allocate();
    }
    double sum = leading[group] + value;
    double lost = lostIn(leading[group], value, sum);
    double tail = trailing[group] + lost;
    double rest = lostIn(trailing[group], lost, tail);
    if (rest == 0) {
      leading[group] = sum;
      trailing[group] = tail;
    } else if (Double.isFinite(rest)) {
      leading[group] = sum;
      trailing[group] = tail;
      addToRest(group, rest);
    } else if (Double.isFinite(value) && isFinite(group)) {
      addToRest(group, value);
    } else {
      leading[group] = sum;
    }
  }

  /** Adds the first values of an array, 2,048 at most, none of which is zero. */
  void addAll(int group, double[] values, int count) {
    double sum = 0;
    double lost = 0;
    int least = Double.MAX_EXPONENT;
    int greatest = Double.MIN_EXPONENT;
    for (int i = 0; i < count; i++) {
      double next = sum + values[i];
      lost += lostIn(sum, values[i], next);
      sum = next;
      least = Math.min(least, Math.getExponent(values[i]));
      greatest = Math.max(greatest, Math.getExponent(values[i]));
    }
    if (count > 0 && greatest - least <= EXPONENTS_APART_MAX && Double.isFinite(lost)) {
      add(group, sum);
      add(group, lost);
      return;
    }
    for (int i = 0; i < count; i++) {
      add(group, values[i]);
    }
  }

  /** What rounding has taken from {@code sum = a + b}, exactly; not finite after an overflow. */
  static double lostIn(double a, double b, double sum) {
    double ofB = sum - a;
    return (a - (sum - ofB)) + (b - ofB);
  }

  private void addToRest(int group, double value) {
    FixedPointSum rest = needRest(group);
    long before = rest.retainedBytes();
    rest.add(value);
    restBytes += rest.retainedBytes() - before;
  }

  /** Adds a whole number of any size. */
  void add(int group, BigInteger whole) {
    addUnits(group, whole.shiftLeft(FixedPointSum.FRACTION_BITS));
  }

  private void addUnits(int group, BigInteger units) {
    FixedPointSum rest = needRest(group);
    long before = rest.retainedBytes();
    rest.add(units);
    restBytes += rest.retainedBytes() - before;
  }

  void merge(BinarySums other, int otherGroup, int group) {
    if (other.isEmpty(otherGroup)) {
      return;
    }
    add(group, other.leading(otherGroup));
    add(group, other.trailing(otherGroup));
    FixedPointSum more = other.rest(otherGroup);
    if (more != null) {
      FixedPointSum rest = needRest(group);
      long before = rest.retainedBytes();
      rest.add(more);
      restBytes += rest.retainedBytes() - before;
    }
  }

  private FixedPointSum needRest(int group) {
    FixedPointSum rest = rest(group);
    if (rest == null) {
      if (group >= rests.length) {
        rests = Arrays.copyOf(rests, capacity);
      }
      rest = new FixedPointSum();
      rests[group] = rest;
      restBytes += rest.retainedBytes();
    }
    return rest;
  }

  void transfer(StateTransfer states) {
    if (states.number(leading.length) != 0) {
      allocate();
      states.doubles(leading, 1);
      states.doubles(trailing, 1);
    }
    if (states.number(rests.length) == 0) {
      return;
    }
    @Nullable Object[] units = new Object[states.groups()];
    for (int group = 0; group < units.length; group++) {
      FixedPointSum rest = rest(group);
      units[group] = rest == null ? null : rest.units().toByteArray();
    }
    states.objects(units);
    for (int group = 0; group < units.length && states.isReading(); group++) {
      if (units[group] instanceof byte[] bytes) {
        addUnits(group, new BigInteger(bytes));
      }
    }
  }

  /** Whether all three parts of a sum are zero or absent. */
  boolean isEmpty(int group) {
    return leading(group) == 0 && trailing(group) == 0 && rest(group) == null;
  }

  /** Whether no infinity or NaN was added. */
  boolean isFinite(int group) {
    return Double.isFinite(leading(group));
  }

  /** The first part of a sum; all of it unless it {@link #isFinite}. */
  double leading(int group) {
    return group < leading.length ? leading[group] : 0;
  }

  /** The second part of a sum. */
  double trailing(int group) {
    return group < trailing.length ? trailing[group] : 0;
  }

  /** The third part of a sum, if it has one. */
  @Nullable FixedPointSum rest(int group) {
    return group < rests.length ? rests[group] : null;
  }

  /** A sum that {@link #isFinite}, with all its digits. */
  BigDecimal exact(int group) {
    BigDecimal sum = new BigDecimal(leading(group)).add(new BigDecimal(trailing(group)));
    FixedPointSum rest = rest(group);
    if (rest == null) {
      return sum;
    }
    BigInteger units = rest.units();
    int zeros = Math.clamp(units.getLowestSetBit(), 0, FixedPointSum.FRACTION_BITS);
    int places = FixedPointSum.FRACTION_BITS - zeros;
    // A half is five tenths.
    return sum.add(
        new BigDecimal(
            units.shiftRight(zeros).multiply(BigInteger.valueOf(5).pow(places)), places));
  }

  long retainedBytes() {
    return 16L * leading.length + 4L * rests.length + restBytes;
  }
}
