package org.orrery.storage.chunk.container;

import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteWords;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;

/**
 * A Bloom filter of keys whose columns are longs or bytes. A key has two bits in each of four
 * neighbouring words, so a test costs about one miss of the cache. With 16 bits for each key, one
 * of about 700 other keys passes. One thread adds; any thread may test afterwards.
 */
public final class KeyBits {
  static final int BYTES_A_KEY = 2;

  private static final int WORDS_A_KEY = 4;

  private final long[] words;

  /** An empty filter of about so many bytes. */
  KeyBits(long bytes) {
    words = new long[WORDS_A_KEY * (int) Math.max(1, bytes / Long.BYTES / WORDS_A_KEY)];
  }

  /** Whether equal values of a kind have equal {@linkplain #hash hashes}. */
  static boolean suits(PhysicalKind kind) {
    return kind == PhysicalKind.LONG || kind == PhysicalKind.BYTES;
  }

  /** The hash of a row of a key's columns. */
  public static long hash(Vector[] key, int row) {
    long hash = 0;
    for (Vector column : key) {
      long part =
          column.isNull(row)
              ? 0
              : column instanceof BytesVector strings
                  ? ByteWords.longHash(
                      strings.data(), strings.offsets()[row], strings.lengths()[row])
                  : ((LongVector) column).getLong(row);
      hash = mixed(hash + part);
    }
    return hash;
  }

  /**
   * The {@link #hash(Vector[], int)} of a key's first columns and one more value; 0 stands for no
   * columns.
   */
  public static long hash(long before, @Nullable Object value) {
    return mixed(
        before
            + (value == null
                ? 0
                : value instanceof byte[] bytes
                    ? ByteWords.longHash(bytes, 0, bytes.length)
                    : (Long) value));
  }

  private static long mixed(long value) {
    long bits = (value ^ (value >>> 32)) * 0x9E3779B97F4A7C15L;
    bits = (bits ^ (bits >>> 32)) * 0xD6E8FEB86659FD93L;
    return bits ^ (bits >>> 32);
  }

  private int firstWord(long hash) {
    return WORDS_A_KEY * (int) (((hash >>> 32) * (words.length / WORDS_A_KEY)) >>> 32);
  }

  private static long mask(long hash, int word) {
    long places = (hash * 0x9E3779B97F4A7C15L) >>> (16 + 12 * word);
    return 1L << places | 1L << (places >>> 6);
  }

  void add(long hash) {
    int first = firstWord(hash);
    for (int word = 0; word < WORDS_A_KEY; word++) {
      words[first + word] |= mask(hash, word);
    }
  }

  /** False only for a key that was not added. */
  public boolean mayHave(long hash) {
    int first = firstWord(hash);
    long lacking = 0;
    for (int word = 0; word < WORDS_A_KEY; word++) {
      lacking |= ~words[first + word] & mask(hash, word);
    }
    return lacking == 0;
  }
}
