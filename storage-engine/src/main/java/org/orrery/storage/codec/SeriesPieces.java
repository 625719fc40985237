package org.orrery.storage.codec;

import org.orrery.data.BytesVector;
import org.orrery.data.Vector;

/**
 * Encodes each series of a block alone. In a table of one value a row, a counter may follow a
 * temperature, and one codec for both is as wide as the worse of them. Not thread-safe.
 */
public final class SeriesPieces {
  /** The most series of a block that are tried; shorter ones do not pay for their headers. */
  public static final int PIECES_MAX = 32;

  /** Stands in the place of a block's null mode. */
  static final int MODE = 4;

  private static final int BITS_MIN = 8;
  private static final int PERCENT_MAX = 85;

  /** After so many trials of a column without a gain, only one block in so many is tried. */
  private static final int PATIENCE = 16;

  private final ColumnEncoder encoder = new ColumnEncoder();

  /** For each column the blocks since its last gain. */
  private final int[] misses;

  /** Prepares for the blocks of one segment. */
  public SeriesPieces(int columnCount) {
    misses = new int[columnCount];
    encoder.setDense(true);
  }

  /** Whether a block is wide enough for a trial. */
  public static boolean mayGain(Vector vector, int rows, int bytes) {
    return !(vector instanceof BytesVector)
        && rows >= 2 * ColumnEncoder.DENSE_ROWS_MIN
        && Byte.SIZE * (long) bytes >= (long) BITS_MIN * rows;
  }

  /**
   * Replaces the block at the end of a buffer, if that saves enough.
   *
   * @param borders the first row of each series, and then the end of the last
   * @param start where the block begins in the buffer
   */
  public boolean replace(int column, Vector vector, int[] borders, EncodeBuffer target, int start) {
    if (++misses[column] > PATIENCE && misses[column] % PATIENCE != 0) {
      return false;
    }
    int trial = target.size();
    target.putByte(vector.kind().code());
    target.putVarint(borders[borders.length - 1] - borders[0]);
    target.putByte(MODE);
    for (int i = 1; i < borders.length; i++) {
      encoder.encode(vector, borders[i - 1], borders[i] - borders[i - 1], target);
    }
    boolean isSmaller = target.keepSmaller(start, trial, PERCENT_MAX);
    misses[column] = isSmaller ? 0 : misses[column];
    return isSmaller;
  }
}
