package org.orrery.sql.exec.join;

import java.math.BigInteger;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.rows.RowStore;

/**
 * The values of a column as steps of one size from the least. Times mostly lie whole seconds or
 * buckets apart, so there are far fewer steps than microseconds.
 *
 * @param shift how often 2 divides the size of a step
 * @param inverse the inverse of the size's odd part, modulo 2^64
 * @param last the step of the greatest value, unsigned
 * @see <a href="https://doi.org/10.1145/178243.178249">Granlund and Montgomery, Division by
 *     Invariant Integers using Multiplication, §9</a>
 */
record KeySteps(long min, long max, int shift, long inverse, long last) {
  /** Fewer rows are hashed as quickly as a size is found. */
  private static final int SIZED_ROWS_MIN = Batch.ROWS_MAX;

  /** The steps of a column of longs. */
  static KeySteps of(RowStore rows, int column) {
    KeySteps ones = ofOne(rows, column);
    // A range beyond the longs is negative.
    if (rows.rowCount() < SIZED_ROWS_MIN || ones.last <= 1) {
      return ones;
    }
    long size = ones.last;
    KeySteps steps = ones.sized(size);
    RowStore.Reader reader = rows.reader();
    for (Batch page = reader.next(); page != null && size > 1; page = reader.next()) {
      var values = (LongVector) page.column(column);
      for (int row = 0; row < page.size(); row++) {
        if (!steps.has(steps.stepOf(values.getLong(row))) && !values.isNull(row)) {
          size =
              BigInteger.valueOf(size)
                  .gcd(BigInteger.valueOf(values.getLong(row) - ones.min))
                  .longValue();
          steps = ones.sized(size);
        }
      }
    }
    return steps;
  }

  /** The range of a column of longs, in steps of 1. */
  static KeySteps ofOne(RowStore rows, int column) {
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
    return min > max ? new KeySteps(0, 0, 0, 1, 0) : new KeySteps(min, max, 0, 1, max - min);
  }

  private KeySteps sized(long size) {
    int twos = Long.numberOfTrailingZeros(size);
    BigInteger odd = BigInteger.valueOf(size >> twos);
    return new KeySteps(
        min,
        max,
        twos,
        odd.modInverse(BigInteger.ONE.shiftLeft(Long.SIZE)).longValue(),
        (max - min) / size);
  }

  /**
   * The step of a value. One between the steps or outside them gives none that this {@link #has}.
   */
  long stepOf(long value) {
    return Long.rotateRight((value - min) * inverse, shift);
  }

  boolean has(long step) {
    return Long.compareUnsigned(step, last) <= 0;
  }

  /** The bits that a step needs. */
  int bits() {
    return Long.SIZE - Long.numberOfLeadingZeros(last);
  }
}
