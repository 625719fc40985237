package org.orrery.storage.api;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;

/**
 * Reads one split block by block. Columns decode only when asked for, so a reader looks at {@link
 * #statistics} and the filter's columns first. Not thread-safe; everything it returns is valid
 * until the next {@link #next()}.
 */
public interface ScanCursor extends RowFacts, AutoCloseable {

  /** Moves to the next block that has visible rows; false at the end. */
  boolean next();

  /** Ascending positions of the visible rows, {@link #visibleCount()} valid; null when all are. */
  int @Nullable [] visible();

  /**
   * Ascending positions of the rows that are not visible, {@code rowCount() - visibleCount()}
   * valid; null when there are more than a few.
   */
  int @Nullable [] gaps();

  /**
   * The {@linkplain ScanRequest.TermCondition#proof bits} of the conditions that all visible rows
   * of the block satisfy, since an index has said so.
   */
  default long proofs() {
    return 0;
  }

  /** Whether an index has found the block's rows, which are copied together from other blocks. */
  default boolean isGathered() {
    return false;
  }

  /** A column of the block by its index in {@link ScanRequest#columns()}. */
  Vector column(int index);

  /**
   * Reads a column, of which only the {@code wanted} rows must have values; null for all. Long
   * strings are decoded only for these rows.
   */
  default Vector column(int index, @Nullable RowSelection wanted) {
    return column(index);
  }

  /**
   * Reads a column for a reader that is done with it when it moves on or closes the cursor: the
   * values may be decoded only when they are needed.
   */
  default Vector lateColumn(int index, @Nullable RowSelection wanted) {
    return column(index, wanted);
  }

  /** Reads strings for a reader that only asks which of the {@code wanted} rows are NULL. */
  default Vector nulls(int index, @Nullable RowSelection wanted) {
    return column(index, wanted);
  }

  /** Lets columns have long strings that are read from their files only when they are unpacked. */
  default void leaveUnread(UnreadValues values) {}

  /** What was computed from a column of the block; null unless the block is sealed. */
  default @Nullable DerivedValues derived(int index) {
    return null;
  }

  /**
   * Passes over the segment that the block begins, if all its rows are visible and a reader needs
   * no more than its facts. The next call must then be {@link #next}.
   *
   * @return null if the segment is to be read block by block
   */
  default @Nullable RowFacts passSegment(Predicate<RowFacts> isEnough) {
    return null;
  }

  /**
   * Row ids of the block, one for each position, for {@link Transaction#delete}. Stable while a
   * snapshot that sees the row is open.
   */
  long[] rowIds();

  /**
   * A token that changes whenever the chunk's rows may have got other ids. Row ids from two cursors
   * can be compared only if both give the same token.
   */
  default Object naming() {
    return ScanCursor.class;
  }

  /**
   * Opens one more cursor that shares this cursor's unread blocks: each block goes to one of the
   * two. Any thread may ask while the request's snapshot is in use; null when nothing is left.
   */
  default @Nullable ScanCursor join() {
    return null;
  }

  /**
   * Keeps so many blocks behind the present one, and gives all later ones to a new cursor. Only for
   * a cursor that no other has joined; afterwards neither of the two can be joined.
   *
   * @return null if there are no later blocks, or this cursor has to keep them
   */
  default @Nullable ScanCursor split(int blocks) {
    return null;
  }

  /**
   * Takes the sealed blocks that no reader has begun away from this cursor and the cursors that
   * have joined it. Any thread; null when the cursor keeps all blocks.
   */
  default @Nullable HeldScan handOver() {
    return null;
  }

  @Override
  void close();

  /**
   * Summary of a column of a block. Values are as given by {@link org.orrery.data.Vector#get}.
   *
   * @param nullCount NULLs
   * @param min smallest value in PostgreSQL's order; null when all are NULL or it is not kept
   * @param max greatest value; null likewise
   */
  record BlockStatistics(int nullCount, @Nullable Object min, @Nullable Object max) {}
}
