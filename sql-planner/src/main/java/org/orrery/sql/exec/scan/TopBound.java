package org.orrery.sql.exec.scan;

import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.Numeric;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.function.kernel.Numerics;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.schema.TableSchema;

/**
 * What a top-N over a scan has learnt of its first sort key: rows worse than the worst it keeps
 * cannot matter, so the scan skips chunks and blocks that only have such. The parts of a scan share
 * it: the best of their worst rows holds for all.
 */
public final class TopBound implements ScanBound {

  private final int column;
  private final boolean isOfLongs;
  private final boolean isTimeColumn;
  private final boolean isDescending;
  private final boolean nullsFirst;
  private volatile boolean isKnown;
  private volatile long worst;

  /**
   * A bound that excludes nothing yet.
   *
   * @param column the key in the scan's output
   */
  private TopBound(PhysicalPlan.TableScan scan, int column, SortKey key) {
    TableSchema table = scan.table();
    SqlType type = scan.columnTypes().get(column);
    this.column = column;
    this.isOfLongs = TypeOrder.isOfLongs(type);
    this.isTimeColumn =
        table.partitioning() != null
            && table.indexOf(table.partitioning().timeColumnId()) == scan.columns().get(column);
    this.isDescending = key.isDescending();
    this.nullsFirst = key.nullsFirst() && !leavesOutNulls(scan, column);
  }

  private static boolean leavesOutNulls(PhysicalPlan.TableScan scan, int column) {
    return scan.filter() != null
        && Exprs.any(
            Exprs.conjuncts(scan.filter()),
            each ->
                each instanceof Expr.IsNull(Expr.Input tested, boolean isNegated)
                    && isNegated
                    && tested.index() == column);
  }

  /** The bound of filters and projections over a scan; null when the key is no number of it. */
  static @Nullable TopBound ofChain(PhysicalPlan plan, SortKey key) {
    PhysicalPlan.TableScan scan = Pipelines.scan(plan);
    int column = Pipelines.scanColumn(plan, key.column());
    if (scan == null || column < 0) {
      return null;
    }
    SqlType type = scan.columnTypes().get(column);
    return TypeOrder.isOfLongs(type)
            || type.kind() == PhysicalKind.DOUBLE
            || type.kind() == PhysicalKind.NUMERIC
        ? new TopBound(scan, column, key)
        : null;
  }

  /**
   * What a top-N may skip by in the scan at the bottom of its input, also below the left sides of
   * joins; null when the key is no number of that scan.
   */
  public static @Nullable TopBound of(PhysicalPlan plan, SortKey key) {
    if (Pipelines.scan(plan) != null) {
      return ofChain(plan, key);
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

  /** Whether its key is an integer or a time. Such keys often rise from chunk to chunk. */
  public boolean isOfLongs() {
    return isOfLongs;
  }

  /** A long that never falls while a number rises. */
  public static long rank(Object number) {
    return switch (number) {
      case Double value -> DoubleVector.sortable(value);
      case Numeric value -> DoubleVector.sortable(Numerics.nearestDouble(value));
      default -> (Long) number;
    };
  }

  /** Says which {@link #rank} the worst row kept has. Rows of the same rank may still be better. */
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
    if (statistics == null || (statistics.nullCount() > 0 && nullsFirst)) {
      return false;
    }
    Object best = isDescending ? statistics.max() : statistics.min();
    return best != null && (isDescending ? rank(best) < worst : rank(best) > worst);
  }
}
