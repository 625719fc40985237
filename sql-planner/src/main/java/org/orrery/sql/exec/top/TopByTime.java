package org.orrery.sql.exec.top;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.exec.sort.ValueOrder;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.SuccessiveSplits;

/**
 * The first rows of a sort by a {@link RisingKey}, such as a hypertable's last five minutes,
 * grouped or not. Runs the input for a short time at the end first, and for a longer one until
 * there are enough rows that nothing before can beat or belong to. If the first such time gives no
 * row, as the future of the newest chunk gives none, it begins anew at the first row.
 */
public final class TopByTime implements Operator {

  /** Less is read as fast. */
  static final long ROWS_MIN = 16L * Batch.ROWS_MAX;

  private static final int GROWTH = 8;

  /** Each try reads the joined tables anew, so they must be so many times smaller. */
  private static final int JOINED_SHARE = 32;

  private final PhysicalPlan.Sort sort;
  private final RisingKey key;
  private final PhysicalPlan.TableScan scan;
  private final int rowsNeeded;
  private final Operators factory;
  private final int timeColumn;
  private final ValueOrder order;
  private final Function<PhysicalPlan.Sort, Operator> top;
  private @Nullable Operator instead;
  private RowStore.@Nullable Reader found;

  private TopByTime(
      PhysicalPlan.Sort sort,
      RisingKey key,
      int rowsNeeded,
      Operators factory,
      Function<PhysicalPlan.Sort, Operator> top) {
    this.key = key;
    this.top = top;
    this.sort = sort;
    this.scan = key.scan();
    this.rowsNeeded = rowsNeeded;
    this.factory = factory;
    this.timeColumn = key.timeColumn();
    SortKey first = sort.keys().getFirst();
    this.order = ValueOrder.of(sort.types().get(first.column()), first.lessThan());
  }

  /**
   * The first rows of a sort, in order; null when its first key does not rise with a time.
   *
   * @param top makes what finds the first rows by reading all of a sort's input
   */
  public static @Nullable Operator of(
      PhysicalPlan.Sort sort,
      int rowsNeeded,
      Operators factory,
      Function<PhysicalPlan.Sort, Operator> top) {
    int column = sort.keys().getFirst().column();
    RisingKey key = rowsNeeded == 0 ? null : RisingKey.of(sort.input(), column, factory);
    if (key == null) {
      return null;
    }
    PhysicalPlan.HashAggregate groups = groups(sort.input());
    boolean hasBetterWay =
        groups == null
            ? isFoundInOrder(key, sort.input()) || looksUp(key.scan())
            // Over joins, an index finds the first values of the time itself.
            : Pipelines.scan(groups.input()) == null
                && !KeySources.of(sort.input(), column).isEmpty();
    return hasBetterWay || !Plans.isRepeatable(groups == null ? sort.input() : groups.input())
        ? null
        : new TopByTime(sort, key, rowsNeeded, factory, top);
  }

  /**
   * Whether an index may have the order of a key. For the time, storage tests all rows of the
   * blocks that reach far enough, which is too much where a user's function is called for each.
   */
  private static boolean isFoundInOrder(RisingKey key, PhysicalPlan rows) {
    return key.isTime() ? !Plans.hasEffects(rows) : !key.scan().indexes().kept().isEmpty();
  }

  /** Whether a scan looks values up, which each try would do again at nearly the whole cost. */
  private static boolean looksUp(PhysicalPlan.TableScan scan) {
    return scan.bounds().stream()
        .anyMatch(
            each -> each.comparison() == Comparison.EQUAL || each.comparison() == Comparison.ANY);
  }

  /** The groups that a plan filters and projects; null when it does something else. */
  private static PhysicalPlan.@Nullable HashAggregate groups(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.HashAggregate aggregate -> aggregate;
      case PhysicalPlan.Project project -> groups(project.input());
      case PhysicalPlan.Filter filter -> groups(filter.input());
      default -> null;
    };
  }

  private @Nullable RowStore first() {
    ScanSplits splits = TableScanOperator.splits(scan, factory);
    long rowCount = splits.roughRows();
    if (splits.request() == null || rowCount < ROWS_MIN || joinedRows() > rowCount / JOINED_SHARE) {
      return null;
    }
    long start = Long.MAX_VALUE;
    long end = Long.MIN_VALUE;
    List<Split> all = splits.all();
    for (Split split :
        all instanceof SuccessiveSplits ? List.of(all.getFirst(), all.getLast()) : all) {
      ChunkInfo chunk = split.chunk();
      start = Math.min(start, chunk.rangeStart());
      end = Math.max(end, chunk.rangeEnd() - 1);
    }
    // Fewer rows than a batch are read no faster, unless each costs a call. Groups begin by their
    // own width.
    double rowsTried =
        groups(sort.input()) == null && !Plans.hasEffects(sort.input())
            ? Batch.ROWS_MAX + 2.0 * rowsNeeded
            : rowsNeeded;
    long lengthMin = (long) (((double) end - start) / rowCount * rowsTried);
    for (ColumnRange range : splits.request().ranges()) {
      if (range.column() == scan.columns().get(timeColumn)) {
        start = range.low() instanceof Long low ? Math.max(start, low) : start;
        end = range.high() instanceof Long high ? Math.min(end, high) : end;
      }
    }
    return within(start, end, lengthMin, /* isAtRow= */ false);
  }

  /** How many rows the joined tables have. */
  private long joinedRows() {
    long rows = 0;
    for (PhysicalPlan link : Pipelines.links(sort.input())) {
      if (link instanceof PhysicalPlan.HashJoin join) {
        PhysicalPlan.TableScan joined = Objects.requireNonNull(Pipelines.scan(join.right()));
        rows += TableScanOperator.splits(joined, factory).roughRows();
      }
    }
    return rows;
  }

  /**
   * The first rows of the sort, whose input lies between two times; null when all are to be read.
   *
   * @param lengthMin the shortest time that is worth a try
   * @param isAtRow whether the order begins at {@link #firstTime}
   */
  private @Nullable RowStore within(long start, long end, long lengthMin, boolean isAtRow) {
    boolean isDescending = sort.keys().getFirst().isDescending();
    long all = end - start;
    if (all <= 0 || start == Long.MIN_VALUE) {
      return null;
    }
    long from = isDescending ? end : start;
    long margin = key.margin(start, end);
    long width =
        key.isRoundedTime() ? width(start, end, isDescending) : otherWidth(from, all, isDescending);
    // Without groups, the rows of one key may be enough.
    long keyCount = groups(sort.input()) == null ? 1 : rowsNeeded + 1L;
    for (long length = Math.max(lengthMin, width > all / keyCount ? all : width * keyCount);
        length > 0 && length < all / GROWTH - margin;
        length *= GROWTH) {
      long edge = isDescending ? from - length : from + length;
      Vector ofEdge = key.keysOf(edge);
      if (ofEdge == null) {
        return null;
      }
      RowStore found =
          first(isDescending ? edge - margin : edge + margin, ofEdge.get(0), isDescending);
      if (found.rowCount() >= rowsNeeded) {
        return found;
      }
      if (found.rowCount() == 0 && !isAtRow) {
        Long time = firstTime();
        return time == null
            ? found
            : within(
                isDescending ? start : Math.max(start, time),
                isDescending ? Math.min(end, time) : end,
                lengthMin,
                /* isAtRow= */ true);
      }
    }
    return null;
  }

  /** A time before which the scan has no row in the sort's direction; null when it has none. */
  private @Nullable Long firstTime() {
    boolean isDescending = sort.keys().getFirst().isDescending();
    SortKey byTime = key.byTime(timeColumn, isDescending);
    var one = new Expr.Constant(1L, BuiltinTypes.INT8);
    // To seek a rare row in the order of time costs more than to read all rows in parallel.
    PhysicalPlan sought = groups(sort.input()) == null ? ofTimeAlone() : scan;
    var first =
        new PhysicalPlan.Limit(
            new PhysicalPlan.Sort(sought, List.of(byTime)), null, one, List.of());
    try (Operator rows = factory.create(first)) {
      Batch row = rows.next();
      return row == null ? null : ((LongVector) row.column(timeColumn)).getLong(row.position(0));
    }
  }

  /** The scan without its conditions, but for the bounds of the time. */
  private PhysicalPlan.TableScan ofTimeAlone() {
    int column = scan.columns().get(timeColumn);
    return scan.withBounds(scan.bounds().stream().filter(each -> each.column() == column).toList())
        .withFilter(null)
        .withIndexes(ScanIndexes.NONE);
  }

  /** No less than the time that a whole group at one end of {@code [start, end]} takes. */
  private long width(long start, long end, boolean isDescending) {
    // The group at the end is cut, but its key says where it begins and the one before ends.
    if (!(key.keysOf(isDescending ? end : start) instanceof LongVector begin)) {
      return end - start;
    }
    long from = isDescending ? Math.max(start + 1, begin.getLong(0)) - 1 : begin.getLong(0);
    var times = new long[Long.SIZE - Long.numberOfLeadingZeros(end - start) + 1];
    times[0] = from;
    for (int i = 1; i < times.length; i++) {
      long step = 1L << (i - 1);
      times[i] = isDescending ? from - Math.min(step, from - start) : from + step;
    }
    Vector keys = key.keysOf(times);
    for (int i = 1; keys != null && i < times.length; i++) {
      if (order.compare(keys, i, keys, 0) != 0) {
        return 1L << (i - 1);
      }
    }
    return end - start;
  }

  /** The same for keys that are no times of the column: a length that spans a whole group. */
  private long otherWidth(long from, long all, boolean isDescending) {
    var times = new long[Long.SIZE - Long.numberOfLeadingZeros(all) + 1];
    times[0] = from;
    for (int i = 1; i < times.length; i++) {
      long step = 1L << (i - 1);
      times[i] = isDescending ? from - step : from + step;
    }
    Vector keys = key.keysOf(times);
    for (int i = 2; keys != null && i < times.length; i++) {
      if (order.compare(keys, i - 1, keys, 0) != 0 && order.compare(keys, i, keys, i - 1) != 0) {
        return 1L << (i - 1);
      }
    }
    return all;
  }

  /** The first rows of the sort, of those between a time and the end that come before a key. */
  private RowStore first(long edge, @Nullable Object lastKey, boolean isDescending) {
    // The time cuts the group of the last key, and an expression might fail on a part of a group.
    Expr own = key.lowest().key();
    List<Expr> keys = List.of(own, new Expr.Constant(lastKey, own.type()));
    // A sort for min or max has no operator.
    SortKey by = key.isTime() ? key.byTime(timeColumn, isDescending) : sort.keys().getFirst();
    Expr isBefore =
        new Expr.Call(by.lessThan(), isDescending ? keys.reversed() : keys, BuiltinTypes.BOOL);
    PhysicalPlan input = key.with(sort.input(), key.before(scan, edge, isDescending), isBefore);
    var rows = new RowStore(sort.types());
    // A short time may hold most rows. Groups are made in parallel anyway.
    try (Operator best =
        groups(sort.input()) == null
            ? top.apply(new PhysicalPlan.Sort(input, sort.keys()))
            : new TopOperator(factory.create(input), sort, rowsNeeded, factory.context(), null)) {
      for (Batch batch = best.next(); batch != null; batch = best.next()) {
        rows.append(batch);
      }
    }
    return rows;
  }

  @Override
  public @Nullable Batch next() {
    if (found == null && instead == null) {
      RowStore rows = first();
      found = rows == null ? null : rows.reader();
      instead = rows == null ? top.apply(sort) : null;
    }
    return instead != null ? instead.next() : found == null ? null : found.next();
  }

  @Override
  public void close() {
    if (instead != null) {
      instead.close();
    }
  }
}
