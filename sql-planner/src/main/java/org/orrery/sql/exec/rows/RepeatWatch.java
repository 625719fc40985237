package org.orrery.sql.exec.rows;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteWords;
import org.orrery.data.BytesVector;
import org.orrery.data.PackedBytes;
import org.orrery.data.term.Hashes;

/**
 * Guesses whether rows repeat their long strings. It reads a few words of each string, and unpacks
 * none.
 */
final class RepeatWatch {

  /** A shorter string is copied sooner than it is recognized. */
  private static final int LONG_BYTES = 128;

  /** Fewer bytes are not worth watching. */
  private static final int WATCHED_BYTES_MIN = 1 << 20;

  /** The rows repeat their strings if they have so many times the bytes of the different ones. */
  private static final int REPEATS_MIN = 3;

  private static final int MARKS = 1 << 18;

  /** So many words of a long string are read, at even distances. */
  private static final int SAMPLES = 8;

  /**
   * A different string counts as so many bytes more. Among very many short ones, finding a string
   * misses the processor's cache, and takes longer than copying it.
   */
  private static final int ENTRY_BYTES = 1_024;

  private @Nullable BitSet marks;
  private long allBytes;
  private long watchedBytes;
  private long differentBytes;

  /** Whether the first, the middle or the last of some selected rows has a long string. */
  static boolean seesLong(BytesVector strings, int @Nullable [] selection, int first, int count) {
    return isLong(strings, selection, first)
        || isLong(strings, selection, first + count / 2)
        || isLong(strings, selection, first + count - 1);
  }

  private static boolean isLong(BytesVector strings, int @Nullable [] selection, int index) {
    int row = selection == null ? index : selection[index];
    return strings.lengths()[row] >= LONG_BYTES && !strings.isNull(row);
  }

  /** Looks at some selected rows; returns whether the rows so far seem to repeat their strings. */
  boolean repeats(BytesVector strings, int @Nullable [] selection, int first, int count) {
    for (int i = first; i < first + count; i++) {
      int row = selection == null ? i : selection[i];
      allBytes += strings.isNull(row) ? 0 : strings.lengths()[row];
    }
    BitSet seen = marks;
    if (seen == null) {
      if (allBytes < WATCHED_BYTES_MIN) {
        return false;
      }
      seen = new BitSet(MARKS);
      marks = seen;
    }
    for (int i = first; i < first + count; i++) {
      int row = selection == null ? i : selection[i];
      if (!strings.isNull(row)) {
        watchedBytes += strings.lengths()[row];
        differentBytes += isNew(strings, row, seen) ? strings.lengths()[row] + ENTRY_BYTES : 0;
      }
    }
    return watchedBytes >= Math.max(WATCHED_BYTES_MIN, REPEATS_MIN * differentBytes);
  }

  /** What the different strings so far would cost, as bytes. */
  long differentBytes() {
    return differentBytes;
  }

  private static boolean isNew(BytesVector strings, int row, BitSet seen) {
    PackedBytes packed = strings.packed(row);
    if (packed == null && strings.hasPacked()) {
      // Reading it would unpack the others.
      return true;
    }
    int hash = packed == null ? sampleHash(strings, row) : System.identityHashCode(packed);
    int mark = hash & (MARKS - 1);
    boolean isNew = !seen.get(mark);
    seen.set(mark);
    return isNew;
  }

  private static int sampleHash(BytesVector strings, int row) {
    byte[] data = strings.data();
    int start = strings.offsets()[row];
    int length = strings.lengths()[row];
    if (length < LONG_BYTES) {
      return ByteWords.hash(data, start, length);
    }
    int step = (length - Long.BYTES) / (SAMPLES - 1);
    long hash = length;
    for (int i = 0; i < SAMPLES; i++) {
      hash =
          Long.rotateLeft(hash, 7) + ByteWords.word(data, start + length - Long.BYTES - i * step);
    }
    return (int) Hashes.mixed(hash);
  }
}
