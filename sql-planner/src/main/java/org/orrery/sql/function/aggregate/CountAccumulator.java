package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.Counter;
import org.orrery.sql.function.PortableAccumulator;
import org.orrery.sql.function.RunningAccumulator;
import org.orrery.sql.function.StateTransfer;
import org.orrery.storage.kernel.NullKernels;

/** {@code count(*)} and {@code count(x)}. */
final class CountAccumulator implements Counter, PortableAccumulator, RunningAccumulator {

  private final boolean countsRows;
  private long[] counts = new long[16];

  /** Counts rows, or values that are not NULL. */
  CountAccumulator(boolean countsRows) {
    this.countsRows = countsRows;
  }

  @Override
  public void ensureGroups(int count) {
    if (count > counts.length) {
      counts = Arrays.copyOf(counts, Math.max(count, counts.length + (counts.length >> 1)));
    }
  }

  @Override
  public void add(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    if (countsRows || !arguments[0].mayHaveNulls()) {
      for (int i = 0; i < count; i++) {
        counts[groups[i]]++;
      }
      return;
    }
    Vector input = arguments[0];
    for (int i = 0; i < count; i++) {
      counts[groups[i]] += input.isNull(selection == null ? i : selection[i]) ? 0 : 1;
    }
  }

  @Override
  public void addToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    long[] nulls = countsRows ? null : arguments[0].nulls();
    counts[group] += nulls == null ? count : count - NullKernels.count(nulls, selection, count);
  }

  @Override
  public boolean addRange(Vector[] arguments, int first, int count, int group) {
    boolean countsAll = countsRows || !arguments[0].mayHaveNulls();
    counts[group] += countsAll ? count : 0;
    return countsAll;
  }

  @Override
  public void addCount(long count, int group) {
    counts[group] += count;
  }

  @Override
  public void addValue(Vector values, int row, int group) {
    counts[group]++;
  }

  @Override
  public boolean removeValue(Vector values, int row, int group) {
    counts[group]--;
    return true;
  }

  @Override
  public void result(int group, Vector target, int row) {
    ((LongVector) target).setLong(row, counts[group]);
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    long[] more = ((CountAccumulator) other).counts;
    for (int i : sources) {
      counts[groups[i]] += more[i];
    }
  }

  @Override
  public void transfer(StateTransfer states) {
    states.longs(counts);
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    System.arraycopy(counts, firstGroup, ((LongVector) target).values(), 0, count);
  }

  @Override
  public long retainedBytes() {
    return 8L * counts.length;
  }
}
