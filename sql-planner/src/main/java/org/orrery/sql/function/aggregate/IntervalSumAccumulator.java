package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Interval;
import org.orrery.data.IntervalVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.PortableAccumulator;
import org.orrery.sql.function.StateTransfer;
import org.orrery.sql.function.time.TimeArithmetic;

/** {@code sum} and {@code avg} of intervals, part by part. */
final class IntervalSumAccumulator extends ColumnAccumulator implements PortableAccumulator {

  private static final Interval ZERO = new Interval(0, 0, 0);

  private final boolean isAverage;
  private Interval[] sums = new Interval[0];
  private long[] counts = new long[0];

  IntervalSumAccumulator(boolean isAverage) {
    this.isAverage = isAverage;
  }

  @Override
  void grow(int count) {
    int from = counts.length;
    counts = Arrays.copyOf(counts, count);
    sums = Arrays.copyOf(sums, count);
    Arrays.fill(sums, from, count, ZERO);
  }

  @Override
  void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    var input = (IntervalVector) arguments[0];
    for (int i = 0; i < count; i++) {
      addValue(groups[i], input.getInterval(selection == null ? i : selection[i]), 1);
    }
  }

  @Override
  void addRowsToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    var input = (IntervalVector) arguments[0];
    for (int i = 0; i < count; i++) {
      addValue(group, input.getInterval(selection == null ? i : selection[i]), 1);
    }
  }

  @Override
  public boolean removeValue(Vector values, int row, int group) {
    sums[group] = TimeArithmetic.minus(sums[group], ((IntervalVector) values).getInterval(row));
    counts[group]--;
    return true;
  }

  private void addValue(int group, Interval value, long count) {
    sums[group] = TimeArithmetic.plus(sums[group], value);
    counts[group] += count;
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    var from = (IntervalSumAccumulator) other;
    for (int i : sources) {
      addValue(groups[i], from.sums[i], from.counts[i]);
    }
  }

  @Override
  public void transfer(StateTransfer states) {
    states.longs(counts);
    states.objects(sums);
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      int group = firstGroup + row;
      if (counts[group] == 0) {
        target.setNull(row);
        continue;
      }
      Interval sum = sums[group];
      target.set(row, isAverage ? TimeArithmetic.divide(sum, (double) counts[group]) : sum);
    }
  }

  @Override
  public long retainedBytes() {
    return 40L * counts.length;
  }
}
