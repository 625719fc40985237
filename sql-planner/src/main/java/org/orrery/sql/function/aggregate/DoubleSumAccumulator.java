package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.PortableAccumulator;
import org.orrery.sql.function.RunningAccumulator;
import org.orrery.sql.function.StateTransfer;
import org.orrery.sql.function.kernel.Errors;

/** {@code sum} and {@code avg} of float4 and float8. */
final class DoubleSumAccumulator extends ColumnAccumulator
    implements PortableAccumulator, RunningAccumulator {

  private final boolean isAverage;
  private final boolean isSingle;
  private final DoubleSums sums;
  private long[] counts = new long[0];

  /**
   * Makes an empty accumulator.
   *
   * @param isAverage whether the result is divided by the count
   * @param isSingle whether the values are float4, as their sum is then
   */
  DoubleSumAccumulator(boolean isAverage, boolean isSingle) {
    this.isAverage = isAverage;
    this.isSingle = isSingle;
    this.sums = new DoubleSums(isSingle);
  }

  @Override
  void grow(int count) {
    counts = Arrays.copyOf(counts, count);
    sums.grow(count);
  }

  @Override
  void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    var vector = (DoubleVector) arguments[0];
    int[] decimals = vector.mantissas();
    if (decimals != null) {
      sums.addAll(groups, decimals, vector.exponent(), selection, count);
      for (int i = 0; i < count; i++) {
        counts[groups[i]]++;
      }
      return;
    }
    double[] values = vector.values();
    for (int i = 0; i < count; i++) {
      int group = groups[i];
      sums.add(group, values[selection == null ? i : selection[i]]);
      counts[group]++;
    }
  }

  @Override
  void addRowsToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    var vector = (DoubleVector) arguments[0];
    counts[group] += count;
    int[] decimals = vector.mantissas();
    if (decimals != null) {
      sums.addAll(group, decimals, vector.exponent(), selection, count);
      return;
    }
    sums.addAll(group, vector.values(), selection, count);
  }

  @Override
  public boolean addRange(Vector[] arguments, int first, int count, int group) {
    boolean isAdded =
        arguments[0] instanceof DoubleVector vector
            && !vector.mayHaveNulls()
            && sums.addRange(group, vector, first, count);
    if (isAdded) {
      counts[group] += count;
    }
    return isAdded;
  }

  @Override
  public void addValue(Vector values, int row, int group) {
    sums.add(group, ((DoubleVector) values).getDouble(row));
    counts[group]++;
  }

  @Override
  public boolean removeValue(Vector values, int row, int group) {
    counts[group]--;
    return sums.remove(group, ((DoubleVector) values).getDouble(row));
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    var from = (DoubleSumAccumulator) other;
    for (int i : sources) {
      sums.merge(from.sums, i, groups[i]);
      counts[groups[i]] += from.counts[i];
    }
  }

  @Override
  public void transfer(StateTransfer states) {
    states.longs(counts);
    sums.transfer(states);
  }

  @Override
  public void result(int group, Vector target, int row) {
    if (counts[group] == 0) {
      target.setNull(row);
      return;
    }
    // PostgreSQL's sum begins with the first value, and its average with 0.
    boolean isNegativeZero = !isAverage && sums.negativeZeros(group) == counts[group];
    double sum = isNegativeZero ? -0.0 : sums.get(group);
    double value = isAverage ? sum / counts[group] : isSingle ? (float) sum : sum;
    if (Double.isInfinite(value) && sums.isFinite(group)) {
      throw Errors.floatOverflow();
    }
    ((DoubleVector) target).setDouble(row, value);
  }

  @Override
  public long retainedBytes() {
    return sums.retainedBytes() + 8L * counts.length;
  }
}
