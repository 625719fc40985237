package org.orrery.sql.timeseries.toolkit;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.orrery.sql.exec.sort.RadixSort;

/** Points of a series, which may come in any order. */
final class Points {

  private static final int COUNT_MIN = 8;

  private long[] times = new long[COUNT_MIN];
  private double[] values = new double[COUNT_MIN];
  private int count;
  private boolean isSorted = true;

  void add(long time, double value) {
    if (count == times.length) {
      times = Arrays.copyOf(times, 2 * count);
      values = Arrays.copyOf(values, 2 * count);
    }
    isSorted &= count == 0 || times[count - 1] <= time;
    times[count] = time;
    values[count++] = value;
  }

  void addAll(Points other) {
    for (int i = 0; i < other.count; i++) {
      add(other.times[i], other.values[i]);
    }
  }

  /** Puts the points into the order of time; points of one time keep their order. */
  Points sorted() {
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
