package org.orrery.storage.chunk.container;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.DoubleVector.Cut;

/**
 * Sums of runs of a column's rows, such as the hours of each device. They stay with the open
 * segment, so a query that groups by the same keys again need not decode the column. The sums of
 * neighbouring blocks lie side by side in a page, or a scan would wait for memory at each block.
 * Any thread; when two threads add runs to a page at once, some may be forgotten.
 */
final class RunSums {

  /** Blocks of a page. All have the same number of places for runs; a free place holds 0. */
  private static final int PAGE_BLOCKS = 32;

  private static final int PLACES_MIN = 8;

  /** A block that would need more starts again: its runs are of several queries. */
  private static final int PLACES_MAX = 64;

  /** A sum of as many ints as a block has rows fits; above it are the first row and the count. */
  private static final int SUM_BITS = 43;

  private static final int COUNT_BITS = 11;

  /** Places of a block. A run that was cut takes the place of the last one cut alike. */
  private static final int CUT_START_AT = 0;

  private static final int CUT_END_AT = 1;
  private static final int OTHERS_AT = 2;

  private final AtomicReferenceArray<@Nullable AtomicLongArray> pages;

  /** For each block its exponent plus one. Written before a run, so who finds a run sees it. */
  private final byte[] exponents;

  private final OpenSegments segments;

  /** No sums of a segment's column yet; {@code segments} watches over the heap for all. */
  RunSums(int rowCount, OpenSegments segments) {
    this.segments = segments;
    exponents = new byte[Math.ceilDiv(rowCount, Batch.ROWS_MAX)];
    pages = new AtomicReferenceArray<>(Math.ceilDiv(exponents.length, PAGE_BLOCKS));
    segments.keeps(exponents.length + 4L * pages.length());
  }

  long sum(int block, int first, int count) {
    AtomicLongArray page = pages.get(block / PAGE_BLOCKS);
    if (page != null) {
      long key = key(first, count);
      int places = places(page);
      int start = block % PAGE_BLOCKS * places;
      for (int i = start; i < start + places; i++) {
        long run = page.get(i);
        if (run >>> SUM_BITS == key) {
          return run << (Long.SIZE - SUM_BITS) >> (Long.SIZE - SUM_BITS);
        }
      }
    }
    return DoubleVector.NO_SUM;
  }

  int exponent(int block) {
    return exponents[block] - 1;
  }

  void keep(int block, int first, int count, Cut cut, long sum, int exponent) {
    if (sum(block, first, count) != DoubleVector.NO_SUM) {
      return;
    }
    exponents[block] = (byte) (exponent + 1);
    AtomicLongArray page = pages.get(block / PAGE_BLOCKS);
    if (page == null || (cut == Cut.NOWHERE && isFull(page, block) && places(page) < PLACES_MAX)) {
      page = widen(block / PAGE_BLOCKS, page);
    }
    int start = block % PAGE_BLOCKS * places(page);
    int place =
        switch (cut) {
          case AT_START -> start + CUT_START_AT;
          case AT_END -> start + CUT_END_AT;
          case NOWHERE -> freePlace(page, start + OTHERS_AT, start + places(page));
        };
    page.setRelease(place, key(first, count) << SUM_BITS | (sum & ((1L << SUM_BITS) - 1)));
  }

  private static boolean isFull(AtomicLongArray page, int block) {
    return page.get((block % PAGE_BLOCKS + 1) * places(page) - 1) != 0;
  }

  /** The first free one of some places; frees them all when there is none. */
  private static int freePlace(AtomicLongArray page, int from, int to) {
    for (int i = from; i < to; i++) {
      if (page.get(i) == 0) {
        return i;
      }
    }
    for (int i = from; i < to; i++) {
      page.setRelease(i, 0);
    }
    return from;
  }

  /** Makes a page, or replaces it by one with twice the places. */
  private AtomicLongArray widen(int number, @Nullable AtomicLongArray page) {
    int before = page == null ? 0 : places(page);
    int places = Math.max(PLACES_MIN, 2 * before);
    var wider = new AtomicLongArray(PAGE_BLOCKS * places);
    for (int i = 0; page != null && i < page.length(); i++) {
      wider.setPlain(i / before * places + i % before, page.get(i));
    }
    pages.set(number, wider);
    segments.keeps((long) Long.BYTES * PAGE_BLOCKS * (places - before));
    return wider;
  }

  private static int places(AtomicLongArray page) {
    return page.length() / PAGE_BLOCKS;
  }

  private static long key(int first, int count) {
    return (long) first << COUNT_BITS | count;
  }
}
