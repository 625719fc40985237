package org.orrery.sql.exec.rows;

import java.math.BigInteger;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;

/**
 * The values of a column as steps of one size from the least. Times mostly lie whole seconds or
 * buckets apart, so there are far fewer steps than microseconds.
 *
 * @param size the size of a step
 * @param shift how often 2 divides the size of a step
 * @param inverse the inverse of the size's odd part, modulo 2^64
 * @param last the step of the greatest value, unsigned
 * @see <a href="https://doi.org/10.1145/178243.178249">Granlund and Montgomery, Division by
 *     Invariant Integers using Multiplication, §9</a>
 */
public record KeySteps(long min, long max, long size, int shift, long inverse, long last) {
  /** Fewer rows are hashed as quickly as a size is found. */
  private static final int SIZED_ROWS_MIN = Batch.ROWS_MAX;

  /** The steps of a column of longs. */
  public static KeySteps of(RowStore rows, int column) {
    KeySteps ones = ofOne(rows, column);
    if (rows.rowCount() < SIZED_ROWS_MIN) {
      return ones;
    }
    KeySteps steps = between(ones.min, ones.max);
    RowStore.Reader reader = rows.reader();
    for (Batch page = reader.next(); page != null && steps.size > 1; page = reader.next()) {
      var values = (LongVector) page.column(column);
      for (int row = 0; row < page.size(); row++) {
        steps = values.isNull(row) ? steps : steps.through(values.getLong(row));
      }
    }
    return steps;
  }

  /** The steps of some selected values, at least one. */
  static KeySteps of(long[] values, int @Nullable [] selection, int count) {
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    for (int i = 0; i < count; i++) {
      long value = values[selection == null ? i : selection[i]];
      min = Math.min(min, value);
      max = Math.max(max, value);
    }
    KeySteps steps = between(min, max);
    for (int i = 0; i < count && steps.size > 1; i++) {
      steps = steps.through(values[selection == null ? i : selection[i]]);
    }
    return steps;
  }

  /** Steps that have these and another's. */
  KeySteps with(KeySteps other) {
    KeySteps steps = between(Math.min(min, other.min), Math.max(max, other.max));
    for (KeySteps part : List.of(this, other)) {
      steps = steps.through(part.min).through(part.last == 0 ? part.min : part.min + part.size);
    }
    return steps;
  }

  /** The range of a column of longs, in steps of 1. */
  public static KeySteps ofOne(RowStore rows, int column) {
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    RowStore.Reader reader = rows.reader();
    for (Batch page = reader.next(); page != null; page = reader.next()) {
      var values = (LongVector) page.column(column);
      for (int row = 0; row < page.size(); row++) {
        if (!values.isNull(row)) {
          min = Math.min(min, values.getLong(row));
          max = Math.max(max, values.getLong(row));
        }
      }
    }
    return min > max ? sized(0, 0, 1) : sized(min, max, 1);
  }

  /** One step for a whole range, unless its size is beyond the longs. */
  private static KeySteps between(long min, long max) {
    return sized(min, max, Math.max(1, max - min));
  }

  /** Steps that also have a value within their range. */
  private KeySteps through(long value) {
    return has(stepOf(value))
        ? this
        : sized(
            min, max, BigInteger.valueOf(size).gcd(BigInteger.valueOf(value - min)).longValue());
  }

  private static KeySteps sized(long min, long max, long size) {
    int twos = Long.numberOfTrailingZeros(size);
    long odd = size >> twos;
    long inverse = odd;
    // Each of Newton's steps doubles the number of right bits.
    while (odd * inverse != 1) {
      inverse *= 2 - odd * inverse;
    }
    return new KeySteps(min, max, size, twos, inverse, (max - min) / size);
  }

  /**
   * The step of a value. One between the steps or outside them gives none that this {@link #has}.
   */
  public long stepOf(long value) {
    return Long.rotateRight((value - min) * inverse, shift);
  }

  public boolean has(long step) {
    return Long.compareUnsigned(step, last) <= 0;
  }

  /** The bits that a step needs. */
  public int bits() {
    return Long.SIZE - Long.numberOfLeadingZeros(last);
  }
}
