package org.orrery.storage.api;

/**
 * How the committed rows of a plain table differ between two timestamps. An UPDATE removes one row
 * and adds another. The arrays must not be modified.
 *
 * @param added ids of the rows that only the later timestamp sees
 * @param gone ids of the rows that only the earlier timestamp sees
 */
public record RowChanges(long chunkId, long[] added, long[] gone) {
  /** The changes of a table that never had a row. */
  public static final RowChanges NONE = new RowChanges(0, new long[0], new long[0]);

  public long count() {
    return (long) added.length + gone.length;
  }
}
