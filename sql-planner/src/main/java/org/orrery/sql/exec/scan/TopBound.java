package org.orrery.sql.exec.scan;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanCursor.BlockStatistics;

/**
 * What a top-N over a scan has learnt of its first sort key: rows worse than the worst it keeps
 * cannot matter, so the scan skips chunks and blocks that only have such. The parts of a scan share
 * it: the best of their worst rows holds for all.
 */
public final class TopBound implements ScanBound {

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

  /**
   * What a top-N may skip by in the scan at the bottom of its input, also below the left sides of
   * joins; null when the key is no number of that scan.
   */
  public static @Nullable TopBound of(PhysicalPlan plan, SortKey key) {
    if (Pipelines.scan(plan) != null) {
      return Pipelines.topBound(plan, key);
    }
    int column =
        switch (plan) {
          case PhysicalPlan.Filter _ -> key.column();
          case PhysicalPlan.Project project ->
              project.expressions().get(key.column()) instanceof Expr.Input(int index, var _)
                  ? index
                  : -1;
          case PhysicalPlan.HashJoin join when !join.kind().keepsRight() ->
              key.column() < join.left().types().size() ? key.column() : -1;
          default -> -1;
        };
    return column < 0
        ? null
        : of(
            Plans.inputs(plan).getFirst(),
            new SortKey(column, key.lessThan(), key.isDescending(), key.nullsFirst()));
  }

  /** Whether it leaves out whole chunks. */
  public boolean isTimeColumn() {
    return isTimeColumn;
  }

  boolean isDescending() {
    return isDescending;
  }

  /** Says which key the worst row kept has. Rows of the same key may still be better by others. */
  public synchronized void set(long key) {
    worst = !isKnown ? key : isDescending ? Math.max(worst, key) : Math.min(worst, key);
    isKnown = true;
  }

  /** Whether a key has been {@link #set}. */
  public boolean isKnown() {
    return isKnown;
  }

  /** The best of the keys that were set. */
  public long worst() {
    return worst;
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
