package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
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
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.SuccessiveSplits;
import org.orrery.storage.api.schema.TableSchema;

/**
 * What a top-N over a scan has learnt of its first sort key: rows worse than the worst it keeps
 * cannot matter, so the scan skips chunks and blocks that only have such. The parts of a scan share
 * it: the best of their worst rows holds for all.
 */
public final class TopBound implements ScanBound {

  private final int column;
  private final boolean isOfLongs;

  /** Whether keys of one rank are equal. Numerics are ranked by their nearest doubles. */
  private final boolean isExact;

  private final boolean isTimeColumn;
  private final boolean isDescending;
  private final boolean nullsFirst;
  private volatile boolean isKnown;
  private volatile long worst;

  /** The rank that a row must reach: {@link #worst}, or the next better one where ties lose. */
  private volatile long needed;

  private boolean testsRows;
  private boolean dropsTies;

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
    this.isExact = isOfLongs || type.kind() == PhysicalKind.DOUBLE;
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

  public boolean isDescending() {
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

  /**
   * Lets a scan by an integer or a time drop single rows too, before it computes anything of them.
   *
   * @param isOnlyKey whether the sort has no further key, so that a row which ties with the worst
   *     one loses
   */
  public void testRows(boolean isOnlyKey) {
    testsRows = isOfLongs;
    dropsTies = isExact && isOnlyKey;
  }

  /** Begins with a rank that no row is known to have. Too few rows may reach it. */
  public void guess(long key) {
    worst = key;
    needed = key;
    isKnown = true;
  }

  /** The times that reach the bound; null for another key, and while no rank is known. */
  ScanRequest.@Nullable ColumnRange timeRange(PhysicalPlan.TableScan scan) {
    if (!isKnown || !isTimeColumn || !testsRows) {
      return null;
    }
    int position = scan.columns().get(column);
    return isDescending
        ? new ScanRequest.ColumnRange(position, worst, null)
        : new ScanRequest.ColumnRange(position, null, worst);
  }

  /** Says which {@link #rank} the worst row kept has. */
  public synchronized void set(long key) {
    if (!isKnown || (isDescending ? key >= worst : key <= worst)) {
      boolean hasBetter = key != (isDescending ? Long.MAX_VALUE : Long.MIN_VALUE);
      worst = key;
      needed = dropsTies && hasBetter ? key + (isDescending ? 1 : -1) : key;
      isKnown = true;
    }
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
    return isKnown && isTimeColumn && isBehind(chunk, worst, isDescending);
  }

  /** Some splits from one end of their time to the other. */
  static List<Split> bestFirst(List<Split> splits, boolean isNewestFirst) {
    if (splits instanceof SuccessiveSplits) {
      return isNewestFirst ? splits.reversed() : splits;
    }
    var sorted = new ArrayList<>(splits);
    sorted.sort(
        isNewestFirst
            ? (a, b) -> Long.compare(b.chunk().rangeEnd(), a.chunk().rangeEnd())
            : (a, b) -> Long.compare(a.chunk().rangeStart(), b.chunk().rangeStart()));
    return sorted;
  }

  /** Whether all times of a chunk come after a time in an order. */
  static boolean isBehind(ChunkInfo chunk, long time, boolean isDescending) {
    return isDescending
        ? chunk.rangeEnd() != Long.MAX_VALUE && chunk.rangeEnd() <= time
        : chunk.rangeStart() > time;
  }

  @Override
  public boolean excludes(ScanCursor block) {
    Object best = isKnown ? bestOf(block) : null;
    return best != null && !reaches(rank(best));
  }

  private boolean reaches(long rank) {
    return isDescending ? rank >= needed : rank <= needed;
  }

  /** Whether {@link #select} may drop rows of a block. */
  boolean cuts(ScanCursor block) {
    return testsRows && isKnown && !(worstOf(block) instanceof Long key && reaches(key));
  }

  /** The key's column in the scan's output. */
  public int column() {
    return column;
  }

  /** Selects the rows of a batch that reach the bound or have NULL as their key. */
  int select(Batch batch, int[] target) {
    var keys = (LongVector) batch.column(column);
    long low = isDescending ? needed : Long.MIN_VALUE;
    long high = isDescending ? Long.MAX_VALUE : needed;
    if (!keys.mayHaveNulls()) {
      return ScanFilter.inRange(keys, low, high, batch.selection(), batch.size(), target);
    }
    int kept = 0;
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.position(i);
      target[kept] = row;
      kept += keys.isNull(row) || (keys.getLong(row) >= low && keys.getLong(row) <= high) ? 1 : 0;
    }
    return kept;
  }

  /** The worst key of a block that is not NULL; null when it is not known. */
  public @Nullable Object worstOf(ScanCursor block) {
    BlockStatistics statistics = block.statistics(column);
    return statistics == null ? null : isDescending ? statistics.min() : statistics.max();
  }

  /** The best key of a block; null when it is not known, or is NULL. */
  public @Nullable Object bestOf(ScanCursor block) {
    BlockStatistics statistics = block.statistics(column);
    if (statistics == null || (statistics.nullCount() > 0 && nullsFirst)) {
      return null;
    }
    return isDescending ? statistics.max() : statistics.min();
  }
}
