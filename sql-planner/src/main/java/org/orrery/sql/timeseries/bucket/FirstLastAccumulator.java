package org.orrery.sql.timeseries.bucket;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.PortableAccumulator;
import org.orrery.sql.function.StateTransfer;

/**
 * {@code first(value, time)} and {@code last(value, time)}: the value of the row with the least or
 * greatest time. Rows whose time is NULL count only while there is no other; of equal times the
 * first row seen stays. The value may be NULL.
 */
public final class FirstLastAccumulator implements PortableAccumulator {

  private final int sign;
  private final boolean isTimeLong;
  private final GroupValues values;
  private final GroupValues times;
  private boolean[] isSet = new boolean[0];

  /** Which of a batch's selected rows were the best of their groups when they came. */
  private int[] taken = new int[0];

  private FirstLastAccumulator(boolean isLast, SqlType value, SqlType time) {
    this.sign = isLast ? -1 : 1;
    this.isTimeLong = TypeOrder.isOfLongs(time);
    this.values = new GroupValues(value);
    this.times = new GroupValues(time);
  }

  public static FirstLastAccumulator of(boolean isLast, SqlType value, SqlType time) {
    return new FirstLastAccumulator(
        isLast, value, time == BuiltinTypes.UNKNOWN ? BuiltinTypes.TEXT : time);
  }

  @Override
  public void ensureGroups(int count) {
    int capacity = isSet.length;
    if (count > capacity) {
      int larger = Accumulator.grown(capacity, count);
      isSet = Arrays.copyOf(isSet, larger);
      values.grow(larger);
      times.grow(larger);
    }
  }

  @Override
  public void add(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    Vector value = arguments[0];
    Vector time = arguments[1];
    if (isTimeLong && !time.mayHaveNulls()) {
      addByLongs(value, ((LongVector) time).values(), selection, count, groups);
      return;
    }
    for (int i = 0; i < count; i++) {
      offer(value, time, selection == null ? i : selection[i], groups[i]);
    }
  }

  private void addByLongs(
      Vector value, long[] input, int @Nullable [] selection, int count, int[] groups) {
    long[] best = times.longs();
    if (taken.length < count) {
      taken = new int[Math.max(count, 2 * taken.length)];
    }
    int takenCount = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      int group = groups[i];
      boolean isWorse = sign > 0 ? input[row] >= best[group] : input[row] <= best[group];
      if (isWorse && isSet[group] && !times.isNull(group)) {
        continue;
      }
      isSet[group] = true;
      times.setLong(group, input[row]);
      taken[takenCount++] = i;
    }
    values.setAll(value, selection, groups, taken, takenCount);
  }

  @Override
  public void addToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    Vector value = arguments[0];
    Vector time = arguments[1];
    if (!isTimeLong || time.mayHaveNulls() || count == 0) {
      for (int i = 0; i < count; i++) {
        offer(value, time, selection == null ? i : selection[i], group);
      }
      return;
    }
    long[] input = ((LongVector) time).values();
    int best = selection == null ? 0 : selection[0];
    for (int i = 1; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (sign > 0 ? input[row] < input[best] : input[row] > input[best]) {
        best = row;
      }
    }
    offer(value, time, best, group);
  }

  private void offer(Vector value, Vector time, int row, int group) {
    if (isSet[group]) {
      if (time.isNull(row)) {
        return;
      }
      if (!times.isNull(group) && times.compare(time, row, group) * sign >= 0) {
        return;
      }
    }
    take(value, time, row, group);
  }

  private void take(Vector value, Vector time, int row, int group) {
    isSet[group] = true;
    values.set(group, value, row);
    times.set(group, time, row);
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    var from = (FirstLastAccumulator) other;
    for (int i : sources) {
      int group = groups[i];
      if (!from.isSet[i] || (isSet[group] && from.times.isNull(i))) {
        continue;
      }
      boolean isKept =
          isSet[group] && !times.isNull(group) && times.compare(from.times, i, group) * sign >= 0;
      if (!isKept) {
        isSet[group] = true;
        values.set(group, from.values, i);
        times.set(group, from.times, i);
      }
    }
  }

  @Override
  public void transfer(StateTransfer states) {
    states.flags(isSet);
    values.transfer(states);
    times.transfer(states);
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    values.getAll(firstGroup, count, target);
    for (int row = 0; row < count; row++) {
      if (!isSet[firstGroup + row]) {
        target.setNull(row);
      }
    }
  }

  @Override
  public long retainedBytes() {
    return isSet.length + values.retainedBytes() + times.retainedBytes();
  }
}
