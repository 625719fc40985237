package org.orrery.cluster.owner;

import java.util.Arrays;
import java.util.stream.LongStream;
import org.orrery.base.limit.HeapGuard;

/**
 * The hashes of the keys of one index that a transaction has locked in a chunk, in the order of
 * their sub-transactions. A key takes 20 to 40 bytes, since a load may refer to many millions.
 *
 * <p>Keys leave in the reverse of the order in which they came. So no other key has probed past the
 * slot of the last one, and emptying that slot is enough. One thread.
 */
final class KeyStack {

  /** A hash, its sub-transaction and two slots. */
  private static final int PLACE_BYTES = Long.BYTES + 3 * Integer.BYTES;

  private long[] hashes = new long[2];
  private int[] subs = new int[2];

  /** One more than a place in {@link #hashes}; 0 for none. At most half are taken. */
  private int[] slots = new int[4];

  private int count;

  boolean isEmpty() {
    return count == 0;
  }

  boolean contains(long hash) {
    return slots[slotOf(hash)] != 0;
  }

  /** The slot that has a hash, or the empty one where it belongs. */
  private int slotOf(long hash) {
    int mask = slots.length - 1;
    int at = (int) hash & mask;
    while (slots[at] != 0 && hashes[slots[at] - 1] != hash) {
      at = (at + 1) & mask;
    }
    return at;
  }

  /**
   * Adds a hash unless it is there.
   *
   * @param sub not less than that of any hash that is there
   * @throws org.orrery.base.error.OrreryException {@code 53200}
   */
  void add(long hash, int sub) {
    if (contains(hash)) {
      return;
    }
    if (count == hashes.length) {
      grow();
    }
    hashes[count] = hash;
    subs[count] = sub;
    slots[slotOf(hash)] = ++count;
  }

  private void grow() {
    int capacity = Math.multiplyExact(count, 2);
    slots =
        HeapGuard.allocate(
            (long) capacity * PLACE_BYTES,
            () -> {
              hashes = Arrays.copyOf(hashes, capacity);
              subs = Arrays.copyOf(subs, capacity);
              return new int[Math.multiplyExact(capacity, 2)];
            });
    for (int place = 0; place < count; place++) {
      slots[slotOf(hashes[place])] = place + 1;
    }
  }

  /** Removes the hashes of sub-transactions from {@code firstSub} on. */
  void removeFrom(int firstSub) {
    while (count > 0 && subs[count - 1] >= firstSub) {
      slots[slotOf(hashes[--count])] = 0;
    }
  }

  LongStream hashes() {
    return Arrays.stream(hashes, 0, count);
  }
}
