package org.orrery.sql.function.aggregate;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.data.WideDecimal;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.PortableAccumulator;
import org.orrery.sql.function.RunningAccumulator;
import org.orrery.sql.function.StateTransfer;
import org.orrery.sql.function.kernel.Numerics;
import org.orrery.sql.function.kernel.SmallNumerics;

/**
 * {@code sum} and {@code avg} of numeric. Mantissas are brought to the largest scale of their group
 * and summed as 128-bit integers; everything else goes to a numeric per group.
 */
final class NumericSumAccumulator extends ColumnAccumulator
    implements PortableAccumulator, RunningAccumulator {

  private static final int NO_SCALE = -1;

  private static final int ROWS_A_GROUP_MIN = 8;

  /**
   * A sum that passes so many bits moves to its group's numeric, so a value of as many always fits.
   */
  private static final int VALUE_BITS_MAX = 122;

  private final boolean isAverage;
  private final Int128Sums sums = new Int128Sums();
  private final CommonScale common = new CommonScale();
  private int[] scales = new int[0];
  private @Nullable Numeric[] others = new Numeric[0];
  private long[] counts = new long[0];

  /** For each group a sum and a count of the current batch; zeros between batches. */
  private long[] partial = new long[0];

  NumericSumAccumulator(boolean isAverage) {
    this.isAverage = isAverage;
  }

  @Override
  void grow(int count) {
    int from = counts.length;
    sums.grow(count);
    counts = Arrays.copyOf(counts, count);
    others = Arrays.copyOf(others, count);
    scales = Arrays.copyOf(scales, count);
    Arrays.fill(scales, from, count, NO_SCALE);
  }

  @Override
  void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    var input = (NumericVector) arguments[0];
    boolean areFew = ROWS_A_GROUP_MIN * capacity() <= count;
    int scale = areFew ? SmallNumerics.summableScale(input, selection, count) : NO_SCALE;
    if (scale != NO_SCALE) {
      addToFewGroups(input.mantissas(), scale, selection, count, groups);
      return;
    }
    for (int i = 0; i < count; i++) {
      addValue(input, selection == null ? i : selection[i], groups[i]);
    }
  }

  /** Adds up the batch in plain longs first. */
  private void addToFewGroups(
      long[] mantissas, int scale, int @Nullable [] selection, int count, int[] groups) {
    if (partial.length < 2 * capacity()) {
      partial = new long[2 * capacity()];
    }
    long[] ofBatch = partial;
    for (int i = 0; i < count; i++) {
      ofBatch[2 * groups[i]] += mantissas[selection == null ? i : selection[i]];
      ofBatch[2 * groups[i] + 1]++;
    }
    for (int group = 0; group < capacity(); group++) {
      if (ofBatch[2 * group + 1] > 0) {
        addSum(group, ofBatch[2 * group], scale, ofBatch[2 * group + 1]);
      }
    }
    Arrays.fill(ofBatch, 0);
  }

  private void addSum(int group, long mantissa, int scale, long count) {
    counts[group] += count;
    if (scales[group] == scale) {
      sums.add(group, mantissa);
    } else if (!addRescaled(group, 0, mantissa, 1, scale)) {
      addOther(group, Numeric.of(BigDecimal.valueOf(mantissa, scale)));
    }
  }

  @Override
  void addRowsToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    var input = (NumericVector) arguments[0];
    if (common.read(input, selection, count)) {
      long[] mantissas = common.mantissas();
      long sum = 0;
      for (int i = 0; i < count; i++) {
        sum += mantissas[selection == null ? i : selection[i]];
      }
      addSum(group, sum, common.scale(), count);
      return;
    }
    for (int i = 0; i < count; i++) {
      addValue(input, selection == null ? i : selection[i], group);
    }
  }

  @Override
  public void addValue(Vector values, int row, int group) {
    var input = (NumericVector) values;
    if (input.isBig(row)) {
      counts[group]++;
      if (!addWide(group, input.wide(row), 1)) {
        addOther(group, input.getNumeric(row));
      }
    } else {
      addSum(group, input.mantissas()[row], input.scales()[row], 1);
    }
  }

  private boolean addWide(int group, @Nullable WideDecimal value, int sign) {
    return value != null
        && value.bits() <= VALUE_BITS_MAX
        && addRescaled(
            group,
            value.high() + (value.low() >>> 63),
            value.low(),
            value.isNegative() ? -sign : sign,
            value.scale());
  }

  /** Adds {@code sign × (high × 2^64 + low)} of any scale; false when the digits are too many. */
  private boolean addRescaled(int group, long high, long low, int sign, int scale) {
    int wider = Math.max(scale, scales[group]);
    long factor = SmallNumerics.shifted(1, wider - scale);
    int bits = high == 0 ? bits(Math.abs(low)) : Long.SIZE + bits(high);
    if (factor == SmallNumerics.TOO_LARGE || bits + bits(factor) > VALUE_BITS_MAX) {
      return false;
    }
    if (scales[group] != NO_SCALE && wider > scales[group]) {
      BigInteger sum = sums.get(group).multiply(BigInteger.TEN.pow(wider - scales[group]));
      if (sum.bitLength() > VALUE_BITS_MAX) {
        return false;
      }
      sums.set(group, sum);
    }
    scales[group] = wider;
    sums.addProduct(group, low, sign * factor);
    sums.addOverflows(group, high * sign * factor);
    keepRoom(group);
    return true;
  }

  private void keepRoom(int group) {
    if (Long.SIZE + bits(Math.abs(sums.overflows(group))) > VALUE_BITS_MAX) {
      addOther(group, Numeric.of(new BigDecimal(sums.get(group), scales[group])));
      sums.set(group, BigInteger.ZERO);
    }
  }

  private static int bits(long magnitude) {
    return Long.SIZE - Long.numberOfLeadingZeros(magnitude);
  }

  private void addOther(int group, Numeric value) {
    Numeric before = others[group];
    others[group] = before == null ? value : Numerics.add(before, value);
  }

  /** Takes a finite value out of a group. The sum keeps its scale. */
  void subtract(NumericVector input, int row, int group) {
    if (input.isBig(row) || input.mantissas()[row] == Long.MIN_VALUE) {
      counts[group]--;
      if (!addWide(group, input.wide(row), -1)) {
        addOther(group, Numeric.of(input.getNumeric(row).value().negate()));
      }
    } else {
      addSum(group, -input.mantissas()[row], input.scales()[row], -1);
    }
  }

  /** Lowers the scale of a group's sum, whose further digits are zeros. */
  void narrow(int group, int scale) {
    Numeric total = total(group);
    if (!total.isFinite()) {
      return;
    }
    BigDecimal sum = total.value().setScale(scale, RoundingMode.UNNECESSARY);
    boolean isSmall = sum.unscaledValue().bitLength() < Long.SIZE;
    sums.set(group, isSmall ? sum.unscaledValue() : BigInteger.ZERO);
    scales[group] = isSmall ? scale : NO_SCALE;
    others[group] = isSmall ? null : Numeric.of(sum);
  }

  private Numeric total(int group) {
    Numeric sum =
        scales[group] == NO_SCALE
            ? Numeric.ZERO
            : Numeric.of(new BigDecimal(sums.get(group), scales[group]));
    Numeric rest = others[group];
    return rest == null ? sum : Numerics.add(sum, rest);
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    var from = (NumericSumAccumulator) other;
    for (int i : sources) {
      int group = groups[i];
      counts[group] += from.counts[i];
      if (from.scales[i] != NO_SCALE) {
        if (scales[group] == NO_SCALE || scales[group] == from.scales[i]) {
          scales[group] = from.scales[i];
          sums.add(group, from.sums, i);
          keepRoom(group);
        } else {
          addOther(group, Numeric.of(new BigDecimal(from.sums.get(i), from.scales[i])));
        }
      }
      Numeric rest = from.others[i];
      if (rest != null) {
        addOther(group, rest);
      }
    }
  }

  @Override
  public void transfer(StateTransfer states) {
    states.longs(counts);
    states.ints(scales);
    sums.transfer(states);
    states.objects(others);
  }

  @Override
  public void result(int group, Vector target, int row) {
    if (counts[group] == 0) {
      target.setNull(row);
    } else if (others[group] != null) {
      Numeric total = total(group);
      ((NumericVector) target)
          .setNumeric(row, isAverage ? Numerics.divide(total, Numeric.of(counts[group])) : total);
    } else if (isAverage) {
      sums.writeAverage(group, scales[group], counts[group], (NumericVector) target, row);
    } else {
      sums.writeSum(group, scales[group], (NumericVector) target, row);
    }
  }

  @Override
  public long retainedBytes() {
    return sums.retainedBytes() + 20L * counts.length;
  }
}
