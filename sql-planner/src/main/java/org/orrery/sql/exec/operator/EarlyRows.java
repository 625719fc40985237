package org.orrery.sql.exec.operator;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.sort.RowOrder;
import org.orrery.sql.exec.top.JoinedSizes;
import org.orrery.sql.exec.top.LastBlocks;
import org.orrery.sql.exec.top.OrderedScanOperator;
import org.orrery.sql.exec.top.TimeRounds;
import org.orrery.sql.exec.top.TopOfParts;

/**
 * All rows of a sort over joins, groups or partitions, of which the first ones may be enough, as
 * for a cursor or for locks under LIMIT. These come from indexes or from a top-N; all rows are
 * sorted only when the reader goes on behind them.
 */
final class EarlyRows implements Operator {

  /** A page or two of a client. */
  private static final int CURSOR_ROWS = 128;

  /** Beyond the needed rows: for ties, and for rows that others have locked. */
  private static final int SPARE_ROWS = 8;

  /** Each further round finds so many times the rows, as for one of many workers of a queue. */
  private static final int GROWTH = 8;

  /** The rows of a round by keys, which looks half as many again up. A top-N ends with a batch. */
  private static final int ROWS_BY_KEYS_MAX = KeyFilter.LISTED_MAX / 2;

  private final PhysicalPlan.Sort sort;
  private final boolean isCursor;
  private final OperatorFactory factory;

  /** The rows that this round finds, with those of the rounds before. */
  private int rowCount;

  private boolean isRoundOver;

  /** Whether a round has found all rows. */
  private boolean isComplete;

  /** Null when the rows are the first ones of partitions. */
  private @Nullable TopByKeys byKeys;

  /** The rows of this round, of which those before {@link #end} have no further equals. */
  private RowStore found;

  private int end;
  private int rowsGiven;
  private @Nullable Operator rest;

  private EarlyRows(
      PhysicalPlan.Sort sort,
      int rowCount,
      boolean isCursor,
      OperatorFactory factory,
      @Nullable TopByKeys byKeys) {
    this.sort = sort;
    this.rowCount = rowCount;
    this.isCursor = isCursor;
    this.factory = factory;
    this.byKeys = byKeys;
    this.found = new RowStore(sort.types());
  }

  static Operator ofCursor(PhysicalPlan.Sort sort, OperatorFactory factory) {
    return of(sort, CURSOR_ROWS, true, factory);
  }

  /** The rows, of which at least so many are read. */
  static Operator of(PhysicalPlan.Sort sort, long rowsNeeded, OperatorFactory factory) {
    return rowsNeeded > Batch.ROWS_MAX - SPARE_ROWS
        ? withoutIndex(sort, rowsNeeded, factory)
        : of(sort, (int) rowsNeeded + SPARE_ROWS, false, factory);
  }

  /** Whether so many first rows of a sort are likely to be found without reading all rows. */
  static boolean comeSoon(PhysicalPlan.Sort sort, int rowCount, OperatorFactory factory) {
    if (TimeRounds.suits(sort, factory)
        || OrderedScanOperator.expected(sort, rowCount, factory) != null) {
      return true;
    }
    if (rowCount > Batch.ROWS_MAX - SPARE_ROWS) {
      return false;
    }
    TopOfParts parts = factory.parts(sort, rowCount + SPARE_ROWS);
    try (TopByKeys byKeys = TopByKeys.ifLikely(sort, rowCount, factory)) {
      return byKeys != null || (parts != null && parts.areOrdered()) || isByChunks(sort, factory);
    }
  }

  private static Operator of(
      PhysicalPlan.Sort sort, int rowCount, boolean isCursor, OperatorFactory factory) {
    TopOfParts parts = factory.parts(sort, rowCount);
    TopByKeys byKeys = TopByKeys.ifLikely(sort, rowCount, factory);
    if (byKeys != null || (parts != null && parts.areOrdered())) {
      return new EarlyRows(sort, rowCount, isCursor, factory, byKeys);
    }
    if (!isCursor) {
      return withoutIndex(sort, rowCount, factory);
    }
    // The later rows come from a second run, which must find the same first ones.
    return isByChunks(sort, factory) && !Plans.mayReadSettings(sort)
        ? new EarlyRows(sort, rowCount, true, factory, null)
        : factory.sorted(sort);
  }

  /** Whether a top-N reads little more than the best chunk of a large hypertable. */
  private static boolean isByChunks(PhysicalPlan.Sort sort, OperatorFactory factory) {
    return factory.context().isParallelSafe()
        && JoinedSizes.areBestChunksEnough(sort, factory)
        && factory.readsTableOf(LastBlocks.ROWS_MIN, sort)
        && JoinedSizes.readsOnlyTables(sort)
        && Plans.isPure(sort);
  }

  private static Operator withoutIndex(
      PhysicalPlan.Sort sort, long rowCount, OperatorFactory factory) {
    Operator rounds =
        TimeRounds.of(sort, rowCount, factory, (each, rows) -> top(each, rows, factory));
    if (rounds != null) {
      return rounds;
    }
    return rowCount <= Batch.ROWS_MAX - SPARE_ROWS
            && (isWorthTop(sort.input(), factory) || isByChunks(sort, factory))
        ? new EarlyRows(sort, (int) rowCount, false, factory, null)
        : factory.sorted(sort);
  }

  /** The first rows of a sort by time, with few calls of users' functions. */
  private static Operator top(PhysicalPlan.Sort sort, int rowCount, OperatorFactory factory) {
    Operator timed = Plans.hasEffects(sort) ? factory.topByTime(sort, rowCount) : null;
    return timed == null ? factory.topOfAll(sort, rowCount) : timed;
  }

  /** Finding the first rows of a large table costs far less than sorting it, even a few times. */
  private static boolean isWorthTop(PhysicalPlan input, OperatorFactory factory) {
    PhysicalPlan.TableScan scan = Pipelines.scan(input);
    return scan != null
        && !scan.withRowIds()
        && SharedInput.isOverLargeScan(input, factory)
        && Plans.isRepeatable(input)
        && !Plans.hasEffects(input);
  }

  @Override
  public @Nullable Batch next() {
    while (rowsGiven >= end && rest == null && !isComplete && (!isRoundOver || beginRound())) {
      isRoundOver = true;
      RowStore rows = byKeys == null ? ofParts() : byKeys.byKeys();
      if (rows == null) {
        break;
      }
      isComplete = byKeys == null && rows.rowCount() < rowCount;
      found = rows;
      end = isComplete ? rows.rowCount() : endOfUntied(rows);
    }
    if (rowsGiven < end) {
      int from = RowStore.positionOf(rowsGiven);
      int to = Math.min(Batch.ROWS_MAX, from + end - rowsGiven);
      Batch more = new Batch(found.pageOf(rowsGiven), to).range(from, to);
      rowsGiven += more.size();
      return more;
    }
    if (isComplete) {
      return null;
    }
    if (rest == null) {
      if (isCursor) {
        factory.context().forgetNamings();
      }
      rest = OrderedScanOperator.behind(sort, rowsGiven, factory);
    }
    return rest.next();
  }

  /** Turns to more rows; false when all are to be sorted. */
  private boolean beginRound() {
    int rowsMax = byKeys == null ? Batch.ROWS_MAX : ROWS_BY_KEYS_MAX;
    if (isCursor || 2 * rowCount > rowsMax) {
      return false;
    }
    rowCount = Math.min(rowCount * GROWTH, rowsMax);
    if (byKeys == null) {
      return true;
    }
    byKeys.close();
    byKeys = TopByKeys.ifLikely(sort, rowCount, factory);
    return byKeys != null;
  }

  /** How many rows come before those at the end, which may have further equals. */
  private int endOfUntied(RowStore rows) {
    if (rows.rowCount() == 0) {
      return 0;
    }
    var order = new RowOrder(sort.keys(), sort.types());
    int last = rows.rowCount() - 1;
    int tied = last;
    while (tied > 0
        && order.compare(
                rows.pageOf(tied - 1),
                RowStore.positionOf(tied - 1),
                rows.pageOf(last),
                RowStore.positionOf(last))
            == 0) {
      tied--;
    }
    return tied;
  }

  private RowStore ofParts() {
    var rows = new RowStore(sort.types());
    try (Operator top = factory.topOfAll(sort, rowCount)) {
      for (Batch batch = top.next(); batch != null; batch = top.next()) {
        rows.append(batch);
      }
    }
    return rows;
  }

  @Override
  public void close() {
    if (byKeys != null) {
      byKeys.close();
    }
    if (rest != null) {
      rest.close();
    }
  }
}
