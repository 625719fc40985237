package org.orrery.sql.function.aggregate;

import static org.orrery.sql.function.aggregate.BinarySums.lostIn;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.sql.function.StateTransfer;

/**
 * Sums of doubles that do not depend on the order of addition, or on how values are split and
 * merged. Each value stands for one real number, these are added exactly, and the sum is rounded
 * once.
 *
 * <p>A double that is nearest to a short decimal, as measurements are, stands for that decimal:
 * {@code mantissa / 10^scale}. Segments hold such mantissas, and they are summed as 128-bit
 * integers. Their scale is common to all groups and grows when a value needs more decimals. Any
 * other double stands for itself, and goes to {@link BinarySums}. What a value stands for depends
 * on the value alone, never on the common scale. A float4 stands for itself, because it is a short
 * decimal only by chance.
 */
final class DoubleSums {
  /** Decimals that are tried; 10^15 is the largest power that leaves room below 2^51. */
  private static final int SCALE_MAX = 15;

  /** Up to here a product with a power of ten is rounded to the right mantissa. */
  private static final double MANTISSA_MAX = 0x1p51;

  /**
   * Above this many bits the whole part of a sum leaves the mantissas, long before they overflow.
   */
  private static final int SUM_BITS_MAX = 112;

  private static final long NEGATIVE_ZERO = Double.doubleToRawLongBits(-0.0);

  /** Sums of mantissas of fewer rows than this, each below 2^51, fit a long. */
  private static final int RUN_MAX = 2048;

  /** Fewer values are added one by one, not sorted into decimals and others first. */
  private static final int SORTED_MIN = 16;

  /** The bits of a long that a double may have no room for. */
  private static final long LOW_BITS = (1 << 11) - 1;

  /** A run of float4 has an exact sum in a double if their exponents are no further apart. */
  private static final int SINGLE_EXPONENTS_MAX =
      Double.PRECISION - Float.PRECISION - Integer.numberOfTrailingZeros(RUN_MAX);

  private static final double[] POWERS = new double[SCALE_MAX + 1];

  /**
   * For each scale, the power of two below which its decimals are short. All numbers of up to 15
   * digits are.
   */
  private static final double[] LIMITS = new double[SCALE_MAX + 1];

  /** For each binary exponent from 0 on, the widest scale whose limit is above such values. */
  private static final int[] WIDEST = new int[Math.getExponent(MANTISSA_MAX)];

  /** The power of that scale by the stored bits of any exponent; NaN where there is none. */
  private static final double[] WIDEST_POWERS = new double[2 * Double.MAX_EXPONENT + 2];

  static {
    double power = 1;
    for (int scale = 0; scale <= SCALE_MAX; scale++) {
      int exponent = Math.getExponent(MANTISSA_MAX / power);
      POWERS[scale] = power;
      LIMITS[scale] = Math.scalb(1.0, exponent);
      Arrays.fill(WIDEST, 0, exponent, scale);
      power *= 10;
    }
    for (int stored = 0; stored < WIDEST_POWERS.length; stored++) {
      int exponent = Math.max(0, stored - Double.MAX_EXPONENT);
      WIDEST_POWERS[stored] = exponent < WIDEST.length ? POWERS[WIDEST[exponent]] : Double.NaN;
    }
  }

  private final Int128Sums mantissas = new Int128Sums();
  private final BinarySums others = new BinarySums();
  private final boolean isOfSingles;
  private int scale;
  private int capacity;

  /** Whether the last value was no decimal; the next one is probably none either. */
  private boolean wasOther;

  /** How many values of each group are -0; empty until there is one. */
  private long[] negativeZeros = new long[0];

  /** What {@link #sort} has found. */
  private double[] decimalValues = {};

  private double[] otherValues = decimalValues;

  /** For each scale a sum of mantissas; zeros between runs. */
  private long[] ofScales = {};

  /** Sums of float8, or of float4. */
  DoubleSums(boolean isOfSingles) {
    this.isOfSingles = isOfSingles;
  }

  void grow(int count) {
    capacity = count;
    mantissas.grow(count);
    others.grow(count);
  }

  void add(int group, double value) {
    if (isOfSingles && value != 0) {
      others.add(group, value);
      return;
    }
    double mantissa = Math.rint(value * POWERS[scale]);
    if (!wasOther && isMantissa(mantissa, value, POWERS[scale], LIMITS[scale])) {
      mantissas.add(group, (long) mantissa);
    } else {
      addAny(group, value);
    }
  }

  /** Whether a value is a short decimal with this mantissa. Adding zero tells -0 from 0. */
  @SuppressWarnings("ShortCircuitBoolean") // loops have no branch
  private static boolean isMantissa(double mantissa, double value, double power, double limit) {
    return Double.doubleToRawLongBits((mantissa + 0.0) / power) == Double.doubleToRawLongBits(value)
        & Math.abs(value) < limit;
  }

  /** Adds rows to one group. */
  void addAll(int group, double[] values, int @Nullable [] selection, int count) {
    for (int start = 0; start < count; start += RUN_MAX) {
      int end = Math.min(count, start + RUN_MAX);
      boolean isAdded =
          isOfSingles
              ? addSingles(group, values, selection, start, end)
              : !wasOther && addRun(group, values, selection, start, end);
      if (!isAdded && !isOfSingles && end - start >= SORTED_MIN) {
        int decimalCount = sort(values, selection, start, end);
        addDecimals(group, decimalCount);
        others.addAll(group, otherValues, end - start - decimalCount);
        wasOther = decimalCount < end - start;
      } else if (!isAdded) {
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
    widen(exponent);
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
    double power = POWERS[scale];
    double limit = LIMITS[scale];
    double first = values[selection == null ? start : selection[start]];
    if (!isMantissa(Math.rint(first * power), first, power, limit)) {
      return false;
    }
    if (scale == 0 && selection == null) {
      return addWholeRun(group, values, start, end);
    }
    long sum = 0;
    boolean isExact = true;
    for (int i = start; i < end; i++) {
      double value = values[selection == null ? i : selection[i]];
      double mantissa = Math.rint(value * power);
      isExact &= isMantissa(mantissa, value, power, limit);
      sum += (long) mantissa;
    }
    if (isExact) {
      mantissas.add(group, sum);
    }
    return isExact;
  }

  /**
   * Sorts values into decimals, whose number it returns, and others. A tenth of random doubles are
   * decimals, and half of all computed ones, so a branch would often be mispredicted.
   */
  private int sort(double[] values, int @Nullable [] selection, int start, int end) {
    if (decimalValues.length < end - start) {
      decimalValues = new double[Math.max(end - start, 2 * decimalValues.length)];
      otherValues = new double[decimalValues.length];
      ofScales = new long[POWERS.length];
    }
    double[] decimals = decimalValues;
    double[] rest = otherValues;
    int count = end - start;
    for (int i = 0; i < count; i++) {
      rest[i] = values[selection == null ? start + i : selection[start + i]];
      decimals[i] = WIDEST_POWERS[Math.getExponent(rest[i]) + Double.MAX_EXPONENT];
    }
    missesOf(rest, count, decimals);
    int found = 0;
    for (int i = 0; i < count; i++) {
      double value = rest[i];
      long miss = Double.doubleToRawLongBits(decimals[i]) & Long.MAX_VALUE;
      decimals[found] = value;
      rest[i - found] = value;
      found += (int) ((miss - 1) >>> (Long.SIZE - 1));
    }
    return found;
  }

  /** Replaces each power of ten by how far the value is from a decimal. Compiles to vector code. */
  private static void missesOf(double[] values, int count, double[] powers) {
    for (int i = 0; i < count; i++) {
      powers[i] = Math.rint(values[i] * powers[i]) / powers[i] - values[i];
    }
  }

  /** Adds the first {@link #decimalValues}, each by its mantissa of the widest scale. */
  private void addDecimals(int group, int count) {
    int scales = 0;
    for (int i = 0; i < count; i++) {
      double value = decimalValues[i];
      int widest = WIDEST[Math.max(0, Math.getExponent(value))];
      ofScales[widest] += (long) Math.rint(value * POWERS[widest]);
      scales |= 1 << widest;
      if (Double.doubleToRawLongBits(value) == NEGATIVE_ZERO) {
        addNegativeZeros(group, 1);
      }
    }
    for (; scales != 0; scales &= scales - 1) {
      int exponent = Integer.numberOfTrailingZeros(scales);
      long sum = ofScales[exponent];
      ofScales[exponent] = 0;
      for (; exponent > scale && sum % 10 == 0; exponent--) {
        sum /= 10;
      }
      addScaled(group, sum, factor(exponent));
      keepRoom(group);
    }
  }

  /** Adds a run of float4 if none is -0 and a double holds their sum exactly; else adds nothing. */
  private boolean addSingles(
      int group, double[] values, int @Nullable [] selection, int start, int end) {
    double sum = 0;
    int least = Double.MAX_EXPONENT;
    int greatest = Double.MIN_EXPONENT;
    for (int i = start; i < end; i++) {
      double value = values[selection == null ? i : selection[i]];
      int exponent = Math.getExponent(value);
      sum += value;
      least = Math.min(least, Double.doubleToRawLongBits(value) == 0 ? least : exponent);
      greatest = Math.max(greatest, exponent);
    }
    boolean isExact = least >= Double.MIN_EXPONENT && greatest - least <= SINGLE_EXPONENTS_MAX;
    if (isExact) {
      others.add(group, sum);
    }
    return isExact;
  }

  /** Adds a run of whole numbers, which takes neither a product nor a quotient for each. */
  private boolean addWholeRun(int group, double[] values, int start, int end) {
    long sum = 0;
    boolean isExact = true;
    for (int i = start; i < end; i++) {
      long mantissa = (long) values[i];
      isExact &=
          Double.doubleToRawLongBits((double) mantissa) == Double.doubleToRawLongBits(values[i]);
      isExact &= Math.abs(values[i]) < MANTISSA_MAX;
      sum += mantissa;
    }
    if (isExact) {
      mantissas.add(group, sum);
    }
    return isExact;
  }

  /** Takes a value out that was added, if the group {@link #isFinite}; else changes nothing. */
  boolean remove(int group, double value) {
    if (!isFinite(group)) {
      return false;
    }
    if (value != 0) {
      add(group, -value);
    } else if (Double.doubleToRawLongBits(value) == NEGATIVE_ZERO) {
      addNegativeZeros(group, -1);
    }
    return true;
  }

  /** Whether no infinity or NaN was added to a group. */
  boolean isFinite(int group) {
    return others.isFinite(group);
  }

  /** How many values of a group are -0. */
  long negativeZeros(int group) {
    return group < negativeZeros.length ? negativeZeros[group] : 0;
  }

  private void addNegativeZeros(int group, long count) {
    if (group >= negativeZeros.length) {
      negativeZeros = Arrays.copyOf(negativeZeros, capacity);
    }
    negativeZeros[group] += count;
  }

  private void addAny(int group, double value) {
    int exponent = Math.max(0, Math.getExponent(value));
    // A decimal of fewer digits is one of the widest scale too, so one test decides.
    if (exponent < WIDEST.length && isDecimal(value, WIDEST[exponent])) {
      addDecimal(group, value, WIDEST[exponent]);
    } else {
      wasOther = true;
      others.add(group, value);
    }
  }

  private void addDecimal(int group, double value, int widest) {
    wasOther = false;
    if (Double.doubleToRawLongBits(value) == NEGATIVE_ZERO) {
      addNegativeZeros(group, 1);
    } else if (widest < scale) {
      mantissas.addProduct(
          group, (long) Math.rint(value * POWERS[widest]), (long) POWERS[scale - widest]);
      keepRoom(group);
    } else {
      int wider = scale;
      while (wider < widest && !isDecimal(value, wider)) {
        wider++;
      }
      widen(wider);
      mantissas.add(group, (long) Math.rint(value * POWERS[scale]));
    }
  }

  private static boolean isDecimal(double value, int scale) {
    return Math.rint(value * POWERS[scale]) / POWERS[scale] == value;
  }

  private void widen(int newScale) {
    if (newScale <= scale) {
      return;
    }
    BigInteger factor = BigInteger.TEN.pow(newScale - scale);
    scale = newScale;
    for (int group = 0; group < capacity; group++) {
      if (hasDecimals(group)) {
        setMantissa(group, mantissas.get(group).multiply(factor));
      }
    }
  }

  private void keepRoom(int group) {
    if (Math.abs(mantissas.overflows(group)) > 1L << (SUM_BITS_MAX - Long.SIZE)) {
      setMantissa(group, mantissas.get(group));
    }
  }

  private void setMantissa(int group, BigInteger mantissa) {
    if (mantissa.bitLength() <= SUM_BITS_MAX) {
      mantissas.set(group, mantissa);
      return;
    }
    BigInteger[] wholeAndFraction = mantissa.divideAndRemainder(BigInteger.TEN.pow(scale));
    others.add(group, wholeAndFraction[0]);
    mantissas.set(group, wholeAndFraction[1]);
  }

  private boolean hasDecimals(int group) {
    return !mantissas.fitsLong(group) || mantissas.asLong(group) != 0;
  }

  void merge(DoubleSums other, int otherGroup, int group) {
    widen(other.scale);
    other.widen(scale);
    mantissas.add(group, other.mantissas, otherGroup);
    keepRoom(group);
    others.merge(other.others, otherGroup, group);
    if (other.negativeZeros(otherGroup) != 0) {
      addNegativeZeros(group, other.negativeZeros(otherGroup));
    }
  }

  void transfer(StateTransfer states) {
    scale = states.number(scale);
    mantissas.transfer(states);
    others.transfer(states);
    if (states.number(negativeZeros.length) != 0) {
      negativeZeros = Arrays.copyOf(negativeZeros, capacity);
      states.longs(negativeZeros);
    }
  }

  /** The sum, rounded once; infinite when it is past the doubles, and never -0. */
  double get(int group) {
    if (others.isEmpty(group)) {
      return ofDecimals(group);
    }
    if (!isFinite(group)) {
      // NaNs differ in their bits, and a sum of two has the first one's.
      return Double.isNaN(others.leading(group)) ? Double.NaN : others.leading(group);
    }
    if (!hasDecimals(group) && others.rest(group) == null) {
      return others.leading(group) + others.trailing(group);
    }
    return rounded(group);
  }

  /**
   * All parts of a group's sum, rounded once. The sum is computed with about twice a double's
   * digits, and again with all digits only where that leaves the rounding in doubt.
   */
  private double rounded(int group) {
    // The mantissa is whole + carry + lowBits, each of them an exact double.
    long lowBits = mantissas.asLong(group) & LOW_BITS;
    double lower = (double) (mantissas.asLong(group) - lowBits);
    double upper = mantissas.overflows(group) * 0x1p64;
    double whole = upper + lower;
    double carry = lostIn(upper, lower, whole);
    double power = POWERS[scale];
    double quotient = whole / power;
    double remainder = Math.fma(-quotient, power, whole);
    double sum = quotient + others.leading(group);
    double lost = lostIn(quotient, others.leading(group), sum);
    double trailing = others.trailing(group);
    double tail = lost + trailing + (remainder + carry + lowBits) / power;
    double doubt =
        0x1p-48
            * (Math.abs(lost)
                + Math.abs(trailing)
                + (Math.abs(remainder) + Math.abs(carry) + lowBits) / power);
    FixedPointSum rest = others.rest(group);
    if (rest != null) {
      tail += rest.estimate();
      doubt += rest.doubt();
    }
    if (Double.isFinite(tail) && sum + (tail - doubt) == sum + (tail + doubt)) {
      return sum + tail;
    }
    return new BigDecimal(mantissas.get(group), scale).add(others.exact(group)).doubleValue();
  }

  private double ofDecimals(int group) {
    if (mantissas.fitsLong(group)) {
      long mantissa = mantissas.asLong(group);
      if (Math.abs(mantissa) <= 1L << 53 && mantissa != Long.MIN_VALUE) {
        // Both operands are exact, so the quotient is the rounded sum.
        return mantissa / POWERS[scale];
      }
    }
    return rounded(group);
  }

  long retainedBytes() {
    return mantissas.retainedBytes()
        + others.retainedBytes()
        + 8L * negativeZeros.length
        + 16L * decimalValues.length;
  }
}
