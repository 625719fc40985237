package org.orrery.sql.plan;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.top.LeadingRows;
import org.orrery.sql.exec.top.WindowEnds;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.WindowFunction;
import org.orrery.sql.plan.estimate.RowEstimates;
import org.orrery.sql.rule.PlanContext;

/**
 * Hands a LIMIT, or a bound on the numbers of a window's rows, down below that window; see {@link
 * WindowEnds}.
 */
final class LimitedWindows {

  /** So many rows are sorted sooner than the first ones of their partitions are picked. */
  private static final double FEW_ROWS = 32;

  private LimitedWindows() {}

  /** The limit, with a second limit below its window where that gives the same rows. */
  static PhysicalPlan of(PhysicalPlan.Limit limit, PlanContext context) {
    Expr count = rowsNeeded(limit);
    PhysicalPlan input = count == null ? null : WindowEnds.first(limit.input(), List.of(), count);
    return input == null
        ? FirstOfSeries.of(limit, context)
        : new PhysicalPlan.Limit(input, limit.offset(), limit.fetch(), limit.tieKeys());
  }

  /** The input of a filter, with fewer rows below its window if the filter wants only some. */
  static PhysicalPlan below(Expr condition, PhysicalPlan input, PlanContext context) {
    if (!(input instanceof PhysicalPlan.Window window)) {
      return input;
    }
    for (Expr conjunct : Exprs.conjuncts(condition)) {
      PhysicalPlan bounded = upToBound(conjunct, condition, window, context);
      bounded = bounded == null ? EdgeWindows.below(conjunct, window, context) : bounded;
      if (bounded != null) {
        return bounded;
      }
    }
    return WindowRanges.below(condition, window, context);
  }

  /** Null unless a conjunct bounds the numbers that the window, or one right below, gives. */
  private static @Nullable PhysicalPlan upToBound(
      Expr conjunct, Expr condition, PhysicalPlan.Window top, PlanContext context) {
    RankBound bound = RankBound.of(conjunct, context);
    if (bound == null) {
      return null;
    }
    Expr.Input counter = bound.counter();
    PhysicalPlan.Window ranking = computing(top, counter.index());
    if (!isCounter(ranking, counter)) {
      return null;
    }
    Expr count = bound.count().value();
    if (counter.index() < top.input().types().size()) {
      return FirstOfSeries.upToRank(top, ranking, bound.count(), context);
    }
    if (top.partition().isEmpty()
        || (top.calls().size() > 1 && !hasFewAhead(top))
        || !hasManyLosers(top, context.estimates())) {
      return Objects.requireNonNullElse(
          WindowEnds.upToRank(top, count, isDense(top, counter)), top);
    }
    FunctionDef atMost = context.comparison("<=", BuiltinTypes.INT8, BuiltinTypes.INT8);
    var test = new Expr.Call(atMost, List.of(counter, count), BuiltinTypes.BOOL);
    var first =
        new PhysicalPlan.Window(
            FirstOfSeries.inputOf(top, bound.count(), context),
            top.partition(),
            top.order(),
            top.calls(),
            new PhysicalPlan.Window.First(count, test));
    // Later rows have wrong results, on which another condition might fail.
    boolean isGuarded = top.calls().size() > 1 && Exprs.conjuncts(condition).size() > 1;
    return isGuarded ? new PhysicalPlan.Filter(first, conjunct) : first;
  }

  /** The window that computes a column, among those that lie on each other; else the lowest. */
  private static PhysicalPlan.Window computing(PhysicalPlan.Window window, int column) {
    return window.input() instanceof PhysicalPlan.Window below && column < below.types().size()
        ? computing(below, column)
        : window;
  }

  /** Whether a first row, and those that calls read after it, can be picked before a sort. */
  private static boolean hasFewAhead(PhysicalPlan.Window window) {
    return !window.order().isEmpty()
        && LeadingRows.suits(
            window.input().types().get(window.order().getFirst().column()),
            WindowEnds.sum(WindowEnds.rowsAhead(window), 1));
  }

  /** Whether a search for the first rows of each partition may leave out enough rows to pay. */
  private static boolean hasManyLosers(PhysicalPlan.Window window, RowEstimates estimates) {
    List<Integer> keys = window.partition().stream().map(SortKey::column).toList();
    return estimates.rows(window.input()) > FEW_ROWS
        && !estimates.areNearlyUnique(window.input(), keys);
  }

  /** Whether a column of a window counts its rows, or its sets of peers. */
  private static boolean isCounter(PhysicalPlan.Window window, Expr.Input column) {
    int call = column.index() - window.input().types().size();
    return call >= 0 && isCounter(window.calls().get(call).function());
  }

  /** Whether a function of windows is such. */
  static boolean isCounter(FunctionDef function) {
    return function.implementation() instanceof Implementation.Window(var kind)
        && (kind == WindowFunction.ROW_NUMBER
            || kind == WindowFunction.RANK
            || kind == WindowFunction.DENSE_RANK);
  }

  private static boolean isDense(PhysicalPlan.Window window, Expr.Input counter) {
    WindowCall call = window.calls().get(counter.index() - window.input().types().size());
    return call.function().implementation() instanceof Implementation.Window(var kind)
        && kind == WindowFunction.DENSE_RANK;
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
      return new Expr.Constant(WindowEnds.sum(skipped, kept), type);
    }
    var none = new Expr.Constant(0L, BuiltinTypes.INT8);
    return isGiven(offset)
        ? WindowEnds.sum(new Expr.Coalesce(List.of(offset, none), BuiltinTypes.INT8), fetch)
        : null;
  }

  /** Whether a count is the same throughout an execution. */
  static boolean isGiven(Expr count) {
    return Exprs.isFixed(count) && Exprs.isSteady(count) && !Exprs.hasSubquery(count);
  }
}
