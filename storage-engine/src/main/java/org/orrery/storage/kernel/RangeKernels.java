package org.orrery.storage.kernel;

/**
 * Finds where runs of values inside or outside a range end. Stored times come in long runs, where
 * these loops take less than a cycle a value. Ranges include both ends, and are not empty.
 */
public final class RangeKernels {

  private RangeKernels() {}

  /** The first index of {@code [from, to)} whose value is outside the range; else {@code to}. */
  public static int endOfInside(long[] values, int from, int to, long low, long high) {
    long span = high - low;
    int i = from;
    while (i < to && Long.compareUnsigned(values[i] - low, span) <= 0) {
      i++;
    }
    return i;
  }

  /** The first index of {@code [from, to)} whose value is inside the range; else {@code to}. */
  public static int endOfOutside(long[] values, int from, int to, long low, long high) {
    long span = high - low;
    int i = from;
    while (i < to && Long.compareUnsigned(values[i] - low, span) > 0) {
      i++;
    }
    return i;
  }
}
