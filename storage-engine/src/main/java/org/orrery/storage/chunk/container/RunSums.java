package org.orrery.storage.chunk.container;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.DoubleVector.Cut;

/**
 * Sums of runs of a column's rows, such as the hours of each device. They stay with the open
 * segment, so a query that groups by the same keys again need not decode the column. Any thread;
 * when two threads add runs to a page at once, some may be forgotten.
 */
final class RunSums {

  /**
   * Neighbouring blocks share a page, in which each has as many places. A scan then reads the sums
   * in the order of memory; with an array for each block it waited for a cache miss each time.
   */
  private static final int PAGE_BLOCKS = 64;

  /** A block's first places. A run that was cut takes the place of the last one cut alike. */
  private static final int CUT_START_AT = 0;

  private static final int CUT_END_AT = 1;
  private static final int OTHERS_AT = 2;
  private static final int PLACES_MIN = 8;

  /** A block that would need more starts again: its runs are of several queries. */
  private static final int PLACES_MAX = 32;

  /** A sum of as many ints as a block has rows fits; above it are the first row and the count. */
  private static final int SUM_BITS = 43;

  private static final int COUNT_BITS = 11;
  private static final long FREE = 0;

  private final AtomicReferenceArray<AtomicLongArray> pages;

  /**
   * For each block its exponent plus one; written before its first run, and the same ever after.
   */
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
      int places = places(page, block);
      int start = block % PAGE_BLOCKS * places;
      for (int at = start; at < start + places; at++) {
        long run = page.get(at);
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
    if (page == null) {
      page = widened(new AtomicLongArray(0), block);
    }
    int place =
        switch (cut) {
          case AT_START -> CUT_START_AT;
          case AT_END -> CUT_END_AT;
          case NOWHERE -> freePlace(page, block);
        };
    if (place == places(page, block)) {
      page = widened(page, block);
    }
    page.set(
        block % PAGE_BLOCKS * places(page, block) + place,
        key(first, count) << SUM_BITS | (sum & ((1L << SUM_BITS) - 1)));
  }

  /** A place for one more run of a block; behind its last one when the page has to be widened. */
  private int freePlace(AtomicLongArray page, int block) {
    int places = places(page, block);
    int start = block % PAGE_BLOCKS * places;
    int place = OTHERS_AT;
    while (place < places && page.get(start + place) != FREE) {
      place++;
    }
    if (place < PLACES_MAX) {
      return place;
    }
    for (int at = start; at < start + places; at++) {
      page.set(at, FREE);
    }
    return OTHERS_AT;
  }

  /** Replaces a block's page by one with more places. */
  private AtomicLongArray widened(AtomicLongArray page, int block) {
    int before = places(page, block);
    int after = Math.max(PLACES_MIN, 2 * before);
    var wider = new AtomicLongArray(pageBlocks(block) * after);
    for (int at = 0; at < page.length(); at++) {
      wider.setPlain(at / before * after + at % before, page.get(at));
    }
    pages.set(block / PAGE_BLOCKS, wider);
    segments.keeps((long) Long.BYTES * (wider.length() - page.length()));
    return wider;
  }

  private int places(AtomicLongArray page, int block) {
    return page.length() / pageBlocks(block);
  }

  /** How many blocks a block's page has: the last page has the rest. */
  private int pageBlocks(int block) {
    return Math.min(PAGE_BLOCKS, exponents.length - block / PAGE_BLOCKS * PAGE_BLOCKS);
  }

  private static long key(int first, int count) {
    return (long) first << COUNT_BITS | count;
  }
}
