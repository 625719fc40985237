package org.orrery.storage.chunk.scan;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.index.KeyRanges;
import org.orrery.storage.chunk.index.RowStretches;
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

  /** The rows that are wanted; null when they are neither few nor scattered. */
  static @Nullable WantedRows find(SealedRows rows, SealedRows.Reader reader, KeyRanges wanted) {
    int sortedCount = Math.min(rows.meta().ascendingIds().size(), wanted.columns().size());
    if (sortedCount == 0) {
      return null;
    }
    for (var column : wanted.columns()) {
      if (!rows.hasColumn(column.columnId())) {
        return null;
      }
    }
    int keyCount = wanted.searchCount();
    int blockCount = Math.ceilDiv(rows.rowCount(), Batch.ROWS_MAX);
    int[] blocks = wanted.candidates(rows, blockCount, sortedCount);
    if (blocks.length > (long) BLOCKS_A_KEY * keyCount) {
      return null;
    }
    if (reader.isAway()) {
      reader.expect(wanted.columns(), Arrays.stream(blocks), Expectation.SURE);
    }
    var found = new int[1];
    int count = 0;
    var keys = new Vector[wanted.columns().size()];
    var stretches = new RowStretches();
    int countMax = WantedRows.FEW;
    // Each value of a list that further columns narrow may have a few rows.
    int perBlock =
        wanted.leading().columns().size() < keys.length
            ? WantedRows.FEW
            : WantedRows.SCATTERED_PER_BLOCK;
    for (int block : blocks) {
      for (int i = 0; i < keys.length; i++) {
        keys[i] = reader.lookUp(wanted.columns().get(i).columnId(), block);
      }
      int start = block * Batch.ROWS_MAX;
      wanted.search(
          keys, Math.min(Batch.ROWS_MAX, rows.rowCount() - start), sortedCount, stretches);
      int needed = count + stretches.rowCount();
      if (needed > countMax) {
        return null;
      }
      found = needed <= found.length ? found : Arrays.copyOf(found, count + needed);
      for (int i = 0; i < stretches.size(); i++) {
        for (int row = stretches.from(i); row < stretches.to(i); row++) {
          found[count++] = start + row;
        }
      }
      countMax += keyCount > 1 ? perBlock : 0;
    }
    return new WantedRows(found, count);
  }
}
