package org.orrery.sql.exec.join;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;

/**
 * The left rows of a hash join, read before the right ones when they are likely to be few. If they
 * are, their keys and ranges narrow the right input, which the planner took for the smaller one.
 */
public final class LeftRowsFirst implements Operator {
  /** So many rows go into a hash table while one is looked up, roughly. */
  private static final int RIGHT_ROWS_A_LOOKUP = 8;

  /** A short range of time lies in one chunk, or on both sides of an edge. */
  private static final int COUNTED_CHUNKS_MAX = 2;

  private final HashJoin join;
  private final Operators factory;
  private final Operator input;
  private final RowStore rows;
  private final RowStore.Reader reader;
  private final QueryMemory.Share memory;
  private boolean isComplete;

  public LeftRowsFirst(HashJoin join, Operators factory, Operator input) {
    this.join = join;
    this.factory = factory;
    this.input = input;
    this.rows = new RowStore(join.left().types());
    this.reader = rows.reader();
    this.memory = factory.context().memory().share("A hash join");
  }

  /** Whether right rows matter only if they have the keys of left ones. */
  public static boolean isPossible(HashJoin join) {
    boolean dropsRight =
        switch (join.kind()) {
          case INNER, LEFT, SEMI, ANTI, RIGHT_SEMI -> true;
          case RIGHT, FULL, RIGHT_ANTI -> false;
        };
    return dropsRight && !join.nullsMatch() && join.alternatives().size() == 1;
  }

  /** Whether the left rows are likely to be few, and the right ones many. */
  public static boolean isWorth(HashJoin join, JoinFilters filters, Operators factory) {
    // A work table has no scan to narrow, and a fragment no tables to ask.
    if (join.right() instanceof PhysicalPlan.WorkTable) {
      return false;
    }
    return isPossible(join)
        && (isWorthByKeys(join, filters, factory) || isWorthByRanges(join, filters, factory));
  }

  /**
   * A subquery's runs share the right rows instead, which a range open at one end hardly narrows.
   */
  private static boolean isWorthByRanges(HashJoin join, JoinFilters filters, Operators factory) {
    if (join.residual() == null
        || !factory.context().isParallelSafe()
        || !factory.context().hasTables()) {
      return false;
    }
    FewRows few = FewRows.counted(factory);
    if (join.ifFew() instanceof FewOuterRows.Tested && join.kind().givesLeft()) {
      PhysicalPlan.TableScan left = indexedScan(join.left());
      if (left != null && findsAtMost(left, KeyFilter.LISTED_MAX, few, factory)) {
        return true;
      }
    }
    return BandFilters.mayNarrowRight(join, factory)
        && few.of(join.left(), filters.left())
        && !few.of(join.right(), filters.right());
  }

  private static boolean isWorthByKeys(HashJoin join, JoinFilters filters, Operators factory) {
    var few = new FewRows(factory.context().access());
    FewRows counted = FewRows.counted(factory);
    boolean isLeftLookedUp = few.of(join.left(), filters.left());
    return (isLeftLookedUp || isShortRange(join, few, factory))
        && !counted.of(join.right(), filters.right())
        // Where both sides ask for a common value, such as a tenant, the planner's choice stands.
        && !(isLeftLookedUp
            && few.of(join.right(), filters.right())
            && !counted.of(join.left(), filters.left()))
        && join.alternatives().getFirst().right().stream()
            .anyMatch(
                column ->
                    few.isKept(join.right(), column)
                        || KeySources.of(join.right(), column).stream()
                            .anyMatch(source -> !few.isSmall(source.scan())));
  }

  /** Whether storage has few rows for a range of the left scan, and an index for their partners. */
  private static boolean isShortRange(HashJoin join, FewRows few, Operators factory) {
    PhysicalPlan.TableScan right = Pipelines.scan(join.right());
    PhysicalPlan.TableScan left = indexedScan(join.left());
    if (left == null
        || right == null
        || !few.finds(join.right(), join.alternatives().getFirst().right())) {
      return false;
    }
    long rowsMax =
        Math.min(
            KeyFilter.LISTED_MAX,
            (long) few.tables().rowsEstimate(right.table().storageId()) / RIGHT_ROWS_A_LOOKUP);
    return rowsMax >= Batch.ROWS_MAX && findsAtMost(left, rowsMax, few, factory);
  }

  /** The scan below a plan if it has a bound on an indexed column, or else null. */
  private static PhysicalPlan.@Nullable TableScan indexedScan(PhysicalPlan plan) {
    PhysicalPlan.TableScan scan =
        Pipelines.scan(plan instanceof PhysicalPlan.ProjectSet sets ? sets.input() : plan);
    return scan != null
            && scan.bounds().stream()
                .anyMatch(each -> FewRows.isIndexed(scan.table(), each.column()))
        ? scan
        : null;
  }

  private static boolean findsAtMost(
      PhysicalPlan.TableScan scan, long rowsMax, FewRows few, Operators factory) {
    ScanSplits splits = TableScanOperator.splits(scan, factory);
    return splits.all().size() <= COUNTED_CHUNKS_MAX && few.hasAtMost(splits, rowsMax);
  }

  /** Reads ahead; returns all rows, or null if they are more than these. */
  public @Nullable RowStore readAtMost(long rowsMax) {
    while (!isComplete && rows.rowCount() <= rowsMax && !memory.isTight()) {
      Batch batch = input.next();
      isComplete = batch == null;
      if (batch != null) {
        rows.append(batch);
        memory.set(rows.retainedBytes());
      }
    }
    return hasAtMost(rowsMax) ? rows : null;
  }

  /** Reads the rows; returns the filters of the right input, with their keys if they are few. */
  public List<KeyFilter> narrow(List<KeyFilter> ofRight) {
    if (readAtMost(KeyFilter.LISTED_MAX) == null) {
      return ofRight;
    }
    var filters = new ArrayList<>(ofRight);
    HashJoin.Keys keys = join.alternatives().getFirst();
    for (int key = 0; key < keys.left().size(); key++) {
      int column = keys.left().get(key);
      SqlType type = rows.types().get(column);
      if (KeyFilter.canList(type)) {
        filters.add(
            KeyFilter.ofValues(keys.right().get(key), type, values(column)).from(rows, column));
      }
    }
    if (factory.context().hasTables()) {
      BandFilters.addOfLeft(join, rows, factory, filters);
    }
    return filters;
  }

  /** Whether {@link #narrow} has read all rows, and they are no more than these. */
  public boolean hasAtMost(long rowsMax) {
    return isComplete && rows.rowCount() <= rowsMax;
  }

  private List<Object> values(int column) {
    var values = new ArrayList<Object>(rows.rowCount());
    for (int row = 0; row < rows.rowCount(); row++) {
      Object value = rows.columnOf(row, column).get(RowStore.positionOf(row));
      if (value != null) {
        values.add(value);
      }
    }
    return values;
  }

  @Override
  public @Nullable Batch next() {
    Batch batch = reader.next();
    return batch != null || isComplete ? batch : input.next();
  }

  @Override
  public void close() {
    input.close();
    memory.close();
  }
}
