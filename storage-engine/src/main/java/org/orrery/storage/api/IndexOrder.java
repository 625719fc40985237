package org.orrery.storage.api;

import java.util.List;

/**
 * The order of an index, from one of its ends.
 *
 * @param columnIds the index's columns, as in {@code TableSchema.indexes} or {@code
 *     TableSchema.sortColumnIds}
 * @param fixedCount how many of the first ones have a single value in the request's ranges; one
 *     without a range is NULL
 * @param isDescending whether the greatest values come first, and NULLs before them
 * @param turns ascending positions of the later columns that are read in the opposite direction of
 *     the column before them
 * @param areNullsMoved whether NULLs of the first column that is not fixed come at the other end
 * @param rowsExpected after how many rows the reader will probably stop
 */
public record IndexOrder(
    List<Integer> columnIds,
    int fixedCount,
    boolean isDescending,
    List<Integer> turns,
    boolean areNullsMoved,
    long rowsExpected) {

  public IndexOrder {
    columnIds = List.copyOf(columnIds);
    turns = List.copyOf(turns);
  }
}
