package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.PortableAccumulator;
import org.orrery.sql.function.RunningAccumulator;
import org.orrery.sql.function.StateTransfer;

/** {@code sum} and {@code avg} of integers: sums of 128 bits, results bigint or numeric. */
final class IntegerSumAccumulator extends ColumnAccumulator
    implements PortableAccumulator, RunningAccumulator {

  /** What comes out. */
  enum Result {
    BIGINT_SUM,
    NUMERIC_SUM,
    AVERAGE
  }

  private final Result kind;
  private final Int128Sums sums = new Int128Sums();
  private long[] counts = new long[0];

  IntegerSumAccumulator(Result kind) {
    this.kind = kind;
  }

  @Override
  void grow(int count) {
    counts = Arrays.copyOf(counts, count);
    sums.grow(count);
  }

  @Override
  void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    long[] values = ((LongVector) arguments[0]).values();
    for (int i = 0; i < count; i++) {
      int group = groups[i];
      sums.add(group, values[selection == null ? i : selection[i]]);
      counts[group]++;
    }
  }

  @Override
  void addRowsToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    long[] values = ((LongVector) arguments[0]).values();
    counts[group] += count;
    // Upper and lower halves are summed apart, so the loop needs no test for overflow.
    long lower = 0;
    long upper = 0;
    for (int i = 0; i < count; i++) {
      long value = values[selection == null ? i : selection[i]];
      lower += value & 0xffff_ffffL;
      upper += value >> 32;
    }
    sums.add(group, lower);
    sums.addProduct(group, upper, 1L << 32);
  }

  @Override
  public void addValue(Vector values, int row, int group) {
    sums.add(group, ((LongVector) values).getLong(row));
    counts[group]++;
  }

  @Override
  public boolean removeValue(Vector values, int row, int group) {
    sums.addProduct(group, ((LongVector) values).getLong(row), -1);
    counts[group]--;
    return true;
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    var from = (IntegerSumAccumulator) other;
    for (int i : sources) {
      sums.add(groups[i], from.sums, i);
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
    switch (kind) {
      case BIGINT_SUM -> ((LongVector) target).setLong(row, sums.asLong(group));
      case NUMERIC_SUM -> sums.writeSum(group, 0, (NumericVector) target, row);
      case AVERAGE -> sums.writeAverage(group, 0, counts[group], (NumericVector) target, row);
    }
  }

  @Override
  public long retainedBytes() {
    return sums.retainedBytes() + 8L * counts.length;
  }
}
