package org.orrery.storage.segment;

import org.orrery.data.Batch;
import org.orrery.data.RowSelection;

/**
 * Rows of a segment that are copied to a vector one by one.
 *
 * @param rows their ordinals, ascending
 * @param places for each of them its row in the vector
 * @param count so many of both count
 */
public record CopiedRows(int[] rows, int[] places, int count) {

  /** Some rows of one block, each to its place in that block. */
  public static CopiedRows of(int block, RowSelection selection) {
    var rows = new int[selection.count()];
    for (int i = 0; i < rows.length; i++) {
      rows[i] = block * Batch.ROWS_MAX + selection.positions()[i];
    }
    return new CopiedRows(rows, selection.positions(), rows.length);
  }

  int block(int index) {
    return rows[index] / Batch.ROWS_MAX;
  }

  /** The place of a row in its block. */
  int position(int index) {
    return rows[index] % Batch.ROWS_MAX;
  }

  /** The first row that lies in a later block than a row does. */
  int endOfBlock(int index) {
    int end = index + 1;
    while (end < count && block(end) == block(index)) {
      end++;
    }
    return end;
  }
}
