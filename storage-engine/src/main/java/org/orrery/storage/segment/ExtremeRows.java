package org.orrery.storage.segment;

import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.storage.codec.Extent;

/**
 * Which rows have the least and the greatest value, the first of equal ones.
 *
 * @param least -1 when all rows are NULL, as {@code greatest}
 * @param nulls how many rows are NULL
 */
record ExtremeRows(int least, int greatest, int nulls) {

  /** The extremes of rows {@code [from, end)}, which is not empty. */
  static ExtremeRows of(Vector vector, int from, int end) {
    if (!vector.mayHaveNulls()) {
      if (vector instanceof LongVector longs) {
        return of(longs.values(), from, end);
      }
      if (vector instanceof DoubleVector doubles) {
        ExtremeRows rows = of(doubles.values(), from, end);
        if (rows != null) {
          return rows;
        }
      }
    }
    return vector instanceof LongVector || vector instanceof DoubleVector
        ? ranked(vector, from, end)
        : compared(vector, from, end);
  }

  /** The extremes of {@code values[from, end)}, which is not empty. */
  static ExtremeRows of(long[] values, int from, int end) {
    Extent extent = Extent.of(values, from, end);
    int least = from;
    while (values[least] != extent.min()) {
      least++;
    }
    int greatest = from;
    while (values[greatest] != extent.max()) {
      greatest++;
    }
    return new ExtremeRows(least, greatest, 0);
  }

  /** Null when there is a NaN, whose place among numbers is PostgreSQL's own. */
  private static @Nullable ExtremeRows of(double[] values, int from, int end) {
    double min = values[from];
    double max = values[from];
    for (int i = from + 1; i < end; i++) {
      min = Math.min(min, values[i]);
      max = Math.max(max, values[i]);
    }
    if (Double.isNaN(min)) {
      return null;
    }
    int least = from;
    while (values[least] != min) {
      least++;
    }
    int greatest = from;
    while (values[greatest] != max) {
      greatest++;
    }
    return new ExtremeRows(least, greatest, 0);
  }

  /** The extremes of integers or doubles, with NULLs and NaNs. */
  private static ExtremeRows ranked(Vector vector, int from, int end) {
    int least = -1;
    int greatest = -1;
    int nulls = 0;
    long min = 0;
    long max = 0;
    for (int i = from; i < end; i++) {
      if (vector.isNull(i)) {
        nulls++;
        continue;
      }
      long rank =
          vector instanceof LongVector longs
              ? longs.getLong(i)
              : DoubleVector.sortable(((DoubleVector) vector).getDouble(i));
      if (least < 0 || rank < min) {
        least = i;
        min = rank;
      }
      if (greatest < 0 || rank > max) {
        greatest = i;
        max = rank;
      }
    }
    return new ExtremeRows(least, greatest, nulls);
  }

  private static ExtremeRows compared(Vector vector, int from, int end) {
    int least = -1;
    int greatest = -1;
    int nulls = 0;
    for (int i = from; i < end; i++) {
      if (vector.isNull(i)) {
        nulls++;
      } else if (least < 0) {
        least = i;
        greatest = i;
      } else if (!isRepeated(vector, i)) {
        if (PlainOrder.compare(vector, i, vector, least) < 0) {
          least = i;
        } else if (PlainOrder.compare(vector, i, vector, greatest) > 0) {
          greatest = i;
        }
      }
    }
    return new ExtremeRows(least, greatest, nulls);
  }

  private static boolean isRepeated(Vector vector, int row) {
    return vector instanceof BytesVector bytes && !bytes.isNull(row - 1) && bytes.repeats(row);
  }
}
