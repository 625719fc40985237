package org.orrery.storage.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;

/**
 * Numbers the distinct strings of a block. Names and tags are short, so each string is first known
 * by its length and its first and last eight bytes; only longer ones are compared byte by byte. Not
 * thread-safe.
 */
final class BlockDictionary {

  /** Dictionaries up to this size are sorted, so that blocks with the same values share one. */
  private static final int SORTED_ENTRIES_MAX = 64;

  /** Two words hold all of a value up to this length. */
  private static final int SHORT_BYTES_MAX = 2 * Long.BYTES;

  /** Values from this length on are hashed by an instruction made for it. */
  private static final int LONG_BYTES_MIN = 64;

  private static final long MIXER = 0x9E3779B97F4A7C15L;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final CRC32C crc = new CRC32C();
  private final int[] slots = new int[2 * BlockLimits.BLOCK_ROWS_MAX];
  private final long[] codes = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final int[] entryRows = new int[BlockLimits.BLOCK_ROWS_MAX];
  private final long[] heads = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final long[] tails = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final int[] sortedRows = new int[SORTED_ENTRIES_MAX];
  private final int[] newCodes = new int[SORTED_ENTRIES_MAX];
  private int slotBits;
  private int entryCount;

  /** The arrays of the vector that is being numbered. */
  private byte[] data = {};

  private int[] offsets = {};
  private int[] lengths = {};

  int entryCount() {
    return entryCount;
  }

  /** A row of the vector that has an entry's value. */
  int rowOf(int entry) {
    return entryRows[entry];
  }

  /** The entry of each row of the block. A NULL repeats the entry before it. */
  long[] codes() {
    return codes;
  }

  /**
   * Numbers the values of rows [from, from + rows), at least one of which is not NULL.
   *
   * @return false when more than half of the rows have distinct values
   */
  boolean build(BytesVector vector, int from, int rows, long @Nullable [] nulls) {
    data = vector.data();
    offsets = vector.offsets();
    lengths = vector.lengths();
    // Only a part of the table is cleared for few rows: at least two slots for each.
    slotBits = Integer.SIZE + 1 - Integer.numberOfLeadingZeros(rows - 1);
    Arrays.fill(slots, 0, 1 << slotBits, -1);
    entryCount = 0;
    boolean isSmall = number(from, rows, nulls);
    // An idle encoder must not keep a batch of long values in the heap.
    data = new byte[0];
    if (isSmall) {
      sort(vector, rows);
    }
    return isSmall;
  }

  private boolean number(int from, int rows, long @Nullable [] nulls) {
    int entriesMax = Math.max(1, rows / 2);
    int code = 0;
    for (int i = 0; i < rows && entryCount <= entriesMax; i++) {
      if (!NullMask.isNull(nulls, i)) {
        code = codeOf(from + i, code);
      }
      codes[i] = code;
    }
    return entryCount <= entriesMax;
  }

  private int codeOf(int row, int previous) {
    int start = offsets[row];
    int length = lengths[row];
    long head = head(start, length);
    long tail = length > Long.BYTES ? word(start + length - Long.BYTES) : 0;
    if (previous < entryCount && isEqual(previous, row, head, tail)) {
      return previous;
    }
    long hash = (head * MIXER + length + middle(start, length)) * MIXER + tail;
    int slot = (int) (((hash ^ (hash >>> Integer.SIZE)) * MIXER) >>> (Long.SIZE - slotBits));
    for (; slots[slot] >= 0; slot = (slot + 1) & ((1 << slotBits) - 1)) {
      if (isEqual(slots[slot], row, head, tail)) {
        return slots[slot];
      }
    }
    slots[slot] = entryCount;
    entryRows[entryCount] = row;
    heads[entryCount] = head;
    tails[entryCount] = tail;
    return entryCount++;
  }

  private long word(int at) {
    return (long) WORDS.get(data, at);
  }

  /** A value's first eight bytes, with zeros after its end. */
  private long head(int start, int length) {
    if (start <= data.length - Long.BYTES) {
      return word(start) & (length >= Long.BYTES ? -1 : (1L << (Byte.SIZE * length)) - 1);
    }
    long head = 0;
    for (int i = length - 1; i >= 0; i--) {
      head = (head << Byte.SIZE) | (data[start + i] & 0xFF);
    }
    return head;
  }

  /** A hash of the bytes between a value's first and last eight. */
  private long middle(int start, int length) {
    if (length >= LONG_BYTES_MIN) {
      crc.reset();
      crc.update(data, start, length);
      return crc.getValue();
    }
    long hash = 0;
    for (int at = Long.BYTES; at < length - Long.BYTES; at += Long.BYTES) {
      hash = Long.rotateLeft((hash + word(start + at)) * MIXER, Integer.SIZE);
    }
    return hash;
  }

  private boolean isEqual(int entry, int row, long head, long tail) {
    int other = entryRows[entry];
    int length = lengths[row];
    return ((heads[entry] ^ head) | (tails[entry] ^ tail) | (lengths[other] ^ length)) == 0
        && (length <= SHORT_BYTES_MAX || areEqual(offsets[other], offsets[row], length));
  }

  private boolean areEqual(int a, int b, int length) {
    return a == b || Arrays.equals(data, a, a + length, data, b, b + length);
  }

  /** Renumbers the entries of a small dictionary in the order of their bytes. */
  private void sort(BytesVector vector, int rows) {
    if (entryCount < 2 || entryCount > SORTED_ENTRIES_MAX) {
      return;
    }
    boolean isSorted = true;
    for (int entry = 0; entry < entryCount; entry++) {
      int row = entryRows[entry];
      int at = entry;
      for (; at > 0 && BytesVector.compare(vector, sortedRows[at - 1], vector, row) > 0; at--) {
        sortedRows[at] = sortedRows[at - 1];
        isSorted = false;
      }
      sortedRows[at] = row;
    }
    if (isSorted) {
      return;
    }
    for (int entry = 0; entry < entryCount; entry++) {
      int at = 0;
      while (sortedRows[at] != entryRows[entry]) {
        at++;
      }
      newCodes[entry] = at;
    }
    System.arraycopy(sortedRows, 0, entryRows, 0, entryCount);
    for (int i = 0; i < rows; i++) {
      codes[i] = newCodes[(int) codes[i]];
    }
  }
}
