package org.orrery.sql.exec.operator;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;

/**
 * What the rows of a {@link ReadAhead} have cost since it began to look at the clock. Rows that are
 * read ahead must be copied, which pays if few are found or if they take long to make. Safe for all
 * threads.
 */
final class AheadCosts {
  /** Few rows are found if so many are rejected for each. */
  private static final int REJECTED_A_ROW_MIN = 15;

  /** A value takes long from this time on, which is several times that of its copy. */
  private static final int VALUE_NANOS_MIN = 25;

  /** Making the rows must take this part of all time, or their reader is what counts. */
  private static final int TIME_DIVISOR = 4;

  /** Each thread would hold two copies of such a batch. */
  private static final long BATCH_BYTES_MAX = 4L << 20;

  /** A round takes this part of the time so far, within the following bounds. */
  private static final int ROUND_DIVISOR = 8;

  private static final long ROUND_NANOS_MIN = 500_000;
  private static final long ROUND_NANOS_MAX = 20_000_000;

  /** A stretch that has begun may make its round longer by this time. */
  static final long OVERTIME_NANOS = 4_000_000;

  /** What a stretch should take, and give. */
  private static final long STRETCH_NANOS = 1_500_000;

  private static final long STRETCH_BYTES = 1L << 20;
  private static final int STRETCH_BLOCKS_MAX = 256;

  /** A stretch takes at least so many times as long as cutting it. */
  private static final int CUTS_A_STRETCH = 16;

  private final long startNanos;
  private final int width;
  private final BooleanSupplier isPicky;
  private long makingNanos;
  private long passedCount;
  private long rejectedCount;
  private boolean areRowsWide;
  private int stretchBlocks = 2;

  /**
   * No costs yet, of rows with so many columns.
   *
   * @param isPicky whether the reader spares the scan some columns of most rows
   */
  AheadCosts(long startNanos, int width, BooleanSupplier isPicky) {
    this.startNanos = startNanos;
    this.width = Math.max(1, width);
    this.isPicky = isPicky;
  }

  /** Counts the time of one thread, and the rows that it has rejected and made meanwhile. */
  synchronized void add(long nanos, long rejected, @Nullable Batch made) {
    makingNanos += nanos;
    rejectedCount += rejected;
    if (made != null) {
      passedCount += made.size();
      long bytes = 0;
      for (Vector column : made.columns()) {
        // It may be deferred.
        bytes += column == null ? 0 : column.retainedBytes();
      }
      areRowsWide |= bytes > BATCH_BYTES_MAX;
    }
  }

  /** How long threads should read ahead now; 0 if not at all. */
  synchronized long roundNanos(long nowNanos) {
    long nanos = nowNanos - startNanos;
    boolean pays =
        rejectedCount > REJECTED_A_ROW_MIN * passedCount
            || (!isPicky.getAsBoolean()
                && !areRowsWide
                && makingNanos >= passedCount * width * VALUE_NANOS_MIN
                && makingNanos >= nanos / TIME_DIVISOR);
    long round = Math.min(ROUND_NANOS_MAX, nanos / ROUND_DIVISOR);
    return pays && round >= ROUND_NANOS_MIN ? round : 0;
  }

  /** How many blocks the next stretch should have. */
  synchronized int stretchBlocks() {
    return stretchBlocks;
  }

  /** Learns from a stretch that has ended: the time to cut it and to read it, and its result. */
  synchronized void addStretch(int blocks, long cutNanos, long nanos, long bytes) {
    double load =
        Math.max(
            nanos / (double) Math.max(STRETCH_NANOS, CUTS_A_STRETCH * cutNanos),
            bytes / (double) STRETCH_BYTES);
    stretchBlocks = Math.clamp(Math.round(blocks / Math.max(load, 0.5)), 1, STRETCH_BLOCKS_MAX);
  }
}
