package org.orrery.sql.exec.join;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.TableScanOperator;

/**
 * The left rows of a hash join, read before the right ones when they are likely to be few. If they
 * are, their keys and ranges narrow the right input, which the planner took for the smaller one.
 */
public final class LeftRowsFirst implements Operator {
  /** So many rows go into a hash table while one is looked up, roughly. */
  private static final int RIGHT_ROWS_A_LOOKUP = 8;

  /** Rows may be read in vain, so the right table must have this many for each. */
  private static final int RIGHT_ROWS_A_LEFT_ROW = 64;

  /** So many keys from above may be most of those that a table has. */
  private static final int MANY_KEYS_MIN = 32;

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
      if (new ShortRanges(factory, KeyFilter.LISTED_MAX).of(join.left())) {
        return true;
      }
    }
    return BandFilters.mayNarrowRight(join, factory)
        && few.of(join.left(), filters.left())
        && !few.of(join.right(), filters.right());
  }

  private static boolean isWorthByKeys(HashJoin join, JoinFilters filters, Operators factory) {
    var few = new FewRows(factory.context());
    FewRows counted = FewRows.counted(factory);
    boolean isLeftLookedUp = few.of(join.left(), filters.left());
    return (isLeftLookedUp || isShortRange(join, few, factory))
        && (!counted.of(join.right(), filters.right())
            || hasFrequentKeys(join, filters, isLeftLookedUp, factory))
        && !(isLeftLookedUp && isRightAsNarrow(join, filters, factory))
        && join.alternatives().getFirst().right().stream()
            .anyMatch(
                column ->
                    few.isKept(join.right(), column)
                        || KeySources.of(join.right(), column).stream()
                            .anyMatch(source -> !few.isSmall(source.scan())));
  }

  /**
   * Whether the left side asks for a common value, such as a tenant, and the right side for any
   * value or a short range. The planner's choice stands then.
   */
  private static boolean isRightAsNarrow(HashJoin join, JoinFilters filters, Operators factory) {
    boolean hasValue = new FewRows(factory.context()).of(join.right(), filters.right());
    return (hasValue || Plans.has(join.right(), ShortRanges::hasRange))
        && !FewRows.counted(factory).of(join.left(), filters.left())
        && (hasValue || new ShortRanges(factory, KeyFilter.LISTED_MAX).find(join.right()));
  }

  /** Whether keys from above only seem to leave the right side fewer rows than the left has. */
  private static boolean hasFrequentKeys(
      HashJoin join, JoinFilters filters, boolean isLeftLookedUp, Operators factory) {
    if (!isLeftLookedUp) {
      return areFrequent(join.right(), filters.right(), factory);
    }
    // Short statements are not to pay for counting.
    return Each.any(
            filters.right(), each -> each.listed() != null && each.listed().size() >= MANY_KEYS_MIN)
        && areFrequent(join.right(), filters.right(), factory)
        && !areFrequent(join.left(), filters.left(), factory);
  }

  /**
   * Whether storage has few rows for a range that the left rows come from, and an index for their
   * partners.
   */
  private static boolean isShortRange(HashJoin join, FewRows few, Operators factory) {
    if (!Plans.has(join.left(), ShortRanges::hasRange)
        || !few.finds(join.right(), join.alternatives().getFirst().right())) {
      return false;
    }
    long rightRows = Plans.tableRows(join.right(), few.context());
    long rowsMax = Math.min(KeyFilter.LISTED_MAX, rightRows / RIGHT_ROWS_A_LOOKUP);
    if (rowsMax == KeyFilter.LISTED_MAX && mayTry(join, factory)) {
      // A condition on the right side may keep its table small, but it must be scanned.
      boolean isWhole = SearchCosts.readsOnly(join.right(), scan -> scan.filter() == null);
      rowsMax =
          isWhole
              ? SearchCosts.REJECTED_A_KEPT_ROW * rightRows
              : Plans.has(join.right(), ShortRanges::hasRange) ? rowsMax : rightRows / 2;
    }
    return rowsMax >= Batch.ROWS_MAX
        && few.or(new ShortRanges(factory, rowsMax)::of).of(join.left(), List.of());
  }

  /**
   * Whether the left scan may be read just to see if its rows are few, and begin again if not.
   * Statistics do not tell where a short time lies in a block of each series.
   */
  private static boolean mayTry(HashJoin join, Operators factory) {
    PhysicalPlan.TableScan scan = Pipelines.scan(join.left());
    return scan != null
        && ShortRanges.hasRange(scan)
        && factory.context().isParallelSafe()
        && factory.context().mayReadMore(0)
        && Plans.isPure(join.left())
        && Pipelines.parallelScan(join.left()) != null;
  }

  /** Whether keys from above leave a scan many rows, as the keys of all tenants do. */
  private static boolean areFrequent(
      PhysicalPlan plan, List<KeyFilter> filters, Operators factory) {
    PhysicalPlan.TableScan scan = Pipelines.scan(plan);
    if (scan == null || filters.isEmpty()) {
      return false;
    }
    List<KeyFilter> ofScan = KeyFilter.moved(filters, i -> Pipelines.scanColumn(plan, i));
    return ofScan.size() == filters.size()
        && !new FewRows(factory.context())
            .hasAtMost(
                TableScanOperator.splitsToCount(scan, factory, KeyFilter.ranges(ofScan, scan)),
                (long) RIGHT_ROWS_A_LOOKUP * Batch.ROWS_MAX);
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
    if (readAtMost(KeyFilter.LISTED_MAX) == null && readAtMost(rowsWorthReading()) == null) {
      return ofRight;
    }
    var filters = new ArrayList<>(ofRight);
    HashJoin.Keys keys = join.alternatives().getFirst();
    for (int key = 0; key < keys.left().size(); key++) {
      int column = keys.left().get(key);
      SqlType type = rows.types().get(column);
      if (KeyFilter.suitsJoins(type)) {
        filters.add(
            KeyFilter.ofValues(keys.right().get(key), type, values(column)).from(rows, column));
      }
    }
    if (factory.context().hasTables()) {
      BandFilters.addOfLeft(join, rows, factory, filters);
    }
    return filters;
  }

  /** The larger the right table, the more keys are worth looking up in it. */
  private long rowsWorthReading() {
    List<Integer> keys = join.alternatives().getFirst().right();
    if (keys.isEmpty() || !factory.context().hasTables()) {
      return 0;
    }
    List<KeySources.Source> sources = KeySources.of(join.right(), keys.getFirst());
    // Each chunk and each partition would go through the list of keys.
    return sources.size() == 1
            && sources.getFirst().scan() instanceof PhysicalPlan.TableScan scan
            && scan.table().partitioning() == null
        ? Math.min(
            KeyFilter.GIVEN_MAX, (long) factory.context().rowsOf(scan) / RIGHT_ROWS_A_LEFT_ROW)
        : 0;
  }

  /** Whether {@link #narrow} has read all rows, and they are no more than these. */
  public boolean hasAtMost(long rowsMax) {
    return isComplete && rows.rowCount() <= rowsMax;
  }

  /**
   * Whether the left rows have proved to be many, so that the left scans had better begin again
   * with the right keys. Nothing may show that some rows were read twice.
   */
  public boolean hasLostTo(RowStore right) {
    if (isComplete) {
      return false;
    }
    // Threads can share a scan only from its start.
    if (mayTry(join, factory)) {
      return true;
    }
    return right.rowCount() <= KeyFilter.LISTED_MAX
        && JoinFilters.isNarrowing(join)
        && SearchCosts.readsOnly(join.left(), _ -> true)
        && Plans.isPure(join.left());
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
