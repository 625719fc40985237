package org.orrery.storage.api;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * Row ids as PostgreSQL's {@code tid}: 48 bits, block and offset. A row has another one when it was
 * sealed or merged with others, as after VACUUM FULL; no other row of the chunk ever gets the
 * former.
 */
public final class TupleIds {

  /** Set in the id of a row that is not sealed: the rest is its arrival number. */
  public static final long HOT = 1L << 62;

  /** Set in the id of a row that its transaction has not committed: the rest is its number. */
  public static final long STAGED = 1L << 61;

  private static final int ORDINAL_BITS = 23;
  private static final int CONTAINER_BITS = 24;
  private static final int OFFSET_BITS = 16;

  /** Rows that are not sealed get the offsets 1 to 256 of the blocks from 0 on. */
  private static final int BLOCK_ROWS_BITS = 8;

  private static final int ARRIVAL_BITS = 38;
  private static final long STAGED_ID = 3L << 46;
  private static final long SEALED_ID = 1L << 46;

  /** The tids from one to another, both included. */
  public record Range(long low, long high) {
    /** Whether any of so many rows that are numbered from an id on may have such a tid. */
    public boolean meets(long firstRowId, int rowCount) {
      return rowCount > 0 && of(firstRowId) <= high && of(firstRowId + rowCount - 1) >= low;
    }
  }

  private TupleIds() {}

  /**
   * The tid of a row of a chunk; rows that are not sealed come first, in the order of their
   * arrival, then sealed rows, then the uncommitted ones.
   *
   * @param rowId an id of {@link ScanCursor#rowIds()}
   * @throws OrreryException {@code 54000} when the numbers do not fit
   */
  public static long of(long rowId) {
    if ((rowId & HOT) != 0) {
      long arrival = checked(rowId & ~HOT, ARRIVAL_BITS);
      return arrival >>> BLOCK_ROWS_BITS << OFFSET_BITS | arrival % (1 << BLOCK_ROWS_BITS) + 1;
    }
    if ((rowId & STAGED) != 0) {
      return STAGED_ID | checked(rowId & ~STAGED, 46);
    }
    return SEALED_ID
        + (checked(rowId >>> 32, CONTAINER_BITS) << ORDINAL_BITS
            | checked(rowId & 0xffff_ffffL, ORDINAL_BITS));
  }

  /** The row id that {@link #of} gives a tid for. A tid that no row can have gives any row id. */
  public static long rowIdOf(long tid) {
    if (tid >= STAGED_ID) {
      return STAGED | (tid - STAGED_ID);
    }
    if (tid >= SEALED_ID) {
      long number = tid - SEALED_ID;
      return (number >>> ORDINAL_BITS << 32) | (number % (1 << ORDINAL_BITS));
    }
    long offset = tid % (1 << OFFSET_BITS);
    return HOT | Math.max(0, (tid >>> OFFSET_BITS << BLOCK_ROWS_BITS) + offset - 1);
  }

  private static long checked(long number, int bits) {
    if (number >>> bits != 0) {
      throw OrreryException.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED, "row %d of the table has no ctid", number);
    }
    return number;
  }
}
