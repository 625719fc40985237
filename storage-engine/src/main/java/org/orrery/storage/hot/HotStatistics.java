package org.orrery.storage.hot;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.storage.api.ScanCursor.BlockStatistics;

/**
 * The statistics of the blocks of a column of integers, times or floats. The first reader that asks
 * for a block computes them, so writers pay nothing. Any thread; two may do the same work twice.
 */
final class HotStatistics {
  /** The statistics of a block's first rows. The last block of a table grows. */
  private record Known(int rowCount, BlockStatistics statistics) {}

  private volatile @Nullable Known[] blocks = new Known[0];

  /** See {@link HotColumn#statistics}. */
  BlockStatistics of(HotColumn column, int block, int rowCount) {
    @Nullable Known[] all = blocks;
    if (block >= all.length) {
      all = Arrays.copyOf(all, 2 * block + 1);
      blocks = all;
    }
    Known known = all[block];
    if (known == null || known.rowCount != rowCount) {
      int from = block * Batch.ROWS_MAX;
      known =
          new Known(
              rowCount,
              column instanceof LongColumn longs
                  ? ofLongs(longs, from, rowCount)
                  : ofDoubles((DoubleColumn) column, from, rowCount));
      all[block] = known;
    }
    return known.statistics;
  }

  private static BlockStatistics ofLongs(LongColumn column, int from, int count) {
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    int nullCount = 0;
    for (int row = from; row < from + count; row++) {
      if (column.isNull(row)) {
        nullCount++;
      } else {
        long value = column.getLong(row);
        min = Math.min(min, value);
        max = Math.max(max, value);
      }
    }
    return nullCount == count
        ? new BlockStatistics(count, null, null)
        : new BlockStatistics(nullCount, min, max);
  }

  /** NaN is the greatest value. */
  private static BlockStatistics ofDoubles(DoubleColumn column, int from, int count) {
    double min = Double.NaN;
    double max = Double.NEGATIVE_INFINITY;
    int nullCount = 0;
    for (int row = from; row < from + count; row++) {
      if (column.isNull(row)) {
        nullCount++;
      } else {
        double value = column.getDouble(row);
        min = value < min || Double.isNaN(min) ? value : min;
        max = Math.max(max, value);
      }
    }
    return nullCount == count
        ? new BlockStatistics(count, null, null)
        : new BlockStatistics(nullCount, min, max);
  }
}
