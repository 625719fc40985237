package org.orrery.storage.hot;

import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * A growing column in slabs of {@link #SLAB_ROWS} values. One thread appends, others read rows that
 * were published to them. Only the first slab is ever replaced (it starts small), so growing never
 * moves more than one slab.
 *
 * @param <A> a slab, which is an array of primitives
 */
abstract class Slabs<A> {

  /** 16,384 values of 8 bytes stay below half a G1 region of 1 MiB. */
  static final int SLAB_BITS = 14;

  static final int SLAB_ROWS = 1 << SLAB_BITS;
  static final int SLAB_MASK = SLAB_ROWS - 1;

  private static final int FIRST_ROWS_MIN = 4;

  private final IntFunction<A> newSlab;
  volatile A[] slabs;

  Slabs(A[] none, IntFunction<A> newSlab) {
    this.slabs = none;
    this.newSlab = newSlab;
  }

  /** The slab of {@code row} with room for {@code count} rows from there, or to the slab's end. */
  final A slabFor(int row, int count) {
    A[] directory = slabs;
    int slab = row >> SLAB_BITS;
    int needed = Math.min(SLAB_ROWS, (row & SLAB_MASK) + count);
    int length = slab == directory.length ? 0 : Array.getLength(directory[slab]);
    if (length >= needed) {
      return directory[slab];
    }
    A[] grown = Arrays.copyOf(directory, Math.max(directory.length, slab + 1));
    grown[slab] = newSlab.apply(capacityFor(slab, needed));
    if (length > 0) {
      System.arraycopy(directory[slab], 0, grown[slab], 0, length);
    }
    slabs = grown;
    return grown[slab];
  }

  /** Stores {@code count} values from row {@code at} on. */
  final void append(int at, A source, int from, int count) {
    int done = 0;
    while (done < count) {
      int row = at + done;
      int offset = row & SLAB_MASK;
      int run = Math.min(count - done, SLAB_ROWS - offset);
      System.arraycopy(source, from + done, slabFor(row, run), offset, run);
      done += run;
    }
  }

  /** Heap taken, in values. */
  final long capacity() {
    A[] all = slabs;
    return all.length == 0 ? 0 : Array.getLength(all[0]) + (all.length - 1L) * SLAB_ROWS;
  }

  /** Rows to allocate: the first slab doubles from 4, so that tiny tables stay tiny. */
  private static int capacityFor(int slab, int needed) {
    if (slab > 0) {
      return SLAB_ROWS;
    }
    return Math.max(FIRST_ROWS_MIN, Integer.highestOneBit(Math.max(1, needed - 1)) << 1);
  }
}
