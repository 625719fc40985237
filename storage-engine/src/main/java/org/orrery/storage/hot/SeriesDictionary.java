package org.orrery.storage.hot;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteWords;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;

/**
 * Distinct byte strings numbered in the order they came. One thread adds; others read what {@link
 * #publish} made visible. Values are never moved, so a code means the same for ever.
 */
public final class SeriesDictionary {

  private byte[] data = new byte[16];
  private int[] offsets = new int[5];
  private int size;

  /** A value's hash above its code plus one; 0 for a free slot. */
  private long[] table = new long[8];

  private volatile Published published = new Published(data, offsets, 0);

  /** What readers may see of the dictionary. */
  private static final class Published {
    private final byte[] data;
    private final int[] offsets;
    private final int size;
    private @Nullable Dictionary dictionary;

    Published(byte[] data, int[] offsets, int size) {
      this.data = data;
      this.offsets = offsets;
      this.size = size;
    }

    /**
     * Built once by the first thread that asks; two threads may both build it, to the same content.
     */
    Dictionary dictionary() {
      Dictionary known = dictionary;
      if (known == null) {
        known = new Dictionary(data, Arrays.copyOf(offsets, size + 1));
        dictionary = known;
      }
      return known;
    }
  }

  /** Values so far. */
  int size() {
    return size;
  }

  /** The code of a value, new or known. */
  public int codeOf(byte[] source, int from, int length) {
    return codeOf(source, from, length, ByteWords.hash(source, from, length));
  }

  private int codeOf(byte[] source, int from, int length, int hash) {
    int slot = hash & (table.length - 1);
    for (long entry = table[slot]; entry != 0; entry = table[slot]) {
      if (holds(entry, hash, source, from, length)) {
        return (int) entry - 1;
      }
      slot = (slot + 1) & (table.length - 1);
    }
    return add(slot, source, from, length, hash);
  }

  private boolean holds(long entry, int hash, byte[] source, int from, int length) {
    return entry >> Integer.SIZE == hash && isEqual((int) entry - 1, source, from, length);
  }

  /**
   * Writes the codes of a vector's first rows from {@code at} on, -1 for NULL. The first slots of
   * all rows are read in a loop of their own, so that their cache misses overlap.
   */
  public void codesOf(BytesVector values, int count, long[] codes, int at) {
    byte[] source = values.data();
    int[] starts = values.offsets();
    int[] lengths = values.lengths();
    var hashes = new int[count];
    for (int i = 0; i < count; i++) {
      hashes[i] = values.isNull(i) ? 0 : ByteWords.hash(source, starts[i], lengths[i]);
    }
    for (int i = 0; i < count; i++) {
      codes[at + i] = table[hashes[i] & (table.length - 1)];
    }
    for (int i = 0; i < count; i++) {
      long first = codes[at + i];
      if (values.isNull(i)) {
        codes[at + i] = -1;
      } else if (first != 0 && holds(first, hashes[i], source, starts[i], lengths[i])) {
        codes[at + i] = (int) first - 1L;
      } else {
        codes[at + i] = codeOf(source, starts[i], lengths[i], hashes[i]);
      }
    }
  }

  /** Whether {@code code}'s value is these bytes. */
  boolean isEqual(int code, byte[] source, int from, int length) {
    return Arrays.equals(data, offsets[code], offsets[code + 1], source, from, from + length);
  }

  private int add(int slot, byte[] source, int from, int length, int hash) {
    int end = offsets[size];
    if (data.length - end < length) {
      data = Arrays.copyOf(data, Math.addExact(end, Math.max(length, end)));
    }
    if (size + 2 > offsets.length) {
      offsets = Arrays.copyOf(offsets, offsets.length * 2);
    }
    System.arraycopy(source, from, data, end, length);
    offsets[size + 1] = end + length;
    size++;
    table[slot] = ((long) hash << Integer.SIZE) + size;
    if (size * 2 > table.length) {
      rehash();
    }
    return size - 1;
  }

  private void rehash() {
    long[] old = table;
    table = new long[old.length * 2];
    for (long entry : old) {
      if (entry != 0) {
        int slot = (int) (entry >> Integer.SIZE) & (table.length - 1);
        while (table[slot] != 0) {
          slot = (slot + 1) & (table.length - 1);
        }
        table[slot] = entry;
      }
    }
  }

  /** Lets readers see all values so far. */
  public void publish() {
    if (published.size != size) {
      published = new Published(data, offsets, size);
    }
  }

  /** The values that were published, as an immutable dictionary. Any thread. */
  public Dictionary dictionary() {
    return published.dictionary();
  }

  /** Compares a published value with some bytes, as unsigned bytes. Any thread. */
  int compare(int code, byte[] other, int from, int to) {
    Published seen = published;
    return Arrays.compareUnsigned(
        seen.data, seen.offsets[code], seen.offsets[code + 1], other, from, to);
  }

  /** Heap taken. */
  long bytes() {
    return data.length + 4L * offsets.length + 8L * table.length;
  }
}
