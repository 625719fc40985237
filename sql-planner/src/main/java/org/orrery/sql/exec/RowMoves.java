package org.orrery.sql.exec;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;

/**
 * Which rows an open transaction has put in the places of others: about 40 bytes for each. What was
 * noted last is forgotten first. One thread.
 */
public final class RowMoves {

  /** A row's chunk and its name there. */
  public record Place(long chunkId, long rowId) {}

  /** Longs of a move: from chunk and row to chunk and row. */
  private static final int WIDTH = 4;

  private static final int FIRST_CAPACITY = 16;

  private long[] moves = new long[FIRST_CAPACITY * WIDTH];

  /** Numbers of moves from 1 by the hash of where they started; a power of two of them. */
  private int[] table = new int[FIRST_CAPACITY * 2];

  private int count;

  /** How many there are. */
  public int count() {
    return count;
  }

  /**
   * Notes that a row has another in its place.
   *
   * @throws org.orrery.base.error.OrreryException {@code 53200} when the heap has no room
   */
  public void add(long fromChunk, long fromRow, long toChunk, long toRow) {
    if (count * WIDTH == moves.length) {
      HeapGuard.require(2L * Long.BYTES * moves.length);
      moves = Arrays.copyOf(moves, moves.length * 2);
      table = new int[table.length * 2];
      for (int i = 0; i < count; i++) {
        index(i);
      }
    }
    moves[count * WIDTH] = fromChunk;
    moves[count * WIDTH + 1] = fromRow;
    moves[count * WIDTH + 2] = toChunk;
    moves[count * WIDTH + 3] = toRow;
    index(count++);
  }

  private void index(int move) {
    int slot = slot(moves[move * WIDTH], moves[move * WIDTH + 1]);
    table[slot] = move + 1;
  }

  /** The slot of a row, or the free one where it would be. */
  private int slot(long chunkId, long rowId) {
    long hash = (rowId * 31 + chunkId) * 0x9E3779B97F4A7C15L;
    int slot = (int) (hash >>> 33) & (table.length - 1);
    while (table[slot] != 0) {
      int move = (table[slot] - 1) * WIDTH;
      if (moves[move] == chunkId && moves[move + 1] == rowId) {
        return slot;
      }
      slot = (slot + 1) & (table.length - 1);
    }
    return slot;
  }

  /** Where a row is now; null for the place that was given. */
  public @Nullable Place find(long chunkId, long rowId) {
    Place found = null;
    int move = table[slot(chunkId, rowId)] - 1;
    while (move >= 0) {
      found = new Place(moves[move * WIDTH + 2], moves[move * WIDTH + 3]);
      move = table[slot(found.chunkId, found.rowId)] - 1;
    }
    return found;
  }

  /** Forgets all but the first. */
  public void truncate(int newCount) {
    if (newCount < count) {
      count = newCount;
      Arrays.fill(table, 0);
      for (int i = 0; i < count; i++) {
        index(i);
      }
    }
  }
}
