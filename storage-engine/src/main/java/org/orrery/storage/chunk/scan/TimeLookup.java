package org.orrery.storage.chunk.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.TimeSpan;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.TimeIndex;
import org.orrery.storage.chunk.index.WantedRows;

/** Decides whether a scan of a short time asks a segment's {@link TimeIndex}. */
final class TimeLookup {

  /** Fewer blocks are decoded as fast. */
  private static final int BLOCKS_MIN = 16;

  /** With more rows in a block, decoding beats sorting and copying them. */
  private static final int ROWS_A_BLOCK_MAX = WantedRows.SCATTERED_PER_BLOCK;

  /** One thread reads a chunk in which rows were looked up, so the rest must be little. */
  private static final int CHUNK_ROWS_MAX = 64 * Batch.ROWS_MAX;

  private static final int LISTED_MAX = 1024;

  private final long[] lows;
  private final long[] highs;
  private final int columnCount;

  private TimeLookup(ColumnRange range, int columnCount) {
    List<Object> listed = range.anyOf();
    if (listed == null) {
      this.lows = new long[] {range.low() instanceof Long low ? low : Long.MIN_VALUE};
      this.highs = new long[] {range.high() instanceof Long high ? high : Long.MAX_VALUE};
    } else {
      this.lows = listed.stream().mapToLong(Long.class::cast).toArray();
      this.highs = lows;
    }
    this.columnCount = columnCount;
  }

  /** The look-up of a scan; null unless few rows of a chunk's containers are likely in its time. */
  static @Nullable TimeLookup of(ScanRequest request, List<BlockSource> sources) {
    ColumnRange range = request.timeRange();
    if (range == null
        || (range.anyOf() != null && range.anyOf().size() > LISTED_MAX)
        || Each.all(sources, each -> timesOf(each) == null)) {
      return null;
    }
    var lookup = new TimeLookup(range, request.columns().length);
    return lookup.rowsIn(sources) <= CHUNK_ROWS_MAX ? lookup : null;
  }

  /**
   * Whether a scan's time likely has at most some of a segment's rows, and few enough to look up.
   */
  static boolean isShort(ScanRequest request, SealedRows.Reader reader, long rowsMax) {
    ColumnRange range = request.timeRange();
    TimeIndex times = range == null ? null : reader.times();
    if (range == null || times == null) {
      return false;
    }
    long blocks = times.span().rowCount() / Batch.ROWS_MAX;
    return new TimeLookup(range, 0).rowsIn(times.span())
        <= Math.min(rowsMax, ROWS_A_BLOCK_MAX * blocks);
  }

  private static @Nullable TimeIndex timesOf(BlockSource source) {
    return source.isWhole()
            && source.blockCount() >= BLOCKS_MIN
            && source instanceof SegmentSource segment
            && segment.unpruned().mayReadSeries(BLOCKS_MIN)
        ? segment.reader().times()
        : null;
  }

  /** Rows in memory are taken to be later than all sealed ones. */
  private double rowsIn(List<BlockSource> sources) {
    double rows = 0;
    long laterRows = 0;
    long last = Long.MIN_VALUE;
    for (BlockSource source : sources) {
      TimeIndex times = source instanceof SegmentSource segment ? segment.reader().times() : null;
      if (times == null) {
        laterRows += (long) source.blockCount() * Batch.ROWS_MAX;
      } else {
        rows += rowsIn(times.span());
        last = Math.max(last, times.span().last());
      }
    }
    return highs.length > 0 && highs[highs.length - 1] > last ? rows + laterRows : rows;
  }

  private double rowsIn(TimeSpan span) {
    double rows = 0;
    for (int i = 0; i < lows.length; i++) {
      rows += span.rowsWithin(lows[i], highs[i]);
    }
    return rows;
  }

  /** Candidates among a segment's rows; null when its blocks are better read whole. */
  @Nullable WantedRows in(SegmentSource source) {
    TimeIndex times = timesOf(source);
    double expected = times == null ? 0 : rowsIn(times.span());
    if (times == null || expected == 0 || expected > ROWS_A_BLOCK_MAX * source.blockCount()) {
      return null;
    }
    int blocks = source.unpruned().count();
    if (blocks < BLOCKS_MIN || expected > ROWS_A_BLOCK_MAX * blocks) {
      return null;
    }
    WantedRows found = times.find(lows, highs, ROWS_A_BLOCK_MAX * blocks, source.reader());
    if (found != null && !found.areFew()) {
      found = source.unpruned().among(found);
    }
    // Rows of far fewer blocks are worth it even if each block is decoded anew.
    return found != null
            && (found.count() < blocks / 2 || times.keepsDecoded((long) blocks * columnCount))
        ? found
        : null;
  }
}
