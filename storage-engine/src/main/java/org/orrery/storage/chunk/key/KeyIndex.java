package org.orrery.storage.chunk.key;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.hot.HotColumn;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.mvcc.DeletedRows;

/**
 * A hash index of one unique key over hot or staged rows, newest first among equals. It follows the
 * rows when asked ({@link #catchUp}), so rows of tables that are never probed cost nothing; about
 * 12 bytes a row. One thread.
 */
final class KeyIndex {

  private static final int NONE = -1;

  /** In place of the older row, for a row that is in no chain. */
  private static final int KEYLESS = -2;

  /** Fewer new rows are read one by one, not with their block. */
  private static final int SINGLY_MAX = 32;

  private final HotColumn[] columns;
  private final KeyEncoder stored;
  private final Vector[] oneRow;

  // Small at first: each open transaction's rows get an index, and most have one row.
  private int[] heads = new int[4];
  private int[] older = new int[2];
  private int[] hashes = new int[2];
  private int rowCount;

  /** How many rows it has begun with, which may be older than the key. */
  private int firstRowCount;

  KeyIndex(HotRows rows, TableSchema schema, UniqueKey key) {
    columns = new HotColumn[key.columnIds().size()];
    oneRow = new Vector[columns.length];
    for (int i = 0; i < columns.length; i++) {
      HotColumn column =
          rows.columnOrMissing(schema.columns().get(schema.indexOf(key.columnIds().get(i))));
      columns[i] = column;
      oneRow[i] = Vector.allocate(column.kind(), 1);
    }
    stored = new KeyEncoder(schema, key);
    Arrays.fill(heads, NONE);
  }

  /** Adds the rows below {@code count} that it does not have yet. */
  void catchUp(int count) {
    catchUp(count, null);
  }

  /**
   * Adds rows, some of which hold no keys any more. An index of rows that are older than their key
   * needs to know those: the newest of equal keys may be deleted while an older one is alive.
   */
  void catchUp(int count, @Nullable DeletedRows deleted) {
    if (count <= rowCount) {
      return;
    }
    if (rowCount == 0) {
      firstRowCount = count;
    }
    if (count - rowCount <= SINGLY_MAX) {
      while (rowCount < count) {
        add(isAlive(deleted) && encode(rowCount));
      }
      return;
    }
    int capacity = Math.min(Batch.ROWS_MAX, count);
    var vectors = new Vector[columns.length];
    for (int i = 0; i < columns.length; i++) {
      vectors[i] = Vector.allocate(columns[i].kind(), capacity);
    }
    while (rowCount < count) {
      int block = rowCount / Batch.ROWS_MAX * Batch.ROWS_MAX;
      int end = Math.min(count, block + Batch.ROWS_MAX);

      for (int i = 0; i < columns.length; i++) {
        columns[i].read(block, end - block, vectors[i]);
      }
      while (rowCount < end) {
        add(isAlive(deleted) && stored.encode(vectors, rowCount - block));
      }
    }
  }

  /** Whether the next row has not been deleted. */
  private boolean isAlive(@Nullable DeletedRows deleted) {
    return deleted == null || !deleted.rows().contains(rowCount);
  }

  /** Adds the key just encoded as the next row; one without a key is only counted. */
  private void add(boolean hasKey) {
    if (rowCount == older.length) {
      older = Arrays.copyOf(older, rowCount * 2);
      hashes = Arrays.copyOf(hashes, rowCount * 2);
      rehash(rowCount * 4);
    }
    older[rowCount] = KEYLESS;
    if (hasKey) {
      hashes[rowCount] = stored.hash();
      link(rowCount);
    }
    rowCount++;
  }

  private void rehash(int size) {
    heads = new int[size];
    Arrays.fill(heads, NONE);
    for (int row = 0; row < rowCount; row++) {
      if (older[row] != KEYLESS) {
        link(row);
      }
    }
  }

  private void link(int row) {
    int slot = hashes[row] & (heads.length - 1);
    older[row] = heads[slot];
    heads[slot] = row;
  }

  /**
   * Marks the hashes that some row has. In so short a loop the processor waits for many places in
   * memory at once.
   */
  void meet(int[] wanted, boolean[] isMet) {
    var newest = new int[wanted.length];
    for (int i = 0; i < wanted.length; i++) {
      newest[i] = heads[wanted[i] & (heads.length - 1)];
    }
    for (int i = 0; i < wanted.length; i++) {
      for (int row = newest[i]; row != NONE && !isMet[i]; row = older[row]) {
        isMet[i] = hashes[row] == wanted[i];
      }
    }
  }

  /** The newest row with the key that {@code wanted} holds, -1 when there is none. */
  int find(KeyEncoder wanted, int hash) {
    return findFrom(heads[hash & (heads.length - 1)], wanted, hash);
  }

  /** The next older row with the same key. */
  int findOlder(int row, KeyEncoder wanted, int hash) {
    return findFrom(older[row], wanted, hash);
  }

  /** Whether a row is known to have come when the key was there, so that it was checked. */
  boolean isChecked(int row) {
    return row >= firstRowCount;
  }

  /** Takes out a row that {@link #find} or {@link #findOlder} has given. */
  void remove(int row) {
    int slot = hashes[row] & (heads.length - 1);
    if (heads[slot] == row) {
      heads[slot] = older[row];
    } else {
      int newer = heads[slot];
      while (older[newer] != row) {
        newer = older[newer];
      }
      older[newer] = older[row];
    }
    older[row] = KEYLESS;
  }

  private int findFrom(int start, KeyEncoder wanted, int hash) {
    for (int row = start; row != NONE; row = older[row]) {
      if (hashes[row] == hash && encode(row) && stored.isSame(wanted)) {
        return row;
      }
    }
    return NONE;
  }

  /** Has {@link #stored} encode the key of a row; false when it equals none. */
  private boolean encode(int row) {
    for (int i = 0; i < columns.length; i++) {
      oneRow[i].clear();
      columns[i].readRow(row, oneRow[i], 0);
    }
    return stored.encode(oneRow, 0);
  }
}
