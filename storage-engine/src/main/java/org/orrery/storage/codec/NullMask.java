package org.orrery.storage.codec;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The NULL bitmap of a block on disk: one mode byte, then for {@link #BITS} one bit a row (set =
 * NULL) in {@code ceil(rows / 8)} bytes, row 0 lowest.
 */
final class NullMask {

  /** No row is NULL. */
  public static final int ALL_VALID = 0;

  /** Every row is NULL; no values follow. */
  public static final int ALL_NULL = 1;

  /** Some rows are NULL; a bitmap follows. */
  public static final int BITS = 2;

  /** Some rows are NULL; the lengths of the stretches with and without values follow by turns. */
  public static final int STRETCHES = 3;

  /** Stretches must be so long on average. */
  private static final int STRETCH_ROWS_MIN = 16;

  /** Words of a full block's bitmap. */
  static final int WORDS_MAX = BlockLimits.BLOCK_ROWS_MAX / Long.SIZE;

  private NullMask() {}

  /** Copies {@code rows} bits from bit {@code from} on to bit 0; clears the last word's rest. */
  static void copy(long[] source, int from, int rows, long[] target) {
    int shift = from & 63;
    int first = from >> 6;
    int words = (rows + 63) >> 6;
    for (int i = 0; i < words; i++) {
      long word = source[first + i] >>> shift;
      if (shift != 0 && first + i + 1 < source.length) {
        word |= source[first + i + 1] << -shift;
      }
      target[i] = word;
    }
    if ((rows & 63) != 0) {
      target[words - 1] &= (1L << rows) - 1;
    }
  }

  /** Set bits among the first {@code rows}; bits beyond them must be clear. */
  static int count(long[] mask, int rows) {
    int count = 0;
    for (int i = 0; i < (rows + 63) >> 6; i++) {
      count += Long.bitCount(mask[i]);
    }
    return count;
  }

  /** Whether a row's bit is set; no mask means no NULLs. */
  static boolean isNull(long @Nullable [] mask, int row) {
    return mask != null && (mask[row >> 6] & (1L << row)) != 0;
  }

  static int encode(long[] mask, int rows, boolean isDense, EncodeBuffer target) {
    int nulls = count(mask, rows);
    int mode =
        nulls == 0
            ? ALL_VALID
            : nulls == rows ? ALL_NULL : isDense && hasLongStretches(mask, rows) ? STRETCHES : BITS;
    target.putByte(mode);
    if (mode == BITS) {
      encodeBits(mask, rows, target);
    } else if (mode == STRETCHES) {
      encodeStretches(mask, rows, target);
    }
    return mode;
  }

  private static boolean hasLongStretches(long[] mask, int rows) {
    int stretches = 1;
    for (int word = 0; word < (rows + 63) >> 6; word++) {
      stretches += Long.bitCount(starts(mask, word));
    }
    return stretches * STRETCH_ROWS_MIN <= rows;
  }

  /** The bits of a word that differ from the bit before. */
  private static long starts(long[] mask, int word) {
    return mask[word] ^ ((mask[word] << 1) | (word == 0 ? 0 : mask[word - 1] >>> 63));
  }

  private static void encodeStretches(long[] mask, int rows, EncodeBuffer target) {
    int start = 0;
    for (int word = 0; word < (rows + 63) >> 6; word++) {
      for (long bits = starts(mask, word); bits != 0; bits &= bits - 1) {
        int end = word * Long.SIZE + Long.numberOfTrailingZeros(bits);
        target.putVarint(end - start);
        start = end;
      }
    }
    if (start < rows) {
      target.putVarint(rows - start);
    }
  }

  static void decodeStretches(DecodeCursor cursor, int rows, long[] target) {
    Arrays.fill(target, 0);
    boolean isNull = false;
    for (int row = 0; row < rows; isNull = !isNull) {
      int end = row + cursor.getCount(rows - row);
      for (; isNull && row < end; row = (row | 63) + 1) {
        target[row >> 6] |= (-1L >>> -Math.min(Long.SIZE, end - row)) << row;
      }
      row = end;
    }
  }

  static void encodeBits(long[] mask, int rows, EncodeBuffer target) {
    for (int row = 0; row < rows; row += Long.SIZE) {
      target.putTruncated(mask[row >> 6], Math.min(8, (rows - row + 7) / 8));
    }
  }

  /** Gives each NULL's slot the value before it, or the first value. Some row is not NULL. */
  static void fill(long @Nullable [] mask, long[] values, int rows) {
    for (int word = 0; mask != null && word < (rows + 63) >> 6; word++) {
      for (long bits = mask[word]; bits != 0; bits &= bits - 1) {
        int row = word * Long.SIZE + Long.numberOfTrailingZeros(bits);
        values[row] = values[row == 0 ? firstPresent(mask) : row - 1];
      }
    }
  }

  /** The same for doubles. */
  static void fill(long @Nullable [] mask, double[] values, int rows) {
    for (int word = 0; mask != null && word < (rows + 63) >> 6; word++) {
      for (long bits = mask[word]; bits != 0; bits &= bits - 1) {
        int row = word * Long.SIZE + Long.numberOfTrailingZeros(bits);
        values[row] = values[row == 0 ? firstPresent(mask) : row - 1];
      }
    }
  }

  private static int firstPresent(long[] mask) {
    int word = 0;
    while (mask[word] == -1) {
      word++;
    }
    return word * Long.SIZE + Long.numberOfTrailingZeros(~mask[word]);
  }

  static void decodeBits(DecodeCursor cursor, int rows, long[] target) {
    for (int row = 0; row < rows; row += Long.SIZE) {
      target[row >> 6] = cursor.getTruncated(Math.min(8, (rows - row + 7) / 8));
    }
  }
}
