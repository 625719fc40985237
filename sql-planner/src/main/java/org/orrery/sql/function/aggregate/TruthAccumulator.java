package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.PortableAccumulator;
import org.orrery.sql.function.StateTransfer;

/** {@code bool_and} and {@code bool_or} by counts, so that rows can leave a window's frame. */
final class TruthAccumulator extends ColumnAccumulator implements PortableAccumulator {
  private final boolean isAll;
  private long[] counts = new long[0];
  private long[] trueCounts = new long[0];

  TruthAccumulator(boolean isAll) {
    this.isAll = isAll;
  }

  @Override
  void grow(int count) {
    counts = Arrays.copyOf(counts, count);
    trueCounts = Arrays.copyOf(trueCounts, count);
  }

  @Override
  void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    long[] input = ((LongVector) arguments[0]).values();
    for (int i = 0; i < count; i++) {
      counts[groups[i]]++;
      trueCounts[groups[i]] += input[selection == null ? i : selection[i]];
    }
  }

  @Override
  void addRowsToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    counts[group] += count;
    trueCounts[group] += trueCount(arguments[0], selection, count);
  }

  @Override
  public boolean removeValue(Vector values, int row, int group) {
    counts[group]--;
    trueCounts[group] -= ((LongVector) values).getLong(row);
    return true;
  }

  private static long trueCount(Vector booleans, int @Nullable [] selection, int count) {
    long[] input = ((LongVector) booleans).values();
    long sum = 0;
    for (int i = 0; i < count; i++) {
      sum += input[selection == null ? i : selection[i]];
    }
    return sum;
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    var from = (TruthAccumulator) other;
    for (int i : sources) {
      counts[groups[i]] += from.counts[i];
      trueCounts[groups[i]] += from.trueCounts[i];
    }
  }

  @Override
  public void transfer(StateTransfer states) {
    states.longs(counts);
    states.longs(trueCounts);
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      int group = firstGroup + row;
      boolean isTrue = isAll ? trueCounts[group] == counts[group] : trueCounts[group] > 0;
      ((LongVector) target).setLong(row, isTrue ? 1 : 0);
      if (counts[group] == 0) {
        target.setNull(row);
      }
    }
  }

  @Override
  public long retainedBytes() {
    return 2L * Long.BYTES * counts.length;
  }
}
