package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FirstOfKeys;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.Window;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.NeighbourRows;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.exec.stream.FilterOperator;
import org.orrery.sql.exec.stream.Restreamed;
import org.orrery.sql.exec.top.LeadingRows;
import org.orrery.sql.exec.top.WindowEnds;
import org.orrery.sql.exec.window.WindowOperator;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.WindowFunction;

/**
 * A window of which only the first rows of each partition are wanted; see {@link Window#first}.
 * These rows have the same numbers among any rows that include them, and all others get higher
 * ones. So the window may be given fewer rows.
 */
final class FirstRanks {

  /** Series with fewer rows for each wanted one are read whole, which all threads do. */
  private static final int ROWS_A_WANTED_ROW = 32;

  private final Window window;
  private final List<KeyFilter> filters;
  private final OperatorFactory factory;

  private FirstRanks(Window window, List<KeyFilter> filters, OperatorFactory factory) {
    this.window = window;
    this.filters = filters;
    this.factory = factory;
  }

  /**
   * The operator of any window.
   *
   * @param filters of partition keys; partitions that fail them may be left out
   */
  static Operator of(Window window, List<KeyFilter> filters, OperatorFactory factory) {
    var ranks = new FirstRanks(window, filters, factory);
    Window.First first = window.first();
    return first == null || !ranks.isWorthPlanning() || !Plans.isPure(window.input())
        ? new WindowOperator(window, factory, () -> ranks.rowsOf(window.input()))
        : ranks.start(first);
  }

  /** A subquery would make the shorter plans anew for the few rows of each outer row. */
  private boolean isWorthPlanning() {
    ExecutionContext context = factory.context();
    return context.isParallelSafe()
        || (context.hasTables()
            && Plans.isClosed(window)
            && Plans.tableRows(window, context) >= SharedInput.LARGE_ROWS_MIN);
  }

  private Operator rowsOf(PhysicalPlan plan) {
    return filters.isEmpty() ? factory.create(plan) : SharedInput.alone(plan, factory, filters);
  }

  private Operator start(Window.First first) {
    var count = (long) Objects.requireNonNull(factory.expressions().valueOf(first.count()));
    if (window.calls().size() > 1) {
      long read = WindowEnds.sum(WindowEnds.rowsAhead(window), count);
      return new WindowOperator(
          window,
          factory,
          () -> {
            Operator few = atEndOfTime(read);
            return few == null ? leading(window.input(), read) : few;
          });
    }
    List<Integer> groups = groups(window);
    var all =
        new PhysicalPlan.Sort(
            window.input(),
            Stream.concat(window.partition().stream(), window.order().stream()).toList());
    PhysicalPlan.Sort sort = count == 1 ? FirstOfKeys.of(all, groups) : all;
    if (count == 1 && is(window.calls().getFirst(), WindowFunction.ROW_NUMBER)) {
      PhysicalPlan numbered = withOnes(new PhysicalPlan.DistinctOn(sort, groups));
      noteSubstitute(window, numbered, factory);
      return rowsOf(numbered);
    }
    if (count == 1) {
      var told = new Window(sort.input(), window.partition(), window.order(), window.calls());
      noteSubstitute(window, told, factory);
    }
    return new WindowOperator(
        window,
        factory,
        () -> {
          Operator few = count > 1 ? atEndOfTime(count) : null;
          if (few == null && filters.isEmpty()) {
            few =
                WideRows.candidates(
                    sort,
                    groups,
                    count,
                    factory,
                    narrow -> winners(window, first, narrow, factory));
          }
          return few == null ? leading(sort.input(), count) : few;
        });
  }

  /**
   * At least so many first rows of each partition, if these are a hypertable's series in the order
   * of its time, and long; else null. Storage knows the first row of each, which names them all.
   */
  private @Nullable Operator atEndOfTime(long count) {
    PhysicalPlan input = window.input();
    if (!(JoinInRounds.belowProjections(input) instanceof PhysicalPlan.TableScan scan)
        || window.order().isEmpty()
        || count == 0
        || !factory.context().hasTables()) {
      return null;
    }
    SortKey order = window.order().getFirst();
    int time = Pipelines.scanColumn(input, order.column());
    List<Integer> keys = Each.mapped(groups(window), each -> Pipelines.scanColumn(input, each));
    if (time < 0
        || keys.contains(-1)
        || !scan.table().isTime(scan.columns().get(time))
        || scan.columnTypes().get(time).kind() != PhysicalKind.LONG
        || !(FirstOfKeys.below(
                ofSeries(scan, keys, time), keys, time, order.isDescending(), order.nullsFirst())
            instanceof PhysicalPlan.TableScan told)
        || told.indexes().firstOf() == null) {
      return null;
    }
    var rows = new NeighbourRows(scan, keys, time, factory);
    boolean isBegun = false;
    try {
      long seriesMax = rows.tableRows() / ROWS_A_WANTED_ROW / count;
      if (rows.tableRows() < SharedInput.LARGE_ROWS_MIN || !rows.learn(ends(told), seriesMax)) {
        return null;
      }
      if (countsValues(window)) {
        rows.countTimes();
      }
      rows.beginAtEnd(order.isDescending(), count);
      Operator projected = Restreamed.of(input, factory, _ -> rows);
      isBegun = true;
      return projected;
    } finally {
      if (!isBegun) {
        rows.close();
      }
    }
  }

  /**
   * A scan with all series of another. Storage would take each measured value that a condition
   * reads for a series of its own, so the conditions end before the first such one.
   */
  private static PhysicalPlan.TableScan ofSeries(
      PhysicalPlan.TableScan scan, List<Integer> keys, int time) {
    List<Expr> all = scan.filter() == null ? List.of() : Exprs.conjuncts(scan.filter());
    List<Expr> kept = all.stream().takeWhile(each -> !readsMeasure(each, scan, keys)).toList();
    if (kept.size() == all.size()) {
      return scan;
    }
    List<Integer> positions =
        Stream.concat(keys.stream(), Stream.of(time)).map(scan.columns()::get).toList();
    return scan.withBounds(Each.kept(scan.bounds(), each -> positions.contains(each.column())))
        .withFilter(kept.isEmpty() ? null : new Expr.And(kept))
        .withIndexes(scan.indexes().unasked());
  }

  private static boolean readsMeasure(
      Expr condition, PhysicalPlan.TableScan scan, List<Integer> keys) {
    var read = new BitSet();
    Exprs.addValueInputs(condition, read);
    keys.forEach(read::clear);
    return read.stream()
        .mapToObj(column -> scan.types().get(column).kind())
        .anyMatch(kind -> kind == PhysicalKind.DOUBLE || kind == PhysicalKind.NUMERIC);
  }

  private Operator ends(PhysicalPlan.TableScan told) {
    List<KeyFilter> ofScan = KeyFilter.moved(filters, i -> Pipelines.scanColumn(window.input(), i));
    ScanSplits splits = TableScanOperator.splits(told, factory, KeyFilter.ranges(ofScan, told));
    return new TableScanOperator(told, factory, splits, ofScan);
  }

  /** Whether ties may make a window read more rows than its count and its calls' distances. */
  private static boolean countsValues(Window window) {
    return Each.any(window.calls(), call -> is(call, WindowFunction.DENSE_RANK))
        || (WindowEnds.rowsAhead(window) > 0
            && Each.any(window.calls(), call -> is(call, WindowFunction.RANK)));
  }

  private static List<Integer> groups(Window window) {
    return window.partition().stream().map(SortKey::column).toList();
  }

  private Operator leading(PhysicalPlan input, long count) {
    if (window.order().isEmpty()
        || !LeadingRows.suits(input.types().get(window.order().getFirst().column()), count)) {
      return rowsOf(input);
    }
    var wanted = new Wanted(window, (int) count);
    return filters.isEmpty()
        ? leading(input, wanted, factory)
        : wanted.of(rowsOf(input), factory.context());
  }

  private static Operator leading(PhysicalPlan input, Wanted wanted, OperatorFactory factory) {
    UnionParts parts =
        SpreadScanOperator.hasNodes(factory.context()) ? UnionParts.of(input, factory) : null;
    if (parts != null) {
      return parts.rows(part -> leading(part, wanted, factory));
    }
    PhysicalPlan.TableScan scan = Pipelines.joinedScan(input);
    // A scan that is told to look first rows up needs no help.
    return scan != null && scan.indexes().firstOf() == null
        ? SpreadScanOperator.leading(input, wanted, factory)
        : wanted.of(factory.create(input), factory.context());
  }

  /** The first {@code count} rows of each partition of a window that {@link LeadingRows} suits. */
  record Wanted(Window window, int count) {

    /** Reads what {@link #over} has written. */
    static Wanted in(Window fragment) {
      var count = (Expr.Constant) Objects.requireNonNull(fragment.first()).count();
      return new Wanted(fragment, Math.toIntExact((long) Objects.requireNonNull(count.value())));
    }

    /** What another node is told. */
    Window over(PhysicalPlan input) {
      var first =
          new Window.First(
              new Expr.Constant((long) count, BuiltinTypes.INT8),
              new Expr.Constant(1L, BuiltinTypes.BOOL));
      return new Window(input, window.partition(), window.order(), List.of(), first);
    }

    LeadingRows of(Operator rows, ExecutionContext context) {
      return new LeadingRows(
          rows,
          window.input().types(),
          groups(window),
          window.order().getFirst(),
          count,
          context.hasTables() ? Plans.tableRows(window.input(), context) : 0,
          context);
    }
  }

  private static boolean is(WindowCall call, WindowFunction wanted) {
    return call.function().implementation() instanceof Implementation.Window(var function)
        && function == wanted;
  }

  private static PhysicalPlan withOnes(PhysicalPlan rows) {
    var outputs = new ArrayList<Expr>();
    rows.types().forEach(type -> outputs.add(new Expr.Input(outputs.size(), type)));
    outputs.add(new Expr.Constant(1L, BuiltinTypes.INT8));
    return new PhysicalPlan.Project(rows, outputs);
  }

  private static Operator winners(
      Window window, Window.First first, PhysicalPlan.Sort narrow, OperatorFactory factory) {
    var numbered =
        new Window(narrow.input(), window.partition(), window.order(), window.calls(), first);
    return new FilterOperator(factory.create(numbered), first.test(), factory.expressions());
  }

  private static void noteSubstitute(Window window, PhysicalPlan other, OperatorFactory factory) {
    if (factory.context().measures() != null) {
      factory.context().measures().substitute(window, other);
    }
  }
}
