package org.orrery.storage.chunk.key;

import java.util.Arrays;
import org.orrery.data.Batch;
import org.orrery.data.Vector;

/**
 * The keys of one block in a hash table, for the many keys of a batch that it may hold. One thread.
 */
final class BlockKeys {
  private static final int SLOTS = 2 * Batch.ROWS_MAX;

  private final KeyEncoder stored;
  private final KeyEncoder wanted;
  private final Vector[] keys;
  private final int[] positions;
  private final int[] keyHashes;
  private final int[] rowHashes = new int[Batch.ROWS_MAX];

  /** One more than the first row of each slot, and than the row after each row; 0 for none. */
  private final int[] firstRows = new int[SLOTS];

  private final int[] nextRows = new int[Batch.ROWS_MAX];
  private Vector[] block = {};

  /** For the keys at the first {@code count} positions. */
  BlockKeys(KeyEncoder stored, KeyEncoder wanted, Vector[] keys, int[] positions, int count) {
    this.stored = stored;
    this.wanted = wanted;
    this.keys = keys;
    this.positions = positions;
    this.keyHashes = new int[count];
    Arrays.setAll(keyHashes, i -> wanted.encode(keys, positions[i]) ? wanted.hash() : 0);
  }

  /** Turns to the key's columns of a block. */
  void fill(Vector[] columns, int rowCount) {
    block = columns;
    Arrays.fill(firstRows, 0);
    for (int row = rowCount - 1; row >= 0; row--) {
      if (stored.encode(columns, row)) {
        rowHashes[row] = stored.hash();
        int slot = rowHashes[row] & (SLOTS - 1);
        nextRows[row] = firstRows[slot];
        firstRows[slot] = row + 1;
      }
    }
  }

  /** Shows the rows with the {@code index}th key; the block begins with the row {@code first}. */
  void find(int index, int first, SegmentKeys.Visitor visitor) {
    int hash = keyHashes[index];
    for (int row = firstRows[hash & (SLOTS - 1)] - 1; row >= 0; row = nextRows[row] - 1) {
      if (rowHashes[row] == hash
          && visitor.isWanted(index)
          && wanted.encode(keys, positions[index])
          && stored.encode(block, row)
          && stored.isSame(wanted)) {
        visitor.visit(index, first + row);
      }
    }
  }
}
