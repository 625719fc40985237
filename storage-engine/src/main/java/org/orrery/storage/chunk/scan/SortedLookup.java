package org.orrery.storage.chunk.scan;

import static org.orrery.storage.segment.SegmentFormat.PAGE_BLOCKS_MAX;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.index.KeyRanges;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.segment.Expectation;

/**
 * Finds the few rows with a key or in a short range of keys, or the scattered rows of a list, in a
 * segment that is itself sorted by the key's columns.
 */
final class SortedLookup {

  /** Rows of one key lie in one block, or on both sides of an edge. */
  private static final int BLOCKS_A_KEY = 2;

  private SortedLookup() {}

  /**
   * The rows that are wanted; null when they are neither few nor scattered.
   *
   * @param keyCount how many single values or listed ones are wanted
   */
  static @Nullable WantedRows find(
      SealedRows rows, SealedRows.Reader reader, KeyRanges wanted, int keyCount) {
    int sortedCount = Math.min(rows.meta().ascendingIds().size(), wanted.columns().size());
    if (sortedCount == 0) {
      return null;
    }
    for (var column : wanted.columns()) {
      if (!rows.hasColumn(column.columnId())) {
        return null;
      }
    }
    int[] blocks = candidates(rows, wanted, sortedCount, BLOCKS_A_KEY * keyCount);
    if (blocks == null) {
      return null;
    }
    if (reader.isAway()) {
      reader.expect(wanted.columns(), Arrays.stream(blocks), Expectation.SURE);
    }
    var found = new int[1];
    int count = 0;
    var keys = new Vector[wanted.columns().size()];

    int countMax = WantedRows.FEW;
    for (int block : blocks) {
      for (int i = 0; i < keys.length; i++) {
        keys[i] = reader.lookUp(wanted.columns().get(i).columnId(), block);
      }
      int start = block * Batch.ROWS_MAX;
      KeyRanges.Stretch stretch =
          wanted.search(keys, Math.min(Batch.ROWS_MAX, rows.rowCount() - start), sortedCount);
      for (int row = stretch.from(); row < stretch.to(); ) {
        boolean isLikeLast =
            row > 0 && count > 0 && found[count - 1] == start + row - 1 && repeats(keys, row);
        if (!isLikeLast && !wanted.wants(keys, row)) {
          row = wanted.after(keys, stretch, row);
        } else if (count == countMax) {
          return null;
        } else {
          found =
              count < found.length
                  ? found
                  : Arrays.copyOf(found, Math.max(WantedRows.FEW, 2 * count));
          found[count++] = start + row++;
        }
      }
      countMax += keyCount > 1 ? WantedRows.SCATTERED_PER_BLOCK : 0;
    }
    return new WantedRows(found, count);
  }

  /** Whether a row has the one key of the row before it, which spares a search of the list. */
  private static boolean repeats(Vector[] keys, int row) {
    return keys.length == 1
        && !keys[0].mayHaveNulls()
        && (keys[0] instanceof BytesVector strings
            ? strings.repeats(row)
            : PlainOrder.compare(keys[0], row - 1, keys[0], row) == 0);
  }

  /** The blocks that statistics do not rule out; null for too many. */
  private static int @Nullable [] candidates(
      SealedRows rows, KeyRanges wanted, int sortedCount, int most) {
    int blocks = Math.ceilDiv(rows.rowCount(), Batch.ROWS_MAX);
    var found = new int[Math.min(most, blocks)];
    int count = 0;
    for (int first = 0; first < blocks; first += PAGE_BLOCKS_MAX) {
      long[] candidates = wanted.candidates(rows, first / PAGE_BLOCKS_MAX, blocks, sortedCount);
      for (int word = 0; word < candidates.length; word++) {
        for (long bits = candidates[word]; bits != 0; bits &= bits - 1) {
          if (count == most) {
            return null;
          }
          found[count++] = first + (word << 6) + Long.numberOfTrailingZeros(bits);
        }
      }
    }
    return Arrays.copyOf(found, count);
  }
}
