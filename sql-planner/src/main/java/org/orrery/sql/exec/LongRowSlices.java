package org.orrery.sql.exec;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.PackedViews;
import org.orrery.data.Vector;

/**
 * Cuts an operator's batches with long packed strings into growing slices. So a reader of a few
 * rows does not unpack all, and nobody unpacks all at once. One thread.
 */
public final class LongRowSlices {

  private static final int FIRST_SLICE_BYTES = 256 << 10;
  private static final int SLICE_BYTES_MAX = 8 << 20;

  private int sliceBytes = FIRST_SLICE_BYTES;

  /** The batch that is being cut; null once all its rows are given. */
  private @Nullable Batch all;

  private int given;

  /** The first slice of a batch, which must stay valid until {@link #next} has given the others. */
  public @Nullable Batch first(@Nullable Batch rows) {
    if (rows == null || !mayCut(rows)) {
      return rows;
    }
    all = rows;
    given = 0;
    return next();
  }

  /** Whether a column has packed strings, and none is {@linkplain Operator#defer deferred}. */
  private static boolean mayCut(Batch rows) {
    boolean hasPacked = false;
    for (Vector column : rows.columns()) {
      if (column == null) {
        return false;
      }
      hasPacked |= column instanceof BytesVector strings && strings.hasPacked();
    }
    return hasPacked;
  }

  /** The next slice of the last batch; null when there is none. */
  public @Nullable Batch next() {
    Batch rows = all;
    if (rows == null) {
      return null;
    }
    int first = given;
    for (long bytes = 0; given < rows.size() && bytes < sliceBytes; given++) {
      bytes += packedBytes(rows, rows.position(given));
    }
    sliceBytes = Math.min(SLICE_BYTES_MAX, 2 * sliceBytes);
    all = given < rows.size() ? rows : null;
    return first == 0 && all == null ? rows : PackedViews.slice(rows, first, given);
  }

  private static long packedBytes(Batch rows, int row) {
    long bytes = 0;
    for (Vector column : rows.columns()) {
      if (column instanceof BytesVector strings && strings.packed(row) != null) {
        bytes += strings.lengths()[row];
      }
    }
    return bytes;
  }
}
