package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.Interval;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.schema.TableSchema;

/**
 * The newest or oldest groups of a hypertable grouped by time, such as the last five minutes.
 * Groups a short time at the end first, and a longer one until there are enough groups that nothing
 * before can belong to. If the first such time has no group, as the future of the newest chunk has
 * none, it begins anew at the first row.
 */
public final class TimedGroups implements Operator {

  /** Less is read as fast. */
  private static final long ROWS_MIN = 16L * Batch.ROWS_MAX;

  private static final int GROWTH = 8;

  /** Each try reads the joined tables anew, so they must be so many times smaller. */
  private static final int JOINED_SHARE = 32;

  /** More than a zone's clocks go back: of instants so far apart, local times are in order. */
  private static final long CLOCK_MICROS = 26 * Timestamps.HOUR;

  private final PhysicalPlan.Sort sort;
  private final PhysicalPlan.HashAggregate groups;
  private final PhysicalPlan.TableScan scan;
  private final int rowsNeeded;
  private final Operators factory;
  private final int timeColumn;
  private final int key;
  private final Supplier<Operator> whole;
  private @Nullable Operator instead;
  private RowStore.@Nullable Reader found;

  private TimedGroups(
      PhysicalPlan.Sort sort,
      PhysicalPlan.HashAggregate groups,
      PhysicalPlan.TableScan scan,
      int rowsNeeded,
      Operators factory,
      int timeColumn,
      int key,
      Supplier<Operator> whole) {
    this.key = key;
    this.whole = whole;
    this.sort = sort;
    this.groups = groups;
    this.scan = scan;
    this.rowsNeeded = rowsNeeded;
    this.factory = factory;
    this.timeColumn = timeColumn;
  }

  /**
   * The first rows of a sort, in order; null when it is not over groups of time.
   *
   * @param whole makes what groups all rows
   */
  public static @Nullable Operator of(
      PhysicalPlan.Sort sort, int rowsNeeded, Operators factory, Supplier<Operator> whole) {
    PhysicalPlan.HashAggregate groups = groups(sort.input());
    int key = groups == null ? -1 : keyOf(sort.input(), sort.keys().getFirst().column());
    PhysicalPlan.TableScan scan = groups == null ? null : scanOf(groups.input());
    if (groups == null || scan == null || key < 0 || key >= groups.keys().size()) {
      return null;
    }
    TableSchema.Partitioning partitioning = scan.table().partitioning();
    int time = timeOf(groups.input(), groups.keys().get(key));
    if (partitioning == null
        || time < 0
        || scan.columns().get(time) != scan.table().indexOf(partitioning.timeColumnId())
        || groups.groupingSets().size() != 1
        || rowsNeeded == 0
        || !Plans.isRepeatable(groups.input())
        // Over joins, an index finds the first values of the time itself.
        || (Pipelines.scan(groups.input()) == null
            && !KeySources.of(groups.input(), groups.keys().get(key)).isEmpty())) {
      return null;
    }
    return new TimedGroups(sort, groups, scan, rowsNeeded, factory, time, key, whole);
  }

  private static PhysicalPlan.@Nullable HashAggregate groups(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.HashAggregate aggregate -> aggregate;
      case PhysicalPlan.Project project -> groups(project.input());
      case PhysicalPlan.Filter filter -> groups(filter.input());
      default -> null;
    };
  }

  /** The scan below filters, projections and joins that look its rows up in single tables. */
  private static PhysicalPlan.@Nullable TableScan scanOf(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan -> scan;
      case PhysicalPlan.Filter filter -> scanOf(filter.input());
      case PhysicalPlan.Project project -> scanOf(project.input());
      case PhysicalPlan.HashJoin join
          when !join.kind().keepsRight() && Pipelines.scan(join.right()) != null ->
          scanOf(join.left());
      default -> null;
    };
  }

  /** The column of the groups that a column above them is; -1 when it is something else. */
  private static int keyOf(PhysicalPlan plan, int column) {
    return switch (plan) {
      case PhysicalPlan.Project project ->
          project.expressions().get(column) instanceof Expr.Input(int index, var _)
              ? keyOf(project.input(), index)
              : -1;
      case PhysicalPlan.Filter filter -> keyOf(filter.input(), column);
      default -> column;
    };
  }

  /**
   * The column of the scan that a column of its chain is, or is rounded down from, so that it falls
   * only with a zone's clocks while the other rises; -1 when it is something else.
   */
  private static int timeOf(PhysicalPlan plan, int column) {
    return switch (plan) {
      case PhysicalPlan.Filter filter -> timeOf(filter.input(), column);
      case PhysicalPlan.HashJoin join ->
          column < join.left().types().size() ? timeOf(join.left(), column) : -1;
      case PhysicalPlan.Project project ->
          source(project.expressions().get(column)) instanceof Expr.Input(int index, var _)
              ? timeOf(project.input(), index)
              : -1;
      default -> Pipelines.scanColumn(plan, column);
    };
  }

  /** The time that an expression rounds or makes local, perhaps in several steps. */
  private static Expr source(Expr key) {
    if (key instanceof Expr.Call call) {
      if (roundsDown(call)) {
        return source(call.arguments().get(1));
      }
      if (isCalendarStep(call)) {
        return source(call.arguments().getLast());
      }
    }
    return key;
  }

  /** Whether a call gives the date or the local time of its last argument. */
  private static boolean isCalendarStep(Expr.Call call) {
    List<Expr> arguments = call.arguments();
    return Oids.isBuiltIn(call.function().oid())
        && switch (call.function().name()) {
          case "date" -> true;
          case "timezone" -> call.type() == BuiltinTypes.TIMESTAMP && isGiven(arguments.getFirst());
          default -> false;
        };
  }

  /** Whether the key of a column of the chain counts in days or in local time. */
  private static boolean isOfCalendar(PhysicalPlan plan, int column) {
    if (plan instanceof PhysicalPlan.Project project) {
      Expr key = project.expressions().get(column);
      return Exprs.has(key, node -> node instanceof Expr.Call call && isCalendarStep(call))
          || isOfCalendar(project.input(), ((Expr.Input) source(key)).index());
    }
    return !(plan instanceof PhysicalPlan.TableScan)
        && isOfCalendar(Plans.inputs(plan).getFirst(), column);
  }

  /** Whether a call rounds its second argument, in the same way for all rows. */
  private static boolean roundsDown(Expr.Call call) {
    List<Expr> arguments = call.arguments();
    boolean isRounding =
        switch (call.function().name()) {
          case "date_trunc" -> arguments.size() == 2;
          case "date_bin", "time_bucket" -> true;
          default -> false;
        };
    return isRounding
        && Oids.isBuiltIn(call.function().oid())
        && call.type().kind() == PhysicalKind.LONG
        && arguments.get(1).type().kind() == PhysicalKind.LONG
        && isGiven(arguments.getFirst())
        && arguments.stream().skip(2).allMatch(each -> isGiven(each) && hasNoMonths(each));
  }

  private static boolean isGiven(Expr argument) {
    return Exprs.isSameForAllRows(argument) && Exprs.isFixed(argument);
  }

  /** An offset of months moves the last days of a month to one day, and so changes their order. */
  private static boolean hasNoMonths(Expr argument) {
    return argument instanceof Expr.Constant(var value, var _)
        ? !(value instanceof Interval offset) || offset.months() == 0
        : argument.type().kind() != PhysicalKind.INTERVAL;
  }

  private @Nullable RowStore first() {
    ScanSplits splits = TableScanOperator.splits(scan, factory);
    long rowCount = rowCount(splits);
    if (splits.request() == null || rowCount < ROWS_MIN || joinedRows() > rowCount / JOINED_SHARE) {
      return null;
    }
    long start = Long.MAX_VALUE;
    long end = Long.MIN_VALUE;
    for (Split split : splits.all()) {
      ChunkInfo chunk = split.chunk();
      start = Math.min(start, chunk.rangeStart());
      end = Math.max(end, chunk.rangeEnd() - 1);
    }
    for (ColumnRange range : splits.request().ranges()) {
      if (range.column() == scan.columns().get(timeColumn)) {
        start = range.low() instanceof Long low ? Math.max(start, low) : start;
        end = range.high() instanceof Long high ? Math.min(end, high) : end;
      }
    }
    return within(start, end, /* isAtRow= */ false);
  }

  private static long rowCount(ScanSplits splits) {
    return splits.all().stream().mapToLong(Split::rowsEstimate).sum();
  }

  /** How many rows the joined tables have. */
  private long joinedRows() {
    long rows = 0;
    for (PhysicalPlan link : Pipelines.links(groups.input())) {
      if (link instanceof PhysicalPlan.HashJoin join) {
        PhysicalPlan.TableScan joined = Objects.requireNonNull(Pipelines.scan(join.right()));
        rows += rowCount(TableScanOperator.splits(joined, factory));
      }
    }
    return rows;
  }

  /**
   * The first rows of the sort, whose input lies between two times; null when all are to be read.
   *
   * @param isAtRow whether a row has the time at which the order begins
   */
  private @Nullable RowStore within(long start, long end, boolean isAtRow) {
    boolean isDescending = sort.keys().getFirst().isDescending();
    long all = end - start;
    if (all <= 0 || start == Long.MIN_VALUE) {
      return null;
    }
    long from = isDescending ? end : start;
    boolean isOfCalendar = isOfCalendar(groups.input(), groups.keys().get(key));
    long margin =
        isOfCalendar && scan.columnTypes().get(timeColumn) == BuiltinTypes.TIMESTAMPTZ
            ? CLOCK_MICROS
            : 0;
    long length =
        isOfCalendar ? calendarWidth(from, all, isDescending) : width(start, end, isDescending);
    for (length =
            Math.multiplyHigh(length, rowsNeeded + 1L) != 0 ? all : length * (rowsNeeded + 1L);
        length > 0 && length < all / GROWTH - margin;
        length *= GROWTH) {
      long edge = isDescending ? from - length : from + length;
      RowStore found = first(isDescending ? edge - margin : edge + margin, isDescending);
      if (found.rowCount() >= rowsNeeded && isBeyond(found, key(new long[] {edge})[0])) {
        return found;
      }
      if (found.rowCount() == 0 && !isAtRow) {
        Long time = firstTime();
        return time == null
            ? found
            : within(isDescending ? start : time, isDescending ? time : end, /* isAtRow= */ true);
      }
    }
    return null;
  }

  /** The time of the scan's first row in the sort's direction; null when it has no row. */
  private @Nullable Long firstTime() {
    SortKey key = sort.keys().getFirst();
    var byTime = new SortKey(timeColumn, key.lessThan(), key.isDescending(), key.isDescending());
    var one = new Expr.Constant(1L, BuiltinTypes.INT8);
    var first =
        new PhysicalPlan.Limit(new PhysicalPlan.Sort(scan, List.of(byTime)), null, one, List.of());
    try (Operator rows = factory.create(first)) {
      Batch row = rows.next();
      return row == null ? null : ((LongVector) row.column(timeColumn)).getLong(row.position(0));
    }
  }

  /** No less than the time that a whole group at one end of {@code [start, end]} takes. */
  private long width(long start, long end, boolean isDescending) {
    // The group at the end is cut, but its key says where it begins and the one before ends.
    long begin = key(new long[] {isDescending ? end : start})[0];
    long from = isDescending ? Math.max(start + 1, begin) - 1 : begin;
    var times = new long[Long.SIZE - Long.numberOfLeadingZeros(end - start)];
    for (int i = 0; i < times.length; i++) {
      long step = 1L << i;
      times[i] = isDescending ? from - Math.min(step, from - start) : from + step;
    }
    long[] keys = key(times);
    long own = key(new long[] {from})[0];
    int first = 0;
    while (first < keys.length - 1 && keys[first] == own) {
      first++;
    }
    return 1L << first;
  }

  /** The same for keys that are no times of the column: a length that spans a whole group. */
  private long calendarWidth(long from, long all, boolean isDescending) {
    var times = new long[Long.SIZE - Long.numberOfLeadingZeros(all) + 1];
    times[0] = from;
    for (int i = 1; i < times.length; i++) {
      long step = 1L << (i - 1);
      times[i] = isDescending ? from - step : from + step;
    }
    long[] keys = key(times);
    for (int i = 2; i < keys.length; i++) {
      if (keys[i - 1] != keys[0] && keys[i] != keys[i - 1]) {
        return 1L << (i - 1);
      }
    }
    return all;
  }

  /**
   * What rows of some times are grouped by. If a time has no key, as at the end of a type's range,
   * each gets one that no group is beyond. The error comes again if a row has such a time.
   */
  private long[] key(long[] times) {
    var columns = new Vector[scan.columns().size()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = Vector.allocate(scan.columnTypes().get(i).kind(), times.length);
      columns[i].setAllNull(times.length);
    }
    var values = new LongVector(times.length);
    System.arraycopy(times, 0, values.values(), 0, times.length);
    columns[timeColumn] = values;
    var rows = new Batch(columns, times.length);
    try {
      Vector keys = keyOf(groups.input(), groups.keys().get(key), rows);
      return Arrays.copyOf(((LongVector) keys).values(), times.length);
    } catch (OrreryException e) {
      if (!ValueErrors.isOfValue(e)) {
        throw e;
      }
      var keys = new long[times.length];
      Arrays.fill(keys, sort.keys().getFirst().isDescending() ? Long.MAX_VALUE : Long.MIN_VALUE);
      return keys;
    }
  }

  private Vector keyOf(PhysicalPlan plan, int column, Batch rows) {
    return switch (plan) {
      case PhysicalPlan.Filter filter -> keyOf(filter.input(), column, rows);
      case PhysicalPlan.HashJoin join -> keyOf(join.left(), column, rows);
      case PhysicalPlan.Project project ->
          switch (project.expressions().get(column)) {
            case Expr.Input(int index, var _) -> keyOf(project.input(), index, rows);
            case Expr.Call call -> {
              var inputs = new Vector[project.input().types().size()];
              int time = ((Expr.Input) source(call)).index();
              inputs[time] = keyOf(project.input(), time, rows);
              yield factory
                  .expressions()
                  .compile(call)
                  .evaluate(new Batch(inputs, rows.rowCount()), null, rows.rowCount());
            }
            default -> rows.column(timeColumn);
          };
      default -> rows.column(timeColumn);
    };
  }

  /** The first rows of the sort over what lies between a time and the end. */
  private RowStore first(long edge, boolean isDescending) {
    Comparison side = isDescending ? Comparison.GREATER : Comparison.LESS;
    List<Bound> bounds = new ArrayList<>(scan.bounds());
    Expr.Constant value = new Expr.Constant(edge, scan.columnTypes().get(timeColumn));
    bounds.add(new Bound(scan.columns().get(timeColumn), side, value));
    // A bound alone leaves out only whole blocks, and each device may have a block of that time.
    List<Expr> pair = List.of(new Expr.Input(timeColumn, value.type()), value);
    var conditions = new ArrayList<Expr>();
    conditions.add(
        new Expr.Call(
            sort.keys().getFirst().lessThan(),
            isDescending ? pair.reversed() : pair,
            BuiltinTypes.BOOL));
    conditions.addAll(scan.filter() == null ? List.of() : Exprs.conjuncts(scan.filter()));
    Expr filter = conditions.size() == 1 ? conditions.getFirst() : new Expr.And(conditions);
    PhysicalPlan input = with(sort.input(), scan.withBounds(bounds).withFilter(filter));
    var rows = new RowStore(sort.types());
    try (var top =
        new TopOperator(factory.create(input), sort, rowsNeeded, factory.context(), null)) {
      for (Batch batch = top.next(); batch != null; batch = top.next()) {
        rows.append(batch);
      }
    }
    return rows;
  }

  /** The same plan over another scan. */
  private PhysicalPlan with(PhysicalPlan plan, PhysicalPlan.TableScan newScan) {
    PhysicalPlan other = changed(plan, newScan);
    PlanMeasures measures = factory.context().measures();
    if (measures != null) {
      measures.join(other, plan);
    }
    return other;
  }

  private PhysicalPlan changed(PhysicalPlan plan, PhysicalPlan.TableScan newScan) {
    return switch (plan) {
      case PhysicalPlan.Project project ->
          new PhysicalPlan.Project(with(project.input(), newScan), project.expressions());
      case PhysicalPlan.Filter filter ->
          new PhysicalPlan.Filter(with(filter.input(), newScan), filter.condition());
      case PhysicalPlan.HashJoin join -> join.with(with(join.left(), newScan), join.right());
      case PhysicalPlan.HashAggregate aggregate ->
          new PhysicalPlan.HashAggregate(
              with(aggregate.input(), newScan),
              aggregate.keys(),
              aggregate.groupingSets(),
              aggregate.calls());
      default -> newScan;
    };
  }

  /** Whether the last row is of a group that no row before the edge belongs to. */
  private boolean isBeyond(RowStore rows, long edge) {
    SortKey key = sort.keys().getFirst();
    int last = rowsNeeded - 1;
    Vector keys = rows.columnOf(last, key.column());
    long found = ((LongVector) keys).getLong(RowStore.positionOf(last));
    return !keys.isNull(RowStore.positionOf(last))
        && (key.isDescending() ? found > edge : found < edge);
  }

  @Override
  public @Nullable Batch next() {
    if (found == null && instead == null) {
      RowStore rows = first();
      found = rows == null ? null : rows.reader();
      instead = rows == null ? whole.get() : null;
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
