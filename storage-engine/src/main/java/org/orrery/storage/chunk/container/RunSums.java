package org.orrery.storage.chunk.container;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.DoubleVector.Cut;

/**
 * Sums of runs of a column's rows, such as the hours of each device. They stay with the open
 * segment, so a query that groups by the same keys again need not decode the column. Any thread;
 * when two threads add runs to a block at once, one run may be forgotten.
 */
final class RunSums {

  /** A block that would have more starts again: its runs are of several queries. */
  private static final int RUNS_MAX = 32;

  /** A sum of as many ints as a block has rows fits; above it are the first row and the count. */
  private static final int SUM_BITS = 43;

  private static final int COUNT_BITS = 11;

  /** Bytes of an array's header and of the reference to it. */
  private static final int BLOCK_BYTES = 24;

  /** Places in a block's array. A run that was cut takes the place of the last one cut alike. */
  private static final int EXPONENT_AT = 0;

  private static final int CUT_START_AT = 1;
  private static final int CUT_END_AT = 2;
  private static final int OTHERS_AT = 3;

  /** For each block the exponent and its runs; null for none. */
  private final AtomicReferenceArray<long[]> blocks;

  private final OpenSegments segments;

  /** No sums of a segment's column yet; {@code segments} watches over the heap for all. */
  RunSums(int rowCount, OpenSegments segments) {
    this.segments = segments;
    blocks = new AtomicReferenceArray<>((rowCount + Batch.ROWS_MAX - 1) / Batch.ROWS_MAX);
    segments.keeps(4L * blocks.length());
  }

  long sum(int block, int first, int count) {
    long[] runs = blocks.get(block);
    if (runs != null) {
      long key = key(first, count);
      for (int i = CUT_START_AT; i < runs.length; i++) {
        if (runs[i] >>> SUM_BITS == key) {
          return runs[i] << (Long.SIZE - SUM_BITS) >> (Long.SIZE - SUM_BITS);
        }
      }
    }
    return DoubleVector.NO_SUM;
  }

  int exponent(int block) {
    long[] runs = blocks.get(block);
    return runs == null ? -1 : (int) runs[EXPONENT_AT];
  }

  void keep(int block, int first, int count, Cut cut, long sum, int exponent) {
    if (sum(block, first, count) != DoubleVector.NO_SUM) {
      return;
    }
    long[] runs = blocks.get(block);
    long[] kept = runs == null || runs.length >= OTHERS_AT + RUNS_MAX ? new long[OTHERS_AT] : runs;
    int place =
        switch (cut) {
          case AT_START -> CUT_START_AT;
          case AT_END -> CUT_END_AT;
          case NOWHERE -> kept.length;
        };
    long[] more = Arrays.copyOf(kept, Math.max(kept.length, place + 1));
    more[EXPONENT_AT] = exponent;
    more[place] = key(first, count) << SUM_BITS | (sum & ((1L << SUM_BITS) - 1));
    blocks.set(block, more);
    long grown = size(more) - (runs == null ? 0 : size(runs));
    if (grown != 0) {
      segments.keeps(grown);
    }
  }

  private static long size(long[] runs) {
    return BLOCK_BYTES + 8L * runs.length;
  }

  private static long key(int first, int count) {
    return (long) first << COUNT_BITS | count;
  }
}
