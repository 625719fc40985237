package org.orrery.sql.command.maintenance;

import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;

/**
 * What is counted in a sample of a column.
 *
 * @param seen rows, including NULLs
 * @param different values that differ
 * @param once how many of them came once
 * @param width average bytes of the different values
 */
record SampleCounts(long seen, long nulls, long different, long once, int width) {
  /** Counts values that come in their type's order, with NULLs last. */
  static final class OfSorted {
    private final SqlType type;
    private final Vector last;
    private long seen;
    private long nulls;
    private long different;
    private long once;
    private long bytes;
    private boolean isRepeated;

    OfSorted(SqlType type) {
      this.type = type;
      this.last = Vector.allocate(type.kind(), 1);
    }

    /**
     * A size without a value is of a long string; as in PostgreSQL, these all count as different.
     */
    void add(Vector values, LongVector sizes, int row) {
      seen++;
      if (sizes.isNull(row)) {
        nulls++;
      } else if (values.isNull(row)) {
        different++;
        once++;
        bytes += sizes.getLong(row);
      } else if (different == 0 || TypeOrder.compare(type, last, 0, values, row) != 0) {
        last.clear();
        last.copyFrom(values, row, 0);
        different++;
        once++;
        bytes += sizes.getLong(row);
        isRepeated = false;
      } else if (!isRepeated) {
        once--;
        isRepeated = true;
      }
    }

    SampleCounts finish() {
      return new SampleCounts(seen, nulls, different, once, (int) (bytes / Math.max(1, different)));
    }
  }
}
