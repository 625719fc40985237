package org.orrery.sql.exec.operator;

import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanCursor.BlockStatistics;

/**
 * What a top-N over a scan has learnt of its first sort key: rows worse than the worst it keeps
 * cannot matter, so the scan skips chunks and blocks that only have such. The parts of a scan share
 * it: the best of their worst rows holds for all.
 */
final class TopBound implements ScanBound {

  private final int column;
  private final boolean isTimeColumn;
  private final boolean isDescending;
  private final boolean nullsFirst;
  private volatile boolean isKnown;
  private volatile long worst;

  /**
   * A bound that excludes nothing yet.
   *
   * @param column index in the scan's output, of kind LONG
   * @param isTimeColumn whether it is what chunks are cut by
   */
  TopBound(int column, boolean isTimeColumn, boolean isDescending, boolean nullsFirst) {
    this.column = column;
    this.isTimeColumn = isTimeColumn;
    this.isDescending = isDescending;
    this.nullsFirst = nullsFirst;
  }

  boolean isDescending() {
    return isDescending;
  }

  /** Says which key the worst row kept has. Rows of the same key may still be better by others. */
  synchronized void set(long key) {
    worst = !isKnown ? key : isDescending ? Math.max(worst, key) : Math.min(worst, key);
    isKnown = true;
  }

  @Override
  public boolean excludes(ChunkInfo chunk) {
    if (!isKnown || !isTimeColumn) {
      return false;
    }
    return isDescending
        ? chunk.rangeEnd() != Long.MAX_VALUE && chunk.rangeEnd() <= worst
        : chunk.rangeStart() > worst;
  }

  @Override
  public boolean excludes(ScanCursor block) {
    BlockStatistics statistics = isKnown ? block.statistics(column) : null;
    return statistics != null
        && (statistics.nullCount() == 0 || !nullsFirst)
        && statistics.min() instanceof Long min
        && statistics.max() instanceof Long max
        && (isDescending ? max < worst : min > worst);
  }
}
