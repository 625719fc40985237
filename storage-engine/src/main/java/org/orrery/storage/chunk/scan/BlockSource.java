package org.orrery.storage.chunk.scan;

import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.DerivedValues;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.UnreadValues;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.mvcc.DeletedRows;

/** One container's rows for one scan, in blocks of {@link Batch#ROWS_MAX}. */
abstract class BlockSource implements AutoCloseable {

  private final int rowCount;

  /** Rows that the scan must not see whatever their commit; null for none. */
  private final @Nullable HiddenRows hidden;

  /** Rows among which all are that the scan wants; null for all rows. */
  private final @Nullable WantedRows wanted;

  private long proofs;

  BlockSource(int rowCount, @Nullable DeletedRows hidden, @Nullable WantedRows wanted) {
    this.rowCount = rowCount;
    this.hidden = hidden == null ? null : new HiddenRows(hidden);
    this.wanted = wanted;
  }

  /** Whether the blocks are the container's own, rather than rows that an index has found. */
  boolean isWhole() {
    return wanted == null;
  }

  /** See {@link org.orrery.storage.api.ScanCursor#proofs}. */
  final long proofs() {
    return proofs;
  }

  /** This source, with what the look-up of its rows has proved. */
  final BlockSource proving(long ofLookup) {
    proofs = ofLookup;
    return this;
  }

  /** The same rows for another cursor; null if there can be none, or a segment was let go. */
  @Nullable BlockSource again() {
    return null;
  }

  /** The rows that an index has found, for another source; null for all rows. */
  final @Nullable WantedRows wantedAgain() {
    return wanted == null ? null : new WantedRows(wanted);
  }

  /** The rows that the scan must not see; null for none. */
  final @Nullable DeletedRows deleted() {
    return hidden == null ? null : hidden.all();
  }

  /** Whether the scan sees and wants every row of the container. May say no too often. */
  final boolean givesAllRows() {
    boolean givesAll = hidden == null && isWhole();
    for (int from = 0; givesAll && from < rowCount; from += Batch.ROWS_MAX) {
      givesAll = allCommitted(from, Math.min(rowCount, from + Batch.ROWS_MAX));
    }
    return givesAll;
  }

  final int rowCount() {
    return rowCount;
  }

  final int blockCount() {
    return (rowCount + Batch.ROWS_MAX - 1) / Batch.ROWS_MAX;
  }

  final int rows(int block) {
    return Math.min(Batch.ROWS_MAX, rowCount - block * Batch.ROWS_MAX);
  }

  /** Rows that vectors need room for to take any block. */
  int vectorRows() {
    return Batch.ROWS_MAX;
  }

  /**
   * Says which rows of a block are visible, and returns how many. Blocks are to be asked for in
   * their order.
   */
  final int visible(int block, BlockVisibility target) {
    int from = block * Batch.ROWS_MAX;
    int end = from + rows(block);
    target.start(end - from);
    if (wanted != null || !allCommitted(from, end)) {
      long[] mask = target.mask();
      markCommitted(from, end, mask);
      if (wanted != null) {
        wanted.intersect(from, mask);
      }
    }
    if (hidden != null) {
      target.hide(hidden, block);
    }
    return target.count();
  }

  /** Whether the snapshot sees the commits of all these rows. Cheap; may say no too often. */
  abstract boolean allCommitted(int from, int to);

  /** Sets a bit for each of these rows whose commit the snapshot sees. */
  abstract void markCommitted(int from, int to, long[] mask);

  /** The first block from {@code block} on that may have a wanted row; the count when none. */
  final int nextCandidate(int block) {
    return wanted == null ? nextUnpruned(block) : wanted.nextBlock(block, blockCount());
  }

  /** The blocks from one on that may have a wanted row. Earlier ones may still be read. */
  final IntStream candidates(int first) {
    WantedRows found = wantedAgain();
    IntUnaryOperator next =
        from -> found == null ? nextUnpruned(from) : found.nextBlock(from, blockCount());
    return IntStream.iterate(
        next.applyAsInt(first), block -> block < blockCount(), block -> next.applyAsInt(block + 1));
  }

  /** The first block from {@code block} on that statistics do not rule out. */
  int nextUnpruned(int block) {
    return block;
  }

  /** Whether the container has the column; if not all rows hold the missing value. */
  abstract boolean hasColumn(int columnId);

  /**
   * Replaces the content of {@code target} with a block of a column that the container has.
   *
   * @param wanted rows whose values have to be there; null for all
   */
  abstract void read(int columnId, int block, @Nullable RowSelection wanted, Vector target);

  /** Some columns are going to be read from a block on. */
  void expect(ColumnSchema[] columns, int block) {}

  /** Lets {@link #read} leave long strings in their file. */
  void leaveUnread(UnreadValues values) {}

  /** A column of doubles whose blocks are read later, until this is closed; null for none. */
  DoubleVector.@Nullable Late late(int columnId) {
    return null;
  }

  /**
   * What was computed from a block of a column that the container has; null if it keeps nothing.
   */
  @Nullable DerivedValues derived(int columnId, int block) {
    return null;
  }

  /** Statistics over all rows of the block. */
  @Nullable BlockStatistics statistics(int columnId, int block) {
    return null;
  }

  /** Puts the ids of a block's rows at the start of {@code target}. */
  abstract void rowIds(int block, long[] target);

  /** Writes the ids of a block whose rows have consecutive ids from {@code first} on. */
  final void rowIds(long first, int block, long[] target) {
    long start = first + (long) block * Batch.ROWS_MAX;
    for (int row = 0; row < rows(block); row++) {
      target[row] = start + row;
    }
  }

  @Override
  public void close() {}
}
