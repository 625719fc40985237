package org.orrery.sql.timeseries.toolkit;

import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import org.orrery.base.limit.HeapGuard;
import org.orrery.storage.kernel.RadixSort;

/** Points of a series, which may come in any order. */
final class Points {

  private static final int COUNT_MIN = 8;
  private static final int STRETCH_POINTS_MIN = 32;

  private long[] times = new long[COUNT_MIN];
  private double[] values = new double[COUNT_MIN];
  private int count;
  private boolean isSorted = true;

  /**
   * Neighbouring points whose times rise from one index, by steps of 1 or -1, to before another.
   */
  private record Stretch(int next, int end, int step) {}

  void add(long time, double value) {
    if (count == times.length) {
      resize(2 * count);
    }
    isSorted &= count == 0 || times[count - 1] <= time;
    times[count] = time;
    values[count++] = value;
  }

  private void resize(int capacity) {
    times = HeapGuard.allocate(8L * capacity, () -> Arrays.copyOf(times, capacity));
    values = HeapGuard.allocate(8L * capacity, () -> Arrays.copyOf(values, capacity));
  }

  void addAll(Points other) {
    if (other.count == 0) {
      return;
    }
    if (count + other.count > times.length) {
      resize(count + Math.max(count / 2, other.count));
    }
    isSorted &= other.isSorted && (count == 0 || times[count - 1] <= other.times[0]);
    System.arraycopy(other.times, 0, times, count, other.count);
    System.arraycopy(other.values, 0, values, count, other.count);
    count += other.count;
  }

  /** Puts the points into the order of time; points of one time keep their order. */
  Points sorted() {
    isSorted = isSorted || mergeStretches();
    if (!isSorted) {
      int[] order = IntStream.range(0, count).toArray();
      new RadixSort(order, times).sort(0, count);
      double[] unsorted = values.clone();
      for (int i = 0; i < count; i++) {
        values[i] = unsorted[order[i]];
      }
      isSorted = true;
    }
    return this;
  }

  /**
   * Stored points come in long stretches whose times rise or fall. Merges these; false if they are
   * short, or take turns often.
   */
  private boolean mergeStretches() {
    var open =
        new PriorityQueue<>(
            Comparator.<Stretch>comparingLong(each -> times[each.next()])
                .thenComparingInt(Stretch::next));
    int turnsLeft = 2 + count / STRETCH_POINTS_MIN;
    for (int from = 0, to; from < count && open.size() <= turnsLeft; from = to) {
      to = endOfStretch(from);
      open.add(
          times[from] <= times[to - 1]
              ? new Stretch(from, to, 1)
              : new Stretch(to - 1, from - 1, -1));
    }
    var newTimes = new long[count];
    var newValues = new double[count];
    for (int at = 0; !open.isEmpty(); turnsLeft--) {
      if (open.size() > turnsLeft) {
        return false;
      }
      Stretch first = open.remove();
      long until = open.isEmpty() ? Long.MAX_VALUE : times[open.element().next()];
      int i = first.next();
      do {
        newTimes[at] = times[i];
        newValues[at++] = values[i];
        i += first.step();
      } while (i != first.end() && times[i] < until);
      if (i != first.end()) {
        open.add(new Stretch(i, first.end(), first.step()));
      }
    }
    times = newTimes;
    values = newValues;
    return true;
  }

  private int endOfStretch(int from) {
    int to = from + 1;
    boolean falls = to < count && times[to] < times[from];
    while (to < count && (times[to] < times[to - 1]) == falls) {
      to++;
    }
    return to;
  }

  int count() {
    return count;
  }

  long time(int index) {
    return times[index];
  }

  double value(int index) {
    return values[index];
  }

  long retainedBytes() {
    return 48 + 2L * Long.BYTES * times.length;
  }
}
