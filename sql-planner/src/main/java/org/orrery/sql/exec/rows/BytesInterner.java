package org.orrery.sql.exec.rows;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.ByteArrays;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;

/**
 * Numbers distinct byte strings from 0 in order of first sight, so that operators compare longs.
 * Strings that come as codes of a dictionary are hashed once per dictionary, not once per row.
 */
public final class BytesInterner {

  private static final int DICTIONARIES_MAX = 64;

  /** The numbers of so many codes are cleared in the time of hashing one string. */
  private static final int CODES_A_HASH = 32;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private byte[] data = new byte[256];
  private int[] offsets = new int[17];
  private int count;
  private int last = -1;

  /** Coded rows that {@link #idsOf} has had no numbers for since it last made some. */
  private int hashedCount;

  /** A string's hash in the upper half, its number counted from 1 in the lower; 0 when free. */
  private long[] slots = new long[16];

  private final IdentityHashMap<Dictionary, int[]> idsByDictionary = new IdentityHashMap<>();

  /** An interner without strings. */
  public BytesInterner() {}

  /** The strings of another interner, for another thread to look up. Neither may add any more. */
  BytesInterner(BytesInterner complete) {
    data = complete.data;
    offsets = complete.offsets;
    count = complete.count;
    slots = complete.slots;
  }

  /** The strings by their numbers; the empty string if there is none, so that 0 is a code. */
  public Dictionary dictionary() {
    return new Dictionary(
        Arrays.copyOf(data, offsets[count]), Arrays.copyOf(offsets, Math.max(1, count) + 1));
  }

  /**
   * The number of a row's value.
   *
   * @param isTrimmed whether trailing blanks do not count
   * @param isAdding whether an unknown value gets a number; otherwise it gives -1
   */
  public int id(BytesVector vector, int row, boolean isTrimmed, boolean isAdding) {
    int offset = vector.offsets()[row];
    int length = vector.lengths()[row];
    byte[] bytes = vector.data();
    if (isTrimmed) {
      while (length > 0 && bytes[offset + length - 1] == ' ') {
        length--;
      }
    }
    return id(bytes, offset, length, isAdding);
  }

  /**
   * Numbers by code of a dictionary; -1 (when not adding) or unset (-2) until asked for. Null while
   * so few rows have asked that hashing them costs less than making these.
   */
  int @Nullable [] idsOf(Dictionary dictionary, int rowCount) {
    int[] ids = idsByDictionary.get(dictionary);
    if (ids == null) {
      hashedCount += rowCount;
      if (hashedCount < dictionary.size() / CODES_A_HASH) {
        return null;
      }
      hashedCount = 0;
      if (idsByDictionary.size() >= DICTIONARIES_MAX) {
        idsByDictionary.clear();
      }
      ids = new int[dictionary.size()];
      Arrays.fill(ids, -2);
      idsByDictionary.put(dictionary, ids);
    }
    return ids;
  }

  /** Tries the string that was new after the last one first: series in turn come in turn again. */
  int id(byte[] bytes, int offset, int length, boolean isAdding) {
    int next = last + 1;
    last =
        next < count && isAt(next, bytes, offset, length)
            ? next
            : find(bytes, offset, length, isAdding);
    return last;
  }

  private boolean isAt(int id, byte[] bytes, int offset, int length) {
    return Arrays.equals(data, offsets[id], offsets[id + 1], bytes, offset, offset + length);
  }

  private int find(byte[] bytes, int offset, int length, boolean isAdding) {
    int mask = slots.length - 1;
    int hash = hash(bytes, offset, length);
    for (int slot = hash & mask; ; slot = (slot + 1) & mask) {
      int id = (int) slots[slot] - 1;
      if (id < 0) {
        return isAdding ? add(bytes, offset, length, hash, slot) : -1;
      }
      if ((int) (slots[slot] >>> Integer.SIZE) == hash && isAt(id, bytes, offset, length)) {
        return id;
      }
    }
  }

  private int add(byte[] bytes, int offset, int length, int hash, int slot) {
    int start = offsets[count];
    if (data.length - start < length) {
      data = ByteArrays.grown(data, start, length);
    }
    System.arraycopy(bytes, offset, data, start, length);
    if (count + 2 > offsets.length) {
      int longer = offsets.length * 2;
      offsets = HeapGuard.allocate(4L * longer, () -> Arrays.copyOf(offsets, longer));
    }
    offsets[count + 1] = start + length;
    slots[slot] = ((long) hash << Integer.SIZE) | ++count;
    if (count * 2 > slots.length) {
      rehash();
    }
    return count - 1;
  }

  private void rehash() {
    long[] before = slots;
    slots = HeapGuard.allocate(16L * before.length, () -> new long[2 * before.length]);
    int mask = slots.length - 1;
    for (long entry : before) {
      if (entry != 0) {
        int slot = (int) (entry >>> Integer.SIZE) & mask;
        while (slots[slot] != 0) {
          slot = (slot + 1) & mask;
        }
        slots[slot] = entry;
      }
    }
  }

  private static int hash(byte[] bytes, int offset, int length) {
    long hash = length;
    int end = offset + length;
    int at = offset;
    for (; at + Long.BYTES <= end; at += Long.BYTES) {
      hash = (hash ^ (long) WORDS.get(bytes, at)) * 0x9E3779B97F4A7C15L;
      hash ^= hash >>> 32;
    }
    long tail = 0;
    for (; at < end; at++) {
      tail = tail << Byte.SIZE | (bytes[at] & 0xff);
    }
    hash = (hash ^ tail) * 0x9E3779B97F4A7C15L;
    return (int) (((hash ^ (hash >>> 32)) * 0xD6E8FEB86659FD93L) >>> 32);
  }

  /** Bytes of heap held, roughly. */
  long retainedBytes() {
    return data.length + 4L * offsets.length + 8L * slots.length;
  }
}
