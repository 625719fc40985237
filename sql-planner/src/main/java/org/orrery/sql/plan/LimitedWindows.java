package org.orrery.sql.plan;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SortKey;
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
  static PhysicalPlan of(PhysicalPlan.Limit limit) {
    Expr count = rowsNeeded(limit);
    PhysicalPlan input = count == null ? null : WindowEnds.first(limit.input(), List.of(), count);
    return input == null
        ? limit
        : new PhysicalPlan.Limit(input, limit.offset(), limit.fetch(), limit.tieKeys());
  }

  /** The input of a filter, with fewer rows below its window if the filter wants only some. */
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
            && (window.calls().size() == 1 || hasFewAhead(window))
            && hasManyLosers(window, context.estimates())) {
          FunctionDef atMost = context.comparison("<=", BuiltinTypes.INT8, BuiltinTypes.INT8);
          var test = new Expr.Call(atMost, List.of(sides.getFirst(), count), BuiltinTypes.BOOL);
          var first =
              new PhysicalPlan.Window(
                  window.input(),
                  window.partition(),
                  window.order(),
                  window.calls(),
                  new PhysicalPlan.Window.First(count, test));
          // Later rows have wrong results, on which another condition might fail.
          boolean isGuarded = window.calls().size() > 1 && Exprs.conjuncts(condition).size() > 1;
          return isGuarded ? new PhysicalPlan.Filter(first, conjunct) : first;
        }
        return Objects.requireNonNullElse(WindowEnds.upToRank(window, count, isDense), input);
      }
    }
    return WindowRanges.below(condition, window, context);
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
      return new Expr.Constant(WindowEnds.sum(skipped, kept), type);
    }
    var none = new Expr.Constant(0L, BuiltinTypes.INT8);
    return isGiven(offset)
        ? WindowEnds.sum(new Expr.Coalesce(List.of(offset, none), BuiltinTypes.INT8), fetch)
        : null;
  }

  private static boolean isGiven(Expr count) {
    return Exprs.isFixed(count) && Exprs.isSteady(count) && !Exprs.hasSubquery(count);
  }
}
