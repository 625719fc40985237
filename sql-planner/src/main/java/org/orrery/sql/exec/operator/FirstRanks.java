package org.orrery.sql.exec.operator;

import java.util.ArrayList;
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
import org.orrery.sql.exec.plan.FirstOfKeys;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.Window;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.scan.NeighbourRows;
import org.orrery.sql.exec.scan.Pipelines;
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

  private FirstRanks() {}

  /** The operator of any window. */
  static Operator of(Window window, OperatorFactory factory) {
    Window.First first = window.first();
    // A subquery would make the shorter plans anew for each outer row.
    if (first == null || !factory.context().isParallelSafe() || !Plans.isPure(window.input())) {
      return new WindowOperator(window, factory);
    }
    var count = (long) Objects.requireNonNull(factory.expressions().valueOf(first.count()));
    if (window.calls().size() > 1) {
      long read = WindowEnds.sum(WindowEnds.rowsAhead(window), count);
      return new WindowOperator(
          window,
          factory,
          () -> {
            Operator few = atEndOfTime(window, read, factory);
            return few == null ? leading(window.input(), window, read, factory) : few;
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
      return factory.create(numbered);
    }
    if (count == 1) {
      var told = new Window(sort.input(), window.partition(), window.order(), window.calls());
      noteSubstitute(window, told, factory);
    }
    return new WindowOperator(
        window,
        factory,
        () -> {
          Operator few = count > 1 ? atEndOfTime(window, count, factory) : null;
          if (few == null) {
            few =
                WideRows.candidates(
                    sort,
                    groups,
                    count,
                    factory,
                    narrow -> winners(window, first, narrow, factory));
          }
          return few == null ? leading(sort.input(), window, count, factory) : few;
        });
  }

  /**
   * At least so many first rows of each partition, if these are a hypertable's series in the order
   * of its time, and long; else null. Storage knows the first row of each, which names them all.
   */
  private static @Nullable Operator atEndOfTime(
      Window window, long count, OperatorFactory factory) {
    PhysicalPlan input = window.input();
    if (!(JoinInRounds.belowProjections(input) instanceof PhysicalPlan.TableScan scan)
        || window.order().isEmpty()
        || count == 0
        || !factory.context().hasTables()
        || countsValues(window)) {
      return null;
    }
    SortKey order = window.order().getFirst();
    int time = Pipelines.scanColumn(input, order.column());
    List<Integer> keys = Each.mapped(groups(window), each -> Pipelines.scanColumn(input, each));
    if (time < 0
        || keys.contains(-1)
        || !scan.table().isTime(scan.columns().get(time))
        || scan.columnTypes().get(time).kind() != PhysicalKind.LONG
        || !(FirstOfKeys.below(scan, keys, time, order.isDescending(), order.nullsFirst())
            instanceof PhysicalPlan.TableScan told)
        || told.indexes().firstOf() == null) {
      return null;
    }
    var rows = new NeighbourRows(scan, keys, time, factory);
    boolean isBegun = false;
    try {
      long seriesMax = rows.tableRows() / ROWS_A_WANTED_ROW / count;
      if (rows.tableRows() < SharedInput.LARGE_ROWS_MIN
          || !rows.learn(
              new TableScanOperator(told, factory, TableScanOperator.splits(told, factory)),
              seriesMax)) {
        return null;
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

  /** Whether ties may make a window read more rows than its count and its calls' distances. */
  private static boolean countsValues(Window window) {
    return Each.any(window.calls(), call -> is(call, WindowFunction.DENSE_RANK))
        || (WindowEnds.rowsAhead(window) > 0
            && Each.any(window.calls(), call -> is(call, WindowFunction.RANK)));
  }

  private static List<Integer> groups(Window window) {
    return window.partition().stream().map(SortKey::column).toList();
  }

  private static Operator leading(
      PhysicalPlan input, Window window, long count, OperatorFactory factory) {
    if (window.order().isEmpty()
        || !LeadingRows.suits(input.types().get(window.order().getFirst().column()), count)) {
      return factory.create(input);
    }
    return leading(input, new Wanted(window, (int) count), factory);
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
          context.hasTables() ? Plans.tableRows(window.input(), context.access()) : 0,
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
