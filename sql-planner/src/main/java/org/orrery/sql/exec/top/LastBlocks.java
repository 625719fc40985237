package org.orrery.sql.exec.top;

import java.util.Arrays;
import java.util.OptionalLong;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.scan.TopBound;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Split;

/**
 * Guesses the worst key that a top-N will keep, where blocks come in the reverse of its order. That
 * is so when the newest rows are wanted of a plain table, or by a rising id. Block after block then
 * beats all before it, and a {@link TopBound} leaves out none. The best keys of the blocks give the
 * guesses.
 *
 * <p>A rank is a key, or its complement where the least are wanted: the higher, the better.
 */
public final class LastBlocks {
  /** So many first blocks tell whether the keys rise. */
  private static final int SAMPLE_BLOCKS = 48;

  /** In a random order, four or five of them beat all before. */
  private static final int RISING_IN_SAMPLE_MIN = 9;

  /** A smaller chunk is read as fast. */
  public static final int ROWS_MIN = 32 * Batch.ROWS_MAX;

  private static final int GROWTH = 8;

  /**
   * A guess may be wrong, so it must leave only this part of the rising blocks; the first, half.
   */
  private static final int SHARE = 4;

  private final TopBound bound;

  /** Turns keys into ranks and back. */
  private final long turn;

  /** The highest rank in the scan's range. */
  private final long rankMax;

  /** The lowest one. */
  private final long rankMin;

  private final LongStream.Builder ofBlocks = LongStream.builder();
  private long highest = Long.MIN_VALUE;

  /** The blocks whose best row beats all blocks before. */
  private int risingCount;

  /** The blocks whose worst row is no worse than these. */
  private int sortedCount;

  private LastBlocks(TopBound bound, ScanRequest request) {
    this.bound = bound;
    this.turn = bound.isDescending() ? 0 : -1;
    long low = Long.MIN_VALUE;
    long high = Long.MAX_VALUE;
    for (ScanRequest.ColumnRange range : request.ranges()) {
      if (range.column() == request.columns()[bound.column()]) {
        low = range.low() instanceof Long start ? Math.max(low, start) : low;
        high = range.high() instanceof Long end ? Math.min(high, end) : high;
      }
    }
    this.rankMax = bound.isDescending() ? high : ~low;
    this.rankMin = bound.isDescending() ? low : ~high;
  }

  /**
   * The guesses for a scan.
   *
   * @param bound by an integer or a time of the scan
   * @param best the chunk that the scan reads first
   */
  public static Guesses guesses(
      ScanRequest request, Split best, TopBound bound, int rowsWanted, Operators factory) {
    var last = new LastBlocks(bound, request);
    try (ScanCursor blocks = factory.context().access().open(request, best)) {
      for (int count = 0; blocks.next(); count++) {
        if (blocks.isGathered()
            || (count == SAMPLE_BLOCKS && last.risingCount < RISING_IN_SAMPLE_MIN)) {
          return Guesses.NONE;
        }
        factory.context().checkCancelled();
        if (!last.add(blocks)) {
          return Guesses.NONE;
        }
      }
    }
    PrimitiveIterator.OfLong keys = last.guesses(rowsWanted).iterator();
    return _ -> keys.hasNext() ? OptionalLong.of(keys.nextLong()) : OptionalLong.empty();
  }

  /** False if the range lies inside the block: it has few rows, and each try would decode all. */
  private boolean add(ScanCursor block) {
    if (bound.bestOf(block) instanceof Long best && bound.worstOf(block) instanceof Long worst) {
      if ((best ^ turn) > rankMax && (worst ^ turn) < rankMin) {
        return false;
      }
      long rank = (best ^ turn) <= rankMax ? best ^ turn : highestInRange(block);
      risingCount += rank > highest ? 1 : 0;
      sortedCount += (worst ^ turn) >= highest ? 1 : 0;
      highest = Math.max(highest, rank);
      ofBlocks.add(rank);
    }
    return true;
  }

  /** For a block that the range cuts. Deleted rows and NULLs only make a guess worse. */
  private long highestInRange(ScanCursor block) {
    long[] keys = ((LongVector) block.column(bound.column())).values();
    long found = Long.MIN_VALUE;
    for (int row = block.rowCount() - 1; row >= 0; row--) {
      long rank = keys[row] ^ turn;
      found = rank > found && rank <= rankMax ? rank : found;
    }
    return found;
  }

  private LongStream guesses(int rowsWanted) {
    long[] ranks = ofBlocks.build().toArray();
    Arrays.sort(ranks);

    // Blocks that overlap may each have one row that reaches a guess.
    int first = 2 * sortedCount > risingCount ? 3 + rowsWanted / Batch.ROWS_MAX : 2 + rowsWanted;
    int readMax = Math.max(risingCount / SHARE, Math.min(first, risingCount / 2));
    return LongStream.iterate(first, read -> read <= readMax, read -> read * GROWTH)
        .map(read -> ranks[ranks.length - (int) read])
        // The last blocks of many series may end at one time.
        .filter(rank -> rank > ranks[ranks.length - readMax - 1])
        .distinct()
        .map(rank -> rank ^ turn);
  }
}
