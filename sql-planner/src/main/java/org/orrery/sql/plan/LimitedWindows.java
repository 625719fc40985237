package org.orrery.sql.plan;

import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.WindowFunction;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.plan.estimate.RowEstimates;
import org.orrery.sql.rule.PlanContext;

/**
 * Hands a LIMIT down below a window that has the query's order or the opposite one. If calls look
 * only a known number of rows ahead, the window's first rows depend only on the first rows of its
 * input. Its last rows depend only on the last ones if calls look a known number of rows back.
 */
final class LimitedWindows {

  /** Stands for any number of rows. */
  private static final long ALL = Long.MAX_VALUE;

  /** So many rows are sorted sooner than the first ones of their partitions are picked. */
  private static final double FEW_ROWS = 32;

  private final Expr count;

  /** Whether the peers of the last wanted row are wanted too. */
  private final boolean wantsPeers;

  /** Whether peers count as one row. */
  private final boolean isDense;

  private LimitedWindows(Expr count, boolean wantsPeers, boolean isDense) {
    this.isDense = isDense;
    this.count = count;
    this.wantsPeers = wantsPeers;
  }

  /** The limit, with a second limit below its window where that gives the same rows. */
  static PhysicalPlan of(PhysicalPlan.Limit limit) {
    Expr count = rowsNeeded(limit);
    PhysicalPlan input =
        count == null
            ? null
            : new LimitedWindows(count, false, false).limited(limit.input(), List.of());
    return input == null
        ? limit
        : new PhysicalPlan.Limit(input, limit.offset(), limit.fetch(), limit.tieKeys());
  }

  /** The input of a filter, with a limit below its window if the filter wants the first numbers. */
  static PhysicalPlan below(Expr condition, PhysicalPlan input, PlanContext context) {
    if (!(input instanceof PhysicalPlan.Window window)) {
      return input;
    }
    for (Expr conjunct : Exprs.conjuncts(condition)) {
      if (conjunct instanceof Expr.Call(FunctionDef function, List<Expr> sides, var _)
          && sides.size() == 2
          && isCounter(window, sides.getFirst())
          && Exprs.isKnownAtStart(sides.getLast())
          && isGiven(sides.getLast())
          && ScanOrder.isSame(BuiltinTypes.INT8, sides.getLast().type())
          && isUpperBound(context.ordering(function))) {
        Expr last = new Expr.Relabel(sides.getLast(), BuiltinTypes.INT8);
        Expr none = new Expr.Constant(0L, BuiltinTypes.INT8);
        FunctionDef less = context.comparison("<", BuiltinTypes.INT8, BuiltinTypes.INT8);
        var positive =
            new Expr.Case.When(new Expr.Call(less, List.of(none, last), BuiltinTypes.BOOL), last);
        var count = new Expr.Case(List.of(positive), none, BuiltinTypes.INT8);
        boolean isDense = function(window, sides.getFirst()) == WindowFunction.DENSE_RANK;
        if (!window.partition().isEmpty()
            && window.calls().size() == 1
            && hasManyLosers(window, context.estimates())) {
          FunctionDef atMost = context.comparison("<=", BuiltinTypes.INT8, BuiltinTypes.INT8);
          var test = new Expr.Call(atMost, List.of(sides.getFirst(), count), BuiltinTypes.BOOL);
          return new PhysicalPlan.Window(
              window.input(),
              window.partition(),
              window.order(),
              window.calls(),
              new PhysicalPlan.Window.First(count, test));
        }
        return Objects.requireNonNullElse(
            new LimitedWindows(count, true, isDense).limited(window, List.of()), input);
      }
    }
    return input;
  }

  /** Whether a search for the first rows of each partition may leave out enough rows to pay. */
  private static boolean hasManyLosers(PhysicalPlan.Window window, RowEstimates estimates) {
    List<Integer> keys = window.partition().stream().map(SortKey::column).toList();
    return estimates.rows(window.input()) > FEW_ROWS
        && !estimates.areNearlyUnique(window.input(), keys);
  }

  private static boolean isUpperBound(@Nullable Comparison comparison) {
    return comparison == Comparison.LESS
        || comparison == Comparison.LESS_OR_EQUAL
        || comparison == Comparison.EQUAL;
  }

  /** Whether a column of a window counts its rows, or its sets of peers. */
  private static boolean isCounter(PhysicalPlan.Window window, Expr column) {
    WindowFunction function = function(window, column);
    return function == WindowFunction.ROW_NUMBER
        || function == WindowFunction.RANK
        || function == WindowFunction.DENSE_RANK;
  }

  /** The window function that computes a column; null for aggregates and other columns. */
  private static @Nullable WindowFunction function(PhysicalPlan.Window window, Expr column) {
    int width = window.input().types().size();
    return column instanceof Expr.Input(int index, var _)
            && index >= width
            && window.calls().get(index - width).function().implementation()
                instanceof Implementation.Window(var function)
        ? function
        : null;
  }

  /** The sum of OFFSET and LIMIT, as a limit further down takes it; null when it is not known. */
  static @Nullable Expr rowsNeeded(PhysicalPlan.Limit limit) {
    Expr fetch = limit.fetch();
    Expr offset = limit.offset();
    if (!limit.tieKeys().isEmpty() || fetch == null || !isGiven(fetch)) {
      return null;
    }
    if (offset == null) {
      return fetch;
    }
    if (offset instanceof Expr.Constant(Long skipped, var _)
        && fetch instanceof Expr.Constant(Long kept, var type)) {
      return new Expr.Constant(sum(skipped, kept), type);
    }
    var none = new Expr.Constant(0L, BuiltinTypes.INT8);
    return isGiven(offset)
        ? call(
            Kernels.longs(LimitedWindows::sum),
            List.of(new Expr.Coalesce(List.of(offset, none), BuiltinTypes.INT8), fetch))
        : null;
  }

  private static boolean isGiven(Expr count) {
    return Exprs.isFixed(count) && Exprs.isSteady(count) && !Exprs.hasSubquery(count);
  }

  /** A negative count stays an error. */
  private static long sum(long more, long rows) {
    return rows < 0 || more < 0 ? rows : Math.min(rows, ALL - more) + more;
  }

  private static Expr call(ScalarKernel kernel, List<Expr> counts) {
    return new Expr.Call(
        FunctionDef.internal(
            0,
            "rows",
            counts.stream().map(Expr::type).toList(),
            BuiltinTypes.INT8,
            true,
            FunctionDef.Volatility.IMMUTABLE,
            kernel),
        counts,
        BuiltinTypes.INT8);
  }

  /**
   * A plan of which the first rows are wanted; null when it has no such window.
   *
   * @param order by which these rows are the first; empty when any rows will do
   */
  private @Nullable PhysicalPlan limited(PhysicalPlan plan, List<SortKey> order) {
    return switch (plan) {
      case PhysicalPlan.Sort sort when order.isEmpty() -> {
        PhysicalPlan input = limited(sort.input(), sort.keys());
        yield input == null ? null : new PhysicalPlan.Sort(input, sort.keys());
      }
      case PhysicalPlan.Project(PhysicalPlan below, List<Expr> outputs)
          when Each.none(outputs, Exprs::hasEffects) -> {
        PhysicalPlan input = limited(below, Each.mapped(order, key -> moved(key, outputs, below)));
        yield input == null ? null : new PhysicalPlan.Project(input, outputs);
      }
      case PhysicalPlan.Window window when suits(window, order) -> first(window, order);
      case PhysicalPlan.Window window -> last(window, order);
      default -> null;
    };
  }

  /** The first rows of a window; null when they depend on all rows. */
  private @Nullable PhysicalPlan first(PhysicalPlan.Window window, List<SortKey> order) {
    boolean withPeers = wantsPeers || order.size() > window.order().size();
    long ahead =
        window.calls().stream().mapToLong(call -> rowsAhead(call, window.input())).max().orElse(0);
    boolean isUnordered = window.order().isEmpty();
    // Without an order all rows are peers.
    boolean needsAll =
        isUnordered && (withPeers || window.calls().stream().anyMatch(LimitedWindows::readsPeers));
    if (ahead == ALL || needsAll) {
      return null;
    }
    if (withPeers || !window.partition().isEmpty()) {
      return atEnd(window, window.order(), ahead, order);
    }
    // Ties are peers, which a frame may hold.
    PhysicalPlan sorted =
        isUnordered ? window.input() : new PhysicalPlan.Sort(window.input(), window.order());
    var read = new PhysicalPlan.Limit(sorted, null, countAnd(ahead), window.order());
    var computed =
        new PhysicalPlan.Window(read, window.partition(), window.order(), window.calls());
    // The rows that are read only to be looked at must not take the place of a peer.
    return ahead == 0 ? computed : new PhysicalPlan.Limit(computed, null, count, List.of());
  }

  /** The last rows of a window; null when others are wanted, or they depend on all rows. */
  private @Nullable PhysicalPlan last(PhysicalPlan.Window window, List<SortKey> order) {
    List<SortKey> keys = order.subList(0, Math.min(order.size(), window.order().size()));
    List<SortKey> opposite = Each.mapped(window.order(), LimitedWindows::opposite);
    long behind =
        window.calls().stream().mapToLong(call -> rowsBehind(call, window.input())).max().orElse(0);
    if (keys.isEmpty()
        || !keys.equals(opposite.subList(0, keys.size()))
        || behind == ALL
        || Plans.hasEffects(window.input())) {
      return null;
    }
    return atEnd(window, keys, behind, order);
  }

  /** A window's first rows by some keys, with their ties, if calls look only so far beyond them. */
  private @Nullable PhysicalPlan atEnd(
      PhysicalPlan.Window window, List<SortKey> keys, long distance, List<SortKey> order) {
    var sorted = new PhysicalPlan.Sort(window.input(), keys);
    if (distance == 0) {
      return over(window, new PhysicalPlan.Limit(sorted, null, count, keys, isDense, null));
    }
    // A neighbour has only a part of its frame, and an expression might fail on the result: a
    // second limit drops it.
    if (window.partition().isEmpty()) {
      // Ties count as one row, so a neighbour ties with no wanted row.
      var read = new PhysicalPlan.Limit(sorted, null, countAnd(distance), keys, true, null);
      var computed = new PhysicalPlan.Sort(over(window, read), keys);
      return new PhysicalPlan.Limit(computed, null, count, keys, isDense, null);
    }
    // The window may get all rows. A limit with ties would sort these again.
    if (Pipelines.scan(window.input()) == null
        || order.stream().anyMatch(key -> key.column() < 0)) {
      return null;
    }
    var neighbours = new PhysicalPlan.Limit.Neighbours(window.partition(), distance);
    var read = new PhysicalPlan.Limit(sorted, null, count, keys, false, neighbours);
    return new PhysicalPlan.Limit(
        new PhysicalPlan.Sort(over(window, read), order), null, count, List.of());
  }

  private static PhysicalPlan over(PhysicalPlan.Window window, PhysicalPlan input) {
    return new PhysicalPlan.Window(input, window.partition(), window.order(), window.calls());
  }

  private static SortKey opposite(SortKey key) {
    return new SortKey(key.column(), key.lessThan(), !key.isDescending(), !key.nullsFirst());
  }

  /** The count of the wanted rows and some more. */
  private Expr countAnd(long more) {
    return more == 0 ? count : call(Kernels.longs(rows -> sum(more, rows)), List.of(count));
  }

  /** A key as a column of a projection's input; -1 when that has no such column. */
  private static SortKey moved(SortKey key, List<Expr> outputs, PhysicalPlan input) {
    int column = key.column() < 0 ? -1 : column(outputs.get(key.column()), input);
    return new SortKey(column, key.lessThan(), key.isDescending(), key.nullsFirst());
  }

  /** The column that an expression is, or a window's key that is computed in the same way. */
  private static int column(Expr value, PhysicalPlan plan) {
    if (value instanceof Expr.Input(int index, var _)) {
      return index;
    }
    if (plan instanceof PhysicalPlan.Window window
        && window.input() instanceof PhysicalPlan.Project(var _, List<Expr> outputs)
        && !Exprs.isVolatile(value)) {
      IntUnaryOperator below =
          i -> i < outputs.size() && outputs.get(i) instanceof Expr.Input(int at, var _) ? at : -1;
      for (SortKey key : window.order()) {
        if (KeptExpression.isSame(value, outputs.get(key.column()), below)) {
          return key.column();
        }
      }
    }
    return -1;
  }

  private static boolean suits(PhysicalPlan.Window window, List<SortKey> order) {
    int common = Math.min(order.size(), window.order().size());
    // The first rows of all partitions together begin each partition.
    return (window.partition().isEmpty() || common > 0)
        && order.subList(0, common).equals(window.order().subList(0, common))
        && !Plans.hasEffects(window.input());
  }

  /** Whether a call reads a frame that takes peers together. */
  private static boolean readsPeers(WindowCall call) {
    boolean readsFrame =
        !(call.function().implementation() instanceof Implementation.Window(var function))
            || function == WindowFunction.FIRST_VALUE
            || function == WindowFunction.LAST_VALUE
            || function == WindowFunction.NTH_VALUE;
    return readsFrame && call.frame().unit() != WindowFrame.Unit.ROWS;
  }

  /** How many rows after the current row a call may read, apart from the row's peers. */
  private static long rowsAhead(WindowCall call, PhysicalPlan input) {
    if (!(call.function().implementation() instanceof Implementation.Window(var function))) {
      return rowsAhead(call.frame());
    }
    return switch (function) {
      case ROW_NUMBER, RANK, DENSE_RANK -> 0;
      case FIRST_VALUE, LAST_VALUE, NTH_VALUE -> rowsAhead(call.frame());
      case LAG -> distance(call, input) == ALL ? ALL : 0;
      case LEAD -> distance(call, input);
      case NTILE, PERCENT_RANK, CUME_DIST -> ALL;
    };
  }

  private static long rowsAhead(WindowFrame<Expr> frame) {
    return switch (frame.end().kind()) {
      case UNBOUNDED_PRECEDING, OFFSET_PRECEDING, CURRENT_ROW -> 0;
      case OFFSET_FOLLOWING ->
          frame.unit() == WindowFrame.Unit.ROWS ? known(frame.end().offset()) : ALL;
      case UNBOUNDED_FOLLOWING -> ALL;
    };
  }

  /** How many rows before the current row a call may read, apart from the row's peers. */
  private static long rowsBehind(WindowCall call, PhysicalPlan input) {
    if (!(call.function().implementation() instanceof Implementation.Window(var function))) {
      return rowsBehind(call.frame());
    }
    return switch (function) {
      case FIRST_VALUE, LAST_VALUE, NTH_VALUE -> rowsBehind(call.frame());
      case LAG -> distance(call, input);
      case LEAD -> distance(call, input) == ALL ? ALL : 0;
      case ROW_NUMBER, RANK, DENSE_RANK, NTILE, PERCENT_RANK, CUME_DIST -> ALL;
    };
  }

  private static long rowsBehind(WindowFrame<Expr> frame) {
    return switch (frame.start().kind()) {
      case UNBOUNDED_FOLLOWING, OFFSET_FOLLOWING, CURRENT_ROW -> 0;
      case OFFSET_PRECEDING ->
          frame.unit() == WindowFrame.Unit.RANGE ? ALL : known(frame.start().offset());
      case UNBOUNDED_PRECEDING -> ALL;
    };
  }

  /** How far {@code lag} or {@code lead} looks. */
  private static long distance(WindowCall call, PhysicalPlan input) {
    if (call.arguments().size() == 1) {
      return 1;
    }
    return input instanceof PhysicalPlan.Project project
        ? known(project.expressions().get(call.arguments().get(1)))
        : ALL;
  }

  private static long known(@Nullable Expr rows) {
    return rows instanceof Expr.Constant(Long value, var _) && value >= 0 ? value : ALL;
  }
}
