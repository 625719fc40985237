package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.WindowFunction;
import org.orrery.sql.function.kernel.Kernels;

/**
 * Plans that compute only one end of a window's rows, in the window's order or the opposite one. If
 * calls look only a known number of rows ahead, the first rows depend only on the first rows of the
 * input. The last rows depend only on the last ones if calls look a known number of rows back.
 *
 * <p>Such a plan may give more rows than were asked for. Each has the right values, and no row that
 * is left out comes before one that is given.
 */
public final class WindowEnds {

  /** Stands for any number of rows. */
  private static final long ALL = Long.MAX_VALUE;

  private final Expr count;

  /** Whether the peers of the last wanted row are wanted too. */
  private final boolean wantsPeers;

  /** Whether peers count as one row. */
  private final boolean isDense;

  private WindowEnds(Expr count, boolean wantsPeers, boolean isDense) {
    this.isDense = isDense;
    this.count = count;
    this.wantsPeers = wantsPeers;
  }

  /**
   * The first rows of a window, maybe below projections and a sort; null when they depend on all
   * rows.
   *
   * @param order by which these rows are the first; empty for the plan's own order
   */
  public static @Nullable PhysicalPlan first(PhysicalPlan plan, List<SortKey> order, Expr count) {
    return new WindowEnds(count, false, false).limited(plan, order);
  }

  /** The rows of a window up to a rank, or a dense rank; null when they depend on all rows. */
  public static @Nullable PhysicalPlan upToRank(
      PhysicalPlan.Window window, Expr rank, boolean isDense) {
    return new WindowEnds(rank, true, isDense).limited(window, List.of());
  }

  /** A count of rows and some more, of which neither is known before the statement runs. */
  public static Expr sum(Expr more, Expr rows) {
    return call(Kernels.longs(WindowEnds::sum), List.of(more, rows));
  }

  /** A count of rows and some more. A negative count stays an error. */
  public static long sum(long more, long rows) {
    return rows < 0 || more < 0 ? rows : Math.min(rows, ALL - more) + more;
  }

  /** The greater of two counts of rows, which are not known before the statement runs. */
  public static Expr greater(Expr rows, Expr others) {
    return call(Kernels.longs((a, b) -> Math.max(a, b)), List.of(rows, others));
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
      case PhysicalPlan.Project project
          when Each.none(project.expressions(), Exprs::hasEffects) -> {
        PhysicalPlan input = limited(project.input(), orderBelow(project, order));
        yield input == null ? null : Plans.withInput(project, input);
      }
      case PhysicalPlan.Window window -> {
        List<SortKey> keys = inWordsOf(window, order);
        yield suits(window, keys) ? firstOf(window, keys) : lastOf(window, keys);
      }
      default -> null;
    };
  }

  /** The first rows of a window; null when they depend on all rows. */
  private @Nullable PhysicalPlan firstOf(PhysicalPlan.Window window, List<SortKey> order) {
    boolean withPeers = wantsPeers || order.size() > window.order().size();
    long ahead = rowsAhead(window);
    boolean isUnordered = window.order().isEmpty();
    // Without an order all rows are peers.
    boolean needsAll =
        isUnordered && (withPeers || window.calls().stream().anyMatch(WindowEnds::readsPeers));
    if (ahead == ALL || needsAll) {
      return null;
    }
    if (withPeers || !window.partition().isEmpty()) {
      // Rows that tie in a shorter order may be no peers in the window.
      boolean isShorter = wantsPeers && !order.isEmpty() && order.size() < window.order().size();
      return atEnd(window, isShorter ? order : window.order(), ahead, order);
    }
    // Ties are peers, which a frame may hold.
    PhysicalPlan read =
        isUnordered
            ? new PhysicalPlan.Limit(window.input(), null, countAnd(ahead), List.of())
            : withTies(window.input(), window.order(), countAnd(ahead), false);
    PhysicalPlan computed = over(window, read);
    // The rows that are read only to be looked at must not take the place of a peer.
    return ahead == 0 ? computed : new PhysicalPlan.Limit(computed, null, count, List.of());
  }

  /** The last rows of a window; null when others are wanted, or they depend on all rows. */
  private @Nullable PhysicalPlan lastOf(PhysicalPlan.Window window, List<SortKey> order) {
    List<SortKey> keys = order.subList(0, Math.min(order.size(), window.order().size()));
    List<SortKey> opposite = Each.mapped(window.order(), WindowEnds::opposite);
    long behind = rowsBehind(window);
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
    if (distance == 0) {
      return over(window, withTies(window.input(), keys, count, isDense));
    }
    // A neighbour has only a part of its frame, and an expression might fail on the result: a
    // second limit drops it.
    if (Each.all(window.partition(), key -> hasOneValue(window.input(), key.column()))) {
      // Ties count as one row, so a neighbour ties with no wanted row.
      PhysicalPlan read = withTies(window.input(), keys, countAnd(distance), true);
      var computed = new PhysicalPlan.Sort(over(window, read), keys);
      return new PhysicalPlan.Limit(computed, null, count, keys, isDense, null);
    }
    // The window may get all rows. A limit with ties would sort these again.
    if (wantsPeers
        || Pipelines.scan(window.input()) == null
        || order.stream().anyMatch(key -> key.column() < 0)) {
      return null;
    }
    var sorted = new PhysicalPlan.Sort(window.input(), keys);
    var neighbours = new PhysicalPlan.Limit.Neighbours(window.partition(), distance);
    var read = new PhysicalPlan.Limit(sorted, null, count, keys, false, neighbours);
    return new PhysicalPlan.Limit(
        new PhysicalPlan.Sort(over(window, read), order), null, count, List.of());
  }

  /** The first rows of a window's input with their ties. That input may have a window too. */
  private static PhysicalPlan withTies(
      PhysicalPlan input, List<SortKey> keys, Expr count, boolean isDense) {
    PhysicalPlan few = new WindowEnds(count, true, isDense).limited(input, keys);
    var sorted = new PhysicalPlan.Sort(few == null ? input : few, keys);
    return new PhysicalPlan.Limit(sorted, null, count, keys, isDense, null);
  }

  /**
   * The same order, with the window's own keys or their opposites where these sort alike. The place
   * of NULLs does not matter for a column that has none.
   */
  private static List<SortKey> inWordsOf(PhysicalPlan.Window window, List<SortKey> order) {
    var keys = new ArrayList<>(order);
    for (int i = 0; i < Math.min(keys.size(), window.order().size()); i++) {
      SortKey key = keys.get(i);
      SortKey own = window.order().get(i);
      SortKey alike = own.isDescending() == key.isDescending() ? own : opposite(own);
      if (key.column() == own.column()
          && OrderedScanOperator.mayOrder(window.input().types().get(own.column()))
          && (key.nullsFirst() == alike.nullsFirst() || isNotNull(window.input(), own.column()))) {
        keys.set(i, alike);
      }
    }
    return keys;
  }

  private static boolean isNotNull(PhysicalPlan plan, int column) {
    PhysicalPlan.TableScan scan = Pipelines.scan(plan);
    int read = Pipelines.scanColumn(plan, column);
    return scan != null
        && read >= 0
        && scan.table().columns().get(scan.columns().get(read)).isNotNull();
  }

  private static boolean hasOneValue(PhysicalPlan plan, int column) {
    PhysicalPlan.TableScan scan = Pipelines.scan(plan);
    int read = Pipelines.scanColumn(plan, column);
    return scan != null && read >= 0 && scan.isFixed(scan.columns().get(read));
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

  /** An order by columns of a projection's input; -1 stands for a key that it lacks. */
  public static List<SortKey> orderBelow(PhysicalPlan.Project project, List<SortKey> order) {
    return Each.mapped(order, key -> moved(key, project.expressions(), project.input()));
  }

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
  public static boolean readsPeers(WindowCall call) {
    boolean readsFrame =
        !(call.function().implementation() instanceof Implementation.Window(var function))
            || function == WindowFunction.FIRST_VALUE
            || function == WindowFunction.LAST_VALUE
            || function == WindowFunction.NTH_VALUE;
    return readsFrame && call.frame().unit() != WindowFrame.Unit.ROWS;
  }

  /** The most that {@link #rowsAhead(WindowCall, PhysicalPlan)} is for a window's calls. */
  public static long rowsAhead(PhysicalPlan.Window window) {
    return window.calls().stream()
        .mapToLong(call -> rowsAhead(call, window.input()))
        .max()
        .orElse(0);
  }

  /** How many rows after the current row a call may read, apart from the row's peers. */
  public static long rowsAhead(WindowCall call, PhysicalPlan input) {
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

  /** The most that {@link #rowsBehind(WindowCall, PhysicalPlan)} is for a window's calls. */
  public static long rowsBehind(PhysicalPlan.Window window) {
    return window.calls().stream()
        .mapToLong(call -> rowsBehind(call, window.input()))
        .max()
        .orElse(0);
  }

  /** How many rows before the current row a call may read, apart from the row's peers. */
  public static long rowsBehind(WindowCall call, PhysicalPlan input) {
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
    int column = call.arguments().get(1);
    return switch (input) {
      case PhysicalPlan.Project project -> known(project.expressions().get(column));
      case PhysicalPlan.Window below when column < below.input().types().size() ->
          distance(call, below.input());
      default -> ALL;
    };
  }

  private static long known(@Nullable Expr rows) {
    return rows instanceof Expr.Constant(Long value, var _) && value >= 0 ? value : ALL;
  }
}
