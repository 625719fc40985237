package org.orrery.sql.exec.rows;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteWords;
import org.orrery.data.BytesVector;
import org.orrery.data.PackedBytes;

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

  private static final int MARKS = 1 << 20;

  /** The bytes that are read at the beginning, in the middle and at the end of a string. */
  private static final int SAMPLE_BYTES = 32;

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
        differentBytes +=
            isNew(strings, row, seen) ? strings.lengths()[row] + CodedStrings.ENTRY_BYTES : 0;
      }
    }
    return watchedBytes >= Math.max(WATCHED_BYTES_MIN, REPEATS_MIN * differentBytes);
  }

  /** About the heap that the different strings so far would take. */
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
    int sample = Math.min(length, SAMPLE_BYTES);
    int hash = 31 * length + ByteWords.hash(data, start, sample);
    hash = 31 * hash + ByteWords.hash(data, start + (length - sample) / 2, sample);
    return 31 * hash + ByteWords.hash(data, start + length - sample, sample);
  }
}
