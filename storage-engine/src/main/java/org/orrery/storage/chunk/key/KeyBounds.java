package org.orrery.storage.chunk.key;

import java.util.Arrays;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.chunk.container.SealedRows;

/**
 * The least and greatest value of one key column in each block of a segment, as arrays: probes
 * compare a value with many of them. Immutable.
 */
abstract class KeyBounds {

  /** Whether neither bound ever falls from one block to the next, as in a column sorted by. */
  private final boolean isAscending;

  final int blockCount;

  private KeyBounds(int blockCount, boolean isAscending) {
    this.blockCount = blockCount;
    this.isAscending = isAscending;
  }

  /** Bounds of a column the file has. */
  static KeyBounds of(SealedRows rows, int columnId, PhysicalKind kind, int blockCount) {
    return kind == PhysicalKind.LONG
        ? Longs.of(rows, columnId, blockCount)
        : Others.of(rows, columnId, kind, blockCount);
  }

  boolean isAscending() {
    return isAscending;
  }

  /** The first block whose greatest value is not less than the key's; of ascending bounds. */
  final int firstBlock(Vector keys, int row) {
    int low = 0;
    int high = blockCount;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compareMax(middle, keys, row) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Whether any block may hold the key's value; costs no more than asking one. */
  abstract boolean mayHold(Vector keys, int row);

  /** Whether a block may hold the key's value. */
  final boolean mayHold(int block, Vector keys, int row) {
    return !isAbove(block, keys, row) && compareMax(block, keys, row) >= 0;
  }

  /** Whether all values of a block are greater than the key's. */
  final boolean isAbove(int block, Vector keys, int row) {
    return compareMin(block, keys, row) > 0;
  }

  /** Compares a block's least value with the key's; not positive when it is not known. */
  abstract int compareMin(int block, Vector keys, int row);

  /** Compares a block's greatest value with the key's; not negative when it is not known. */
  abstract int compareMax(int block, Vector keys, int row);

  private static final class Longs extends KeyBounds {
    private final long[] minima;
    private final long[] maxima;
    private final long least;
    private final long greatest;

    private Longs(long[] minima, long[] maxima, boolean isAscending) {
      super(minima.length, isAscending);
      this.minima = minima;
      this.maxima = maxima;
      this.least = Arrays.stream(minima).min().orElse(Long.MIN_VALUE);
      this.greatest = Arrays.stream(maxima).max().orElse(Long.MAX_VALUE);
    }

    static Longs of(SealedRows rows, int columnId, int blockCount) {
      var minima = new long[blockCount];
      var maxima = new long[blockCount];
      boolean isAscending = true;
      for (int block = 0; block < blockCount; block++) {
        BlockStatistics known = rows.statistics(columnId, block);
        minima[block] = known != null && known.min() instanceof Long min ? min : Long.MIN_VALUE;
        maxima[block] = known != null && known.max() instanceof Long max ? max : Long.MAX_VALUE;
        isAscending &=
            block == 0
                || (minima[block] >= minima[block - 1] && maxima[block] >= maxima[block - 1]);
      }
      return new Longs(minima, maxima, isAscending);
    }

    @Override
    boolean mayHold(Vector keys, int row) {
      long value = ((LongVector) keys).values()[row];
      return value >= least && value <= greatest;
    }

    @Override
    int compareMin(int block, Vector keys, int row) {
      return Long.compare(minima[block], ((LongVector) keys).values()[row]);
    }

    @Override
    int compareMax(int block, Vector keys, int row) {
      return Long.compare(maxima[block], ((LongVector) keys).values()[row]);
    }
  }

  /** NULL stands for a bound that is not known. */
  private static final class Others extends KeyBounds {
    private final Vector minima;
    private final Vector maxima;

    /** The blocks with the least and the greatest value; -1 when a bound is not known. */
    private final int leastBlock;

    private final int greatestBlock;

    private Others(Vector minima, Vector maxima, int blockCount, boolean isAscending) {
      super(blockCount, isAscending);
      this.minima = minima;
      this.maxima = maxima;
      this.leastBlock = extreme(minima, blockCount, -1);
      this.greatestBlock = extreme(maxima, blockCount, 1);
    }

    private static int extreme(Vector bounds, int blockCount, int sign) {
      int best = 0;
      for (int block = 0; block < blockCount; block++) {
        if (bounds.isNull(block)) {
          return -1;
        }
        best = sign * PlainOrder.compare(bounds, block, bounds, best) > 0 ? block : best;
      }
      return best;
    }

    static Others of(SealedRows rows, int columnId, PhysicalKind kind, int blockCount) {
      Vector minima = Vector.allocate(kind, blockCount);
      Vector maxima = Vector.allocate(kind, blockCount);
      boolean isAscending = true;
      for (int block = 0; block < blockCount; block++) {
        BlockStatistics known = rows.statistics(columnId, block);
        minima.set(block, known == null ? null : known.min());
        maxima.set(block, known == null ? null : known.max());
        isAscending &= block == 0 || (ascends(minima, block) && ascends(maxima, block));
      }
      return new Others(minima, maxima, blockCount, isAscending);
    }

    private static boolean ascends(Vector bounds, int block) {
      return !bounds.isNull(block - 1)
          && !bounds.isNull(block)
          && PlainOrder.compare(bounds, block - 1, bounds, block) <= 0;
    }

    @Override
    boolean mayHold(Vector keys, int row) {
      return (leastBlock < 0 || compareMin(leastBlock, keys, row) <= 0)
          && (greatestBlock < 0 || compareMax(greatestBlock, keys, row) >= 0);
    }

    @Override
    int compareMin(int block, Vector keys, int row) {
      return minima.isNull(block) ? 0 : PlainOrder.compare(minima, block, keys, row);
    }

    @Override
    int compareMax(int block, Vector keys, int row) {
      return maxima.isNull(block) ? 0 : PlainOrder.compare(maxima, block, keys, row);
    }
  }
}
