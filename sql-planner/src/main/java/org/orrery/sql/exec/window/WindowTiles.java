package org.orrery.sql.exec.window;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;

/** {@code ntile}: the partition's first number that is not NULL counts, from its row on. */
final class WindowTiles implements WindowEvaluator {
  private final int column;
  private final WindowRows rows;

  /** The partition's number of tiles; 0 until it is known. */
  private long tileCount;

  private long tile;
  private long rowsLeft;

  WindowTiles(int column, WindowRows rows) {
    this.column = column;
    this.rows = rows;
  }

  @Override
  public void evaluate(Vector target) {
    var counts = (LongVector) rows.page()[column];
    int[] starts = rows.partitionStarts();
    for (int i = 0; i < rows.count(); i++) {
      if (tileCount == 0 || starts[i] == rows.first() + i) {
        tileCount = counts.isNull(i) ? 0 : checked(counts.getLong(i));
        tile = 0;
        rowsLeft = 0;
      }
      if (tileCount == 0) {
        target.setNull(i);
        continue;
      }
      if (rowsLeft == 0) {
        int all = rows.partitionEnds()[i] - starts[i];
        // The first tiles take one row more each until no rows are left over.
        rowsLeft = all / tileCount + (tile++ < all % tileCount ? 1 : 0);
      }
      rowsLeft--;
      ((LongVector) target).setLong(i, tile);
    }
  }

  private static long checked(long count) {
    if (count <= 0) {
      throw OrreryException.of(
          SqlState.INVALID_ARGUMENT_FOR_NTILE_FUNCTION,
          "argument of ntile must be greater than zero");
    }
    return count;
  }
}
