package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FirstOfKeys;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.Window;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.exec.top.WindowEnds;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.array.ArraySlices;
import org.orrery.sql.rule.PlanContext;

/**
 * Narrows a plan of which the newest or oldest few rows of each series are enough, where joins,
 * unions or windows hide the hypertable from its reader. Above each scan it puts a bound on {@code
 * dense_rank()} by series, whose rows are found without reading the others. A window on the way
 * asks for the further rows that its calls look at, and a second bound drops these again.
 *
 * <p>Dense ranks count times, not rows, so no tie is ever cut.
 */
final class FirstOfSeries {

  /** Smaller tables are read whole as fast. */
  private static final double TABLE_ROWS_MIN = 100_000;

  /** So are series with fewer rows for each wanted one. */
  private static final double ROWS_A_WANTED_ROW = 32;

  /** What a LIMIT is taken for if it is a parameter. */
  private static final long USUAL_LIMIT = 32;

  /**
   * How many rows of each series are wanted.
   *
   * @param value an int8 that is never NULL
   */
  record Count(Expr value, long likely) {
    private static final Count ONE = new Count(constant(1), 1);

    private static Count ofLimit(Expr rows) {
      if (rows instanceof Expr.Constant(var value, var _)) {
        return new Count(rows, value instanceof Long known ? known : Long.MAX_VALUE);
      }
      var given = new Expr.Coalesce(List.of(rows, constant(Long.MAX_VALUE)), BuiltinTypes.INT8);
      return new Count(given, USUAL_LIMIT);
    }
  }

  /** What lies between a reader and a scan, by how well it hides the scan. */
  private enum Passed {
    NOTHING,
    /** Also a condition with a subquery, which a scan does not test itself. */
    UNION,
    JOIN,
    WINDOW
  }

  /**
   * What the way down has met.
   *
   * @param more how many further times its windows look at
   * @param mayPad whether its windows have rows without a time where the reader has them
   */
  private record Way(Passed passed, long more, boolean mayPad) {
    Way past(Passed node) {
      return passed.compareTo(node) < 0 ? new Way(node, more, mayPad) : this;
    }
  }

  private final PlanContext context;
  private final SortKey order;
  private final Count count;

  /** A scan behind less than this has a short cut of the reader's own. */
  private final Passed hiding;

  private FirstOfSeries(PlanContext context, SortKey order, Count count, Passed hiding) {
    this.context = context;
    this.order = order;
    this.count = count;
    this.hiding = hiding;
  }

  /** A limit over a sort by a time, maybe behind what names series. */
  static PhysicalPlan.Limit of(PhysicalPlan.Limit limit, PlanContext context) {
    Expr count = LimitedWindows.rowsNeeded(limit);
    PhysicalPlan input =
        count == null ? null : sorted(limit.input(), Count.ofLimit(count), context);
    return input == null
        ? limit
        : new PhysicalPlan.Limit(input, limit.offset(), limit.fetch(), limit.tieKeys());
  }

  private static @Nullable PhysicalPlan sorted(
      PhysicalPlan plan, Count count, PlanContext context) {
    PhysicalPlan input = null;
    if (plan instanceof PhysicalPlan.Project project) {
      input = sorted(project.input(), count, context);
    } else if (plan instanceof PhysicalPlan.Sort(PhysicalPlan rows, List<SortKey> keys)) {
      for (int i = 0; i < keys.size() && input == null; i++) {
        input =
            new FirstOfSeries(context, keys.get(i), count, i == 0 ? Passed.WINDOW : Passed.JOIN)
                .narrowed(rows, columns(keys.subList(0, i)), 0);
      }
    }
    return input == null ? null : Plans.withInput(plan, input);
  }

  /** The sort of DISTINCT ON some keys. */
  static PhysicalPlan.Sort of(PhysicalPlan.Sort sort, List<Integer> keys, PlanContext context) {
    for (SortKey key : sort.keys()) {
      if (!keys.contains(key.column())) {
        PhysicalPlan input = ofOneRow(key, context).narrowed(sort.input(), keys, 0);
        return input == null ? sort : new PhysicalPlan.Sort(input, sort.keys());
      }
    }
    return sort;
  }

  /** Columns of groups that read arrays only as {@code (array_agg(v ORDER BY time))[1:3]}. */
  static PhysicalPlan.Project of(PhysicalPlan.Project plan, PlanContext context) {
    if (!(plan.input() instanceof PhysicalPlan.HashAggregate groups)
        || groups.calls().isEmpty()
        || groups.calls().getFirst().order().isEmpty()) {
      return plan;
    }
    SortKey key = groups.calls().getFirst().order().getFirst();
    long count = 0;
    for (int i = 0; i < groups.calls().size(); i++) {
      AggregateCall call = groups.calls().get(i);
      if (!FirstOfKeys.listsValues(call, groups.input())
          || call.filter() >= 0
          || call.isDistinct()
          || call.order().isEmpty()
          || !call.order().getFirst().equals(key)) {
        return plan;
      }
      for (Expr output : plan.expressions()) {
        count = Math.max(count, lastElementRead(output, groups.keys().size() + i));
      }
    }
    // For one element storage has a shorter way.
    Passed hiding = count > 1 ? Passed.NOTHING : Passed.WINDOW;
    PhysicalPlan input =
        new FirstOfSeries(context, key, Count.ofLimit(constant(Math.max(1, count))), hiding)
            .narrowed(groups.input(), groups.keys(), 0);
    return input == null
        ? plan
        : new PhysicalPlan.Project(Plans.withInput(groups, input), plan.expressions());
  }

  /** The last element that an expression reads of an array column; the greatest long for any. */
  private static long lastElementRead(Expr node, int column) {
    List<Expr> parts = Exprs.children(node);
    boolean isElement = node instanceof Expr.Subscript && parts.size() == 2;
    boolean isSlice =
        node instanceof Expr.Call call && ArraySlices.isOfOneDimension(call.function());
    if (isElement || isSlice) {
      Expr array = isElement ? parts.getLast() : parts.getFirst();
      Expr last = isElement ? parts.getFirst() : parts.getLast();
      if (array instanceof Expr.Input input
          && input.index() == column
          && last instanceof Expr.Constant(Long place, var _)
          && Each.all(parts, each -> each.equals(array) || each instanceof Expr.Constant)) {
        return place;
      }
    }
    return node instanceof Expr.Input input && input.index() == column
        ? Long.MAX_VALUE
        : parts.stream().mapToLong(each -> lastElementRead(each, column)).max().orElse(0);
  }

  /** Groups whose aggregates all come from one end, as {@code last(value, time)} does. */
  static PhysicalPlan.HashAggregate of(PhysicalPlan.HashAggregate groups, PlanContext context) {
    List<FirstOfKeys.Edge> edges = Each.mapped(groups.calls(), FirstOfKeys::edge);
    if (edges.isEmpty()
        || edges.getFirst().column() < 0
        || !Each.all(edges, edges.getFirst()::equals)
        || !TypeOrder.isOfLongs(groups.input().types().get(edges.getFirst().column()))
        || !Plans.has(groups.input(), Window.class::isInstance)) {
      return groups;
    }
    SortKey key =
        key(groups.input(), edges.getFirst().column(), edges.getFirst().isLast(), context);
    PhysicalPlan input = ofOneRow(key, context).narrowed(groups.input(), groups.keys(), 0);
    return input == null
        ? groups
        : new PhysicalPlan.HashAggregate(
            input, groups.keys(), groups.groupingSets(), groups.calls());
  }

  private static FirstOfSeries ofOneRow(SortKey key, PlanContext context) {
    return new FirstOfSeries(context, key, Count.ONE, Passed.WINDOW);
  }

  /** The input of a window whose reader drops the rows beyond a rank. */
  static PhysicalPlan inputOf(Window window, Count rank, PlanContext context) {
    if (window.order().isEmpty()) {
      return window.input();
    }
    PhysicalPlan input =
        new FirstOfSeries(context, window.order().getFirst(), rank, Passed.UNION)
            .narrowed(window.input(), columns(window.partition()), WindowEnds.rowsAhead(window));
    return input == null ? window.input() : input;
  }

  /** Windows above one whose reader drops the rows beyond a rank; null if they need all rows. */
  static @Nullable PhysicalPlan upToRank(
      Window top, Window ranking, Count rank, PlanContext context) {
    return ranking.order().isEmpty()
        ? null
        : new FirstOfSeries(context, ranking.order().getFirst(), rank, Passed.WINDOW)
            .narrowed(top, columns(ranking.partition()), 0);
  }

  private @Nullable PhysicalPlan narrowed(PhysicalPlan plan, List<Integer> keys, long more) {
    if (!TypeOrder.isOfLongs(plan.types().get(order.column()))) {
      return null;
    }
    var way = new Way(Passed.NOTHING, more, true);
    PhysicalPlan narrowed = narrowed(SeriesColumns.of(plan, keys, order.column()), way);
    if (narrowed == null || !Plans.isPure(plan) || !Plans.isClosed(plan)) {
      return null;
    }
    context.estimates().assume(narrowed, context.estimates().rows(plan));
    return narrowed;
  }

  private @Nullable PhysicalPlan narrowed(SeriesColumns series, Way way) {
    return switch (series.plan()) {
      case TableScan scan -> suits(scan, series, way) ? ranked(series, way.more) : null;
      case PhysicalPlan.Append union -> inParts(union, series, way.past(Passed.UNION));
      case Window window -> past(window, series, way);
      default -> {
        SeriesColumns below = series.padsTime() && !way.mayPad ? null : series.below();
        Way further =
            switch (series.plan()) {
              case PhysicalPlan.HashJoin _ -> way.past(Passed.JOIN);
              case PhysicalPlan.Filter _ -> way.past(Passed.UNION);
              default -> way;
            };
        PhysicalPlan input = below == null ? null : narrowed(below, further);
        yield input == null ? null : series.over(input);
      }
    };
  }

  private @Nullable PhysicalPlan inParts(PhysicalPlan.Append union, SeriesColumns series, Way way) {
    if (union.choice() != null) {
      return null;
    }
    var parts = new ArrayList<PhysicalPlan>();
    int narrowedCount = 0;
    for (PhysicalPlan part : union.inputs()) {
      PhysicalPlan narrowed = narrowed(series.in(part), way);
      parts.add(narrowed == null ? part : narrowed);
      narrowedCount += narrowed == null ? 0 : 1;
    }
    // Another part may have rows without a time.
    return narrowedCount > 0 && (way.mayPad || narrowedCount == parts.size())
        ? new PhysicalPlan.Append(parts, union.types(), null)
        : null;
  }

  /** Null unless the wanted rows are at an end of the window's partitions. */
  private @Nullable PhysicalPlan past(Window window, SeriesColumns series, Way way) {
    List<Integer> partition = columns(window.partition());
    SortKey own = window.order().isEmpty() ? null : window.order().getFirst();
    if (own == null
        || own.column() != series.time()
        || window.first() != null
        || !isOfPartitions(series, window)) {
      return null;
    }
    boolean isAlike = own.isDescending() == order.isDescending();
    long reach = isAlike ? WindowEnds.rowsAhead(window) : WindowEnds.rowsBehind(window);
    boolean mayPad = way.mayPad && isAlike == (own.nullsFirst() == order.nullsFirst());
    var further = new Way(Passed.WINDOW, WindowEnds.sum(reach, way.more), mayPad);
    var partitions = new SeriesColumns(window, new TreeSet<>(partition), series.time(), false);
    PhysicalPlan input = narrowed(partitions.in(window.input()), further);
    return input == null ? null : ranked(partitions.in(Plans.withInput(window, input)), way.more);
  }

  /**
   * Whether the wanted series are a window's partitions or unions of them, or are told apart only
   * by what is joined to whole partitions.
   */
  private static boolean isOfPartitions(SeriesColumns series, Window window) {
    List<Integer> partition = columns(window.partition());
    if (partition.containsAll(series.keys())) {
      return true;
    }
    var all = new ArrayList<>(partition);
    all.addAll(series.keys());
    if (Collections.max(all) >= window.input().types().size()) {
      return false;
    }
    SeriesColumns own =
        SeriesColumns.of(window.input(), partition, series.time()).wayDown().getLast();
    SeriesColumns wanted = SeriesColumns.of(window.input(), all, series.time()).wayDown().getLast();
    return own.isSame() && own.keys().equals(wanted.keys());
  }

  private boolean suits(TableScan scan, SeriesColumns series, Way way) {
    if (way.passed.compareTo(hiding) < 0
        || series.keys().isEmpty()
        || series.keys().contains(series.time())
        || scan.withRowIds()
        || !scan.table().isTime(scan.columns().get(series.time()))
        || scan.indexes().firstOf() != null
        || scan.indexes().asked().window() != null
        || !series.keys().stream().map(scan.columnTypes()::get).allMatch(FirstOfSeries::isName)) {
      return false;
    }
    double rows = context.rowsOf(scan.table().tableOid());
    return rows >= TABLE_ROWS_MIN
        && rows
            >= context.estimates().values(scan, List.copyOf(series.keys()))
                * ((double) count.likely + way.more)
                * ROWS_A_WANTED_ROW;
  }

  /** Whether no condition can tell equal values of a type apart. */
  private static boolean isName(SqlType type) {
    return TypeOrder.isOfLongs(type)
        || type == BuiltinTypes.UUID
        || ScanOrder.isSame(type, BuiltinTypes.TEXT);
  }

  /** The rows of each series that have one of the wanted times, or of so many more. */
  private PhysicalPlan ranked(SeriesColumns series, long more) {
    PhysicalPlan rows = series.plan();
    List<SqlType> types = rows.types();
    Expr last = more == 0 ? count.value : WindowEnds.sum(constant(more), count.value);
    FunctionDef atMost = context.comparison("<=", BuiltinTypes.INT8, BuiltinTypes.INT8);
    Expr test =
        new Expr.Call(
            atMost,
            List.of(new Expr.Input(types.size(), BuiltinTypes.INT8), last),
            BuiltinTypes.BOOL);
    var window =
        new Window(
            rows,
            series.keys().stream().map(each -> key(rows, each, false, context)).toList(),
            List.of(
                new SortKey(
                    series.time(), order.lessThan(), order.isDescending(), order.nullsFirst())),
            List.of(denseRank()),
            series.keys().isEmpty() ? null : new Window.First(last, test));
    return new PhysicalPlan.Project(
        new PhysicalPlan.Filter(window, test),
        IntStream.range(0, types.size())
            .<Expr>mapToObj(i -> new Expr.Input(i, types.get(i)))
            .toList());
  }

  private WindowCall denseRank() {
    FunctionDef function =
        context.catalog().functions().functions("dense_rank").stream()
            .filter(each -> Oids.isBuiltIn(each.oid()) && each.argumentTypes().isEmpty())
            .findFirst()
            .orElseThrow();
    return new WindowCall(
        function, List.of(), -1, List.of(), WindowFrame.byDefault(), BuiltinTypes.INT8);
  }

  private static SortKey key(
      PhysicalPlan plan, int column, boolean isDescending, PlanContext context) {
    SqlType type = plan.types().get(column);
    return new SortKey(column, context.comparison("<", type, type), isDescending, false);
  }

  private static List<Integer> columns(List<SortKey> keys) {
    return Each.mapped(keys, SortKey::column);
  }

  private static Expr constant(long value) {
    return new Expr.Constant(value, BuiltinTypes.INT8);
  }
}
