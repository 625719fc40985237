package org.orrery.storage.kernel;

/** Least and greatest values of non-empty array ranges; NaN is the greatest double. */
public final class MinMaxKernels {

  private MinMaxKernels() {}

  /** The least of {@code values[from..to)}; of four at a time, since none waits for the others. */
  public static int min(int[] values, int from, int to) {
    int first = values[from];
    int second = first;
    int third = first;
    int fourth = first;
    int i = from;
    for (; i <= to - 4; i += 4) {
      first = Math.min(first, values[i]);
      second = Math.min(second, values[i + 1]);
      third = Math.min(third, values[i + 2]);
      fourth = Math.min(fourth, values[i + 3]);
    }
    for (; i < to; i++) {
      first = Math.min(first, values[i]);
    }
    return Math.min(Math.min(first, second), Math.min(third, fourth));
  }

  /**
   * The greatest of {@code values[from..to)}; of four at a time, since none waits for the others.
   */
  public static int max(int[] values, int from, int to) {
    int first = values[from];
    int second = first;
    int third = first;
    int fourth = first;
    int i = from;
    for (; i <= to - 4; i += 4) {
      first = Math.max(first, values[i]);
      second = Math.max(second, values[i + 1]);
      third = Math.max(third, values[i + 2]);
      fourth = Math.max(fourth, values[i + 3]);
    }
    for (; i < to; i++) {
      first = Math.max(first, values[i]);
    }
    return Math.max(Math.max(first, second), Math.max(third, fourth));
  }
}
