package org.orrery.storage.chunk.container;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.storage.api.schema.ColumnSchema;

/**
 * Tells which values of a key a segment lacks. Random keys, such as UUIDs, lie within the bounds of
 * a block of every segment, so each new row and each look-up would decode one block of each.
 *
 * <p>Searches that find nothing pay for the {@link KeyBits}. Once they have been as many as the
 * segment has blocks, each adds one block. So no statement waits for a whole segment, and keys that
 * ascend cost nothing. Any thread.
 */
public final class KeySieve {
  /** The blocks of a smaller segment stay decoded. */
  private static final int BLOCKS_MIN = 16;

  private final List<ColumnSchema> key;
  private final int rowCount;
  private final SieveRoom room;
  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private long missCount;

  @GuardedBy("lock")
  private @Nullable KeyBits begun;

  @GuardedBy("lock")
  private int blocksAdded;

  private volatile @Nullable KeyBits complete;
  private volatile boolean isUsed;

  KeySieve(List<ColumnSchema> key, int rowCount, SieveRoom room) {
    this.key = key;
    this.rowCount = rowCount;
    this.room = room;
  }

  /** The sieve of some columns of an open segment; null if they can have none. */
  public static @Nullable KeySieve of(
      SealedRows rows, List<Integer> columnIds, List<ColumnSchema> key) {
    return rows.rowCount() >= BLOCKS_MIN * Batch.ROWS_MAX
            && Each.all(
                key, column -> KeyBits.suits(column.kind()) && rows.hasColumn(column.columnId()))
        ? rows.indexes().sieve(columnIds, key)
        : null;
  }

  /** The filter of all rows, deleted ones too; null while there is none. */
  public @Nullable KeyBits bits() {
    if (!isUsed) {
      isUsed = true;
    }
    return complete;
  }

  /**
   * Notes searches that have each read a block in vain.
   *
   * @param isUnique whether writers need the sieve too
   */
  public void missed(int count, boolean isUnique, SealedRows.Reader reader) {
    if (count <= 0 || complete != null || !lock.tryLock()) {
      return;
    }
    try {
      int blockCount = Math.ceilDiv(rowCount, Batch.ROWS_MAX);
      missCount += count;
      if (begun == null && missCount > blockCount) {
        missCount = 0;
        long bytes =
            isUnique || room.hasSpare()
                ? room.take(this, (long) rowCount * KeyBits.BYTES_A_KEY)
                : 0;
        begun = bytes == 0 ? null : new KeyBits(bytes);
      }
      if (begun != null) {
        addBlocks(begun, Math.min(blockCount, blocksAdded + count), reader);
        complete = blocksAdded == blockCount ? begun : null;
      }
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void addBlocks(KeyBits bits, int end, SealedRows.Reader reader) {
    var columns = new Vector[key.size()];
    Arrays.setAll(columns, i -> Vector.allocate(key.get(i).kind(), Batch.ROWS_MAX));
    var hashes = new long[Batch.ROWS_MAX];
    for (; blocksAdded < end; blocksAdded++) {
      for (int i = 0; i < columns.length; i++) {
        reader.read(key.get(i).columnId(), blocksAdded, columns[i]);
      }
      int rows = Math.min(Batch.ROWS_MAX, rowCount - blocksAdded * Batch.ROWS_MAX);
      // In a loop of their own, the misses of the cache overlap.
      for (int row = 0; row < rows; row++) {
        hashes[row] = KeyBits.hash(columns, row);
      }
      for (int row = 0; row < rows; row++) {
        bits.add(hashes[row]);
      }
    }
  }

  /** Whether it was asked since the last call. */
  boolean takeUse() {
    boolean wasUsed = isUsed;
    isUsed = false;
    return wasUsed;
  }

  /** Gives its memory back, unless a thread is adding blocks. Later searches may make it anew. */
  void forget() {
    if (lock.tryLock()) {
      try {
        complete = null;
        begun = null;
        blocksAdded = 0;
        missCount = 0;
        room.giveBack(this);
      } finally {
        lock.unlock();
      }
    }
  }
}
