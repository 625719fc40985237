package org.orrery.storage.codec;

/**
 * The least and the greatest of a run of integers.
 *
 * @param min the least
 * @param max the greatest
 */
public record Extent(long min, long max) {

  /**
   * The extent of {@code values[from, end)}, which is not empty. The JVM makes vector instructions
   * of this plain loop; it does not when the loop is unrolled by hand.
   */
  public static Extent of(long[] values, int from, int end) {
    long min = values[from];
    long max = min;
    for (int i = from; i < end; i++) {
      min = Math.min(min, values[i]);
      max = Math.max(max, values[i]);
    }
    return new Extent(min, max);
  }

  boolean fitsInts() {
    return min == (int) min && max == (int) max;
  }
}
