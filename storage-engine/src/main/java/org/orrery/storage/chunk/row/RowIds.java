package org.orrery.storage.chunk.row;

import org.orrery.storage.api.TupleIds;

/**
 * Ids of rows in a chunk. A sealed row is {@code segment container << 32 | ordinal}. A hot row is
 * its arrival number (how many rows were committed to the chunk before it), so that its id follows
 * from the log alone and replay gives it again. A staged row is its number among the rows its
 * transaction staged in the chunk. Never negative.
 */
public final class RowIds {

  /** No such row. */
  public static final long NONE = -1;

  private static final long HOT = TupleIds.HOT;
  private static final long STAGED = TupleIds.STAGED;

  private RowIds() {}

  public static long sealed(int container, int ordinal) {
    return (long) container << 32 | ordinal;
  }

  public static long hot(long arrival) {
    return HOT | arrival;
  }

  public static long staged(long row) {
    return STAGED | row;
  }

  public static boolean isHot(long rowId) {
    return (rowId & HOT) != 0;
  }

  public static boolean isStaged(long rowId) {
    return (rowId & (HOT | STAGED)) == STAGED;
  }

  public static long arrival(long rowId) {
    return rowId & ~HOT;
  }

  /** The number of a staged row. */
  public static long number(long rowId) {
    return rowId & ~STAGED;
  }

  public static int container(long rowId) {
    return (int) (rowId >>> 32);
  }

  /** The place of a sealed row in its segment. */
  public static int ordinal(long rowId) {
    return (int) rowId;
  }
}
