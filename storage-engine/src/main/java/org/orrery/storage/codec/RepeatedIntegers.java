package org.orrery.storage.codec;

import java.util.Arrays;

/**
 * Writes streams of integers in which wide values come again: right after each other, as when a
 * sensor holds its value or has NULLs, or anywhere, as identifiers do. Each codec is written on
 * trial, where a count promises a gain. Not thread-safe.
 */
final class RepeatedIntegers {
  /** Narrower streams stay as they are, since these codecs take longer to decode. */
  private static final int BITS_MIN = 6;

  private static final int PERCENT_MAX = 80;

  /** If so many rows are all different, a dictionary is not tried. */
  private static final int PROBED_ROWS = 96;

  private static final int SLOT_BITS = 11;
  private static final long HASH_FACTOR = 0x9E3779B97F4A7C15L;

  private final IntegerEncoder integers;
  private final long[] mask = new long[NullMask.WORDS_MAX];
  private final long[] changes = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final long[] entries = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final long[] codes = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final long[] slotValues = new long[1 << SLOT_BITS];

  /** For each slot the code of its value plus one; 0 for a free slot. */
  private final short[] slotCodes = new short[1 << SLOT_BITS];

  RepeatedIntegers(IntegerEncoder integers) {
    this.integers = integers;
  }

  /** Appends {@code values[0..count)} and returns their codec. */
  IntegerCodec encode(long[] values, int count, EncodeBuffer target) {
    int start = target.size();
    IntegerCodec codec = integers.encode(values, count, target);
    if (bitsFrom(start, count, target) < BITS_MIN) {
      return codec;
    }
    if (100 * countChanges(values, count) <= PERCENT_MAX * count
        && tryChanges(values, count, start, target)) {
      return IntegerCodec.CHANGES;
    }
    return tryDictionary(values, count, start, target) ? IntegerCodec.DICTIONARY : codec;
  }

  /** The bits that each value takes in the stream at the end of a buffer. */
  static int bitsFrom(int start, int count, EncodeBuffer target) {
    return Byte.SIZE * (target.size() - start) / count;
  }

  /** Replaces the stream from {@code start} on, if that saves enough. */
  private boolean tryChanges(long[] values, int count, int start, EncodeBuffer target) {
    int trial = target.size();
    int changeCount = findChanges(values, count);
    target.putByte(IntegerCodec.CHANGES.code());
    NullMask.encodeBits(mask, count, target);
    int inner = target.size();
    integers.encode(changes, changeCount, target);
    tryDictionary(changes, changeCount, inner, target);
    return target.keepSmaller(start, trial, PERCENT_MAX);
  }

  private static int countChanges(long[] values, int count) {
    long changes = 1;
    for (int i = 1; i < count; i++) {
      changes += differs(values[i], values[i - 1]);
    }
    return (int) changes;
  }

  private static long differs(long a, long b) {
    return ((a - b) | (b - a)) >>> (Long.SIZE - 1);
  }

  private int findChanges(long[] values, int count) {
    Arrays.fill(mask, 0);
    int last = 0;
    changes[0] = values[0];
    for (int i = 1; i < count; i++) {
      long bit = differs(values[i], values[i - 1]);
      mask[i >> 6] |= bit << i;
      last += (int) bit;
      changes[last] = values[i];
    }
    return last + 1;
  }

  /** As {@link #tryChanges}. */
  private boolean tryDictionary(long[] values, int count, int start, EncodeBuffer target) {
    int trial = target.size();
    int bits = bitsFrom(start, count, target);
    // The codes may take half of the present bits.
    int entriesMax = Math.min(count / 2, 1 << Math.min(SLOT_BITS, bits / 2));
    int entryCount = bits < BITS_MIN ? 0 : findEntries(values, count, entriesMax);
    if (entryCount == 0) {
      return false;
    }
    // So values that are close to each other have such codes, too.
    Arrays.sort(entries, 0, entryCount);
    for (int code = 0; code < entryCount; code++) {
      slotCodes[slotOf(entries[code])] = (short) (code + 1);
    }
    for (int i = 0; i < count; i++) {
      codes[i] = slotCodes[(int) codes[i]] - 1L;
    }
    target.putByte(IntegerCodec.DICTIONARY.code());
    target.putVarint(entryCount);
    integers.encode(entries, entryCount, target);
    integers.encode(codes, count, target);
    return target.keepSmaller(start, trial, PERCENT_MAX);
  }

  /**
   * Returns the number of different values, or 0 if they are too many. Leaves each row's slot in
   * {@link #codes}.
   */
  private int findEntries(long[] values, int count, int entriesMax) {
    Arrays.fill(slotCodes, (short) 0);
    int found = 0;
    for (int i = 0; i < count; i++) {
      int slot = slotOf(values[i]);
      if (slotCodes[slot] == 0) {
        if (found == entriesMax || (found == i && i == PROBED_ROWS)) {
          return 0;
        }
        slotValues[slot] = values[i];
        entries[found++] = values[i];
        slotCodes[slot] = (short) found;
      }
      codes[i] = slot;
    }
    return found;
  }

  private int slotOf(long value) {
    int slot = (int) ((value * HASH_FACTOR) >>> (Long.SIZE - SLOT_BITS));
    while (slotCodes[slot] != 0 && slotValues[slot] != value) {
      slot = (slot + 1) & (slotCodes.length - 1);
    }
    return slot;
  }
}
