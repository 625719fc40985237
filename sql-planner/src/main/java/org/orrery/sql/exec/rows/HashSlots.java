package org.orrery.sql.exec.rows;

import java.util.function.IntUnaryOperator;
import org.orrery.base.limit.HeapGuard;

/**
 * The slots of a hash table with linear probing. They hold the numbers of keys that the owner
 * keeps. The bits that no number needs hold the rest of the key's hash, so a search passes other
 * keys without reading them. Any thread may search while none writes.
 */
final class HashSlots {
  /** The number in a free slot. */
  static final int NONE = -1;

  /** So many keys' slots stay in the innermost cache between {@link #fetch} and {@link #add}. */
  static final int TOGETHER = 256;

  private static final int COUNT_MIN = 16;

  /** Fewer slots are mostly kept free, so that nearly all keys are where their search begins. */
  private static final int SPARSE_MAX = 1 << 15;

  /** Below the mask a number counted from 1, above it the same bits of the hash; 0 when free. */
  private final int[] entries;

  private final int mask;

  /** Free slots. Their count is a power of two, and greater than that of the keys. */
  HashSlots(int count) {
    this.entries = HeapGuard.allocate(4L * count, () -> new int[count]);
    this.mask = count - 1;
  }

  /** Free slots for so many keys and some more. */
  static HashSlots toGrow(int keyCount) {
    int count = COUNT_MIN;
    while (isCrowded(count, keyCount)) {
      count *= count < SPARSE_MAX / 2 ? 4 : 2;
    }
    return new HashSlots(count);
  }

  /** Whether so many keys should have more slots. */
  boolean isCrowdedBy(int keyCount) {
    return isCrowded(entries.length, keyCount);
  }

  private static boolean isCrowded(int count, int keyCount) {
    return (long) keyCount * (count < SPARSE_MAX ? 8 : 2) > count;
  }

  int count() {
    return entries.length;
  }

  /** The first slot that is free or may hold a key with this hash. */
  int first(int hash) {
    return next(hash, hash - 1);
  }

  /** The next such slot. */
  int next(int hash, int before) {
    int slot = (before + 1) & mask;
    while (isOfOther(entries[slot], hash)) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private boolean isOfOther(int entry, int hash) {
    return ((entry ^ hash) & ~mask) != 0 && entry != 0;
  }

  /** The number in a slot, or {@link #NONE}. */
  int number(int slot) {
    return (entries[slot] & mask) - 1;
  }

  /**
   * Brings the slots of some hashes into the processor's cache. The loop has no branch, so many
   * misses are waited for at once.
   */
  void fetch(int[] hashes, int count, int[] found) {
    for (int i = 0; i < count; i++) {
      found[i] = entries[hashes[i] & mask];
    }
  }

  /**
   * Sets for each hash the number that its key is likely to have. Only {@link #NONE} is certain.
   */
  void guess(int[] hashes, int count, int[] numbers) {
    if (entries.length < SPARSE_MAX) {
      for (int i = 0; i < count; i++) {
        numbers[i] = number(hashes[i] & mask);
      }
      return;
    }
    fetch(hashes, count, numbers);
    for (int i = 0; i < count; i++) {
      int entry = numbers[i];
      numbers[i] =
          isOfOther(entry, hashes[i]) ? number(next(hashes[i], hashes[i])) : (entry & mask) - 1;
    }
  }

  /**
   * Adds a key that is not there. It displaces the key in the slot where its search begins: if time
   * is part of the keys, the newest are asked for.
   */
  void add(int hash, int number) {
    int home = hash & mask;
    int free = home;
    while (entries[free] != 0) {
      free = (free + 1) & mask;
    }
    entries[free] = entries[home];
    entries[home] = (hash & ~mask) | (number + 1);
  }

  /** Adds the keys with the numbers below {@code count}, which all differ. */
  void addAll(int count, IntUnaryOperator hashOfNumber) {
    var hashes = new int[Math.min(count, TOGETHER)];
    var found = new int[hashes.length];
    for (int first = 0; first < count; first += TOGETHER) {
      int size = Math.min(TOGETHER, count - first);
      for (int i = 0; i < size; i++) {
        hashes[i] = hashOfNumber.applyAsInt(first + i);
      }
      fetch(hashes, size, found);
      for (int i = 0; i < size; i++) {
        add(hashes[i], first + i);
      }
    }
  }

  long retainedBytes() {
    return 4L * entries.length;
  }
}
