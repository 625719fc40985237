package org.orrery.data;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The rows of a block whose values a reader wants; the other rows' values are unspecified.
 *
 * @param positions ascending, the first {@code count} of them
 */
public record RowSelection(int[] positions, int count) {

  public static final RowSelection NONE = new RowSelection(new int[0], 0);

  private static final int[] ALL = IntStream.range(0, Batch.ROWS_MAX).toArray();

  /** So many rows from {@code first} on. */
  static RowSelection range(int first, int count) {
    return new RowSelection(
        first == 0 ? ALL : Arrays.copyOfRange(ALL, first, first + count), count);
  }
}
