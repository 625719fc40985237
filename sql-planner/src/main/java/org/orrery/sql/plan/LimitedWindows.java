package org.orrery.sql.plan;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.WindowFunction;

/**
 * Hands a LIMIT down below a window that has the query's order and no partitions. If no call looks
 * ahead, the window's first rows depend only on the first rows of its input.
 */
final class LimitedWindows {

  private final Expr count;

  private LimitedWindows(Expr count) {
    this.count = count;
  }

  /** The limit, with a second limit below its window where that gives the same rows. */
  static PhysicalPlan of(PhysicalPlan.Limit limit) {
    Expr count = rowsNeeded(limit);
    PhysicalPlan input =
        count == null ? null : new LimitedWindows(count).limited(limit.input(), List.of());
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
          && (sides.getLast() instanceof Expr.Constant || sides.getLast() instanceof Expr.Parameter)
          && ScanOrder.isSame(BuiltinTypes.INT8, sides.getLast().type())
          && isUpperBound(context.ordering(function))) {
        Expr last = new Expr.Relabel(sides.getLast(), BuiltinTypes.INT8);
        Expr none = new Expr.Constant(0L, BuiltinTypes.INT8);
        FunctionDef less = context.comparison("<", BuiltinTypes.INT8, BuiltinTypes.INT8);
        var positive =
            new Expr.Case.When(new Expr.Call(less, List.of(none, last), BuiltinTypes.BOOL), last);
        var count = new Expr.Case(List.of(positive), none, BuiltinTypes.INT8);
        return Objects.requireNonNullElse(
            new LimitedWindows(count).limited(window, List.of()), input);
      }
    }
    return input;
  }

  private static boolean isUpperBound(@Nullable Comparison comparison) {
    return comparison == Comparison.LESS
        || comparison == Comparison.LESS_OR_EQUAL
        || comparison == Comparison.EQUAL;
  }

  /** Whether a column of a window is the place of its row, or of the first of the row's peers. */
  private static boolean isCounter(PhysicalPlan.Window window, Expr column) {
    int width = window.input().types().size();
    return column instanceof Expr.Input(int index, var _)
        && index >= width
        && window.calls().get(index - width).function().implementation()
            instanceof Implementation.Window(var function)
        && (function == WindowFunction.ROW_NUMBER || function == WindowFunction.RANK);
  }

  private static @Nullable Expr rowsNeeded(PhysicalPlan.Limit limit) {
    Expr fetch = limit.fetch();
    if (!limit.tieKeys().isEmpty()) {
      return null;
    }
    if (limit.offset() == null) {
      return fetch instanceof Expr.Constant || fetch instanceof Expr.Parameter ? fetch : null;
    }
    return limit.offset() instanceof Expr.Constant(Long skipped, var _)
            && fetch instanceof Expr.Constant(Long kept, var type)
            && Math.min(skipped, kept) >= 0
            && skipped + kept >= 0
        ? new Expr.Constant(skipped + kept, type)
        : null;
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
          when outputs.stream().noneMatch(Exprs::hasEffects) -> {
        PhysicalPlan input =
            limited(below, order.stream().map(key -> moved(key, outputs)).toList());
        yield input == null ? null : new PhysicalPlan.Project(input, outputs);
      }
      case PhysicalPlan.Window window when suits(window, order) -> {
        // Ties are peers, which a frame may hold.
        var sorted = new PhysicalPlan.Sort(window.input(), window.order());
        var first = new PhysicalPlan.Limit(sorted, null, count, window.order());
        yield new PhysicalPlan.Window(first, List.of(), window.order(), window.calls());
      }
      default -> null;
    };
  }

  /** A key as a column of a projection's input; -1 when it is computed. */
  private static SortKey moved(SortKey key, List<Expr> outputs) {
    int column =
        key.column() >= 0 && outputs.get(key.column()) instanceof Expr.Input(int index, var _)
            ? index
            : -1;
    return new SortKey(column, key.lessThan(), key.isDescending(), key.nullsFirst());
  }

  private static boolean suits(PhysicalPlan.Window window, List<SortKey> order) {
    int common = Math.min(order.size(), window.order().size());
    return window.partition().isEmpty()
        && !window.order().isEmpty()
        && order.subList(0, common).equals(window.order().subList(0, common))
        && !Plans.hasEffects(window.input())
        && window.calls().stream().allMatch(call -> looksBack(call, window.input()));
  }

  /** Whether a call reads no row behind the current row's peers. */
  private static boolean looksBack(WindowCall call, PhysicalPlan input) {
    WindowFrame.BoundKind end = call.frame().end().kind();
    boolean endsHere = end == WindowFrame.BoundKind.CURRENT_ROW;
    if (!(call.function().implementation() instanceof Implementation.Window(var function))) {
      return endsHere;
    }
    return switch (function) {
      case ROW_NUMBER, RANK, DENSE_RANK -> true;
      case FIRST_VALUE, LAST_VALUE, NTH_VALUE -> endsHere;
      case LAG -> call.arguments().size() == 1 || isPositive(input, call.arguments().get(1));
      case LEAD, NTILE, PERCENT_RANK, CUME_DIST -> false;
    };
  }

  private static boolean isPositive(PhysicalPlan plan, int column) {
    return plan instanceof PhysicalPlan.Project project
        && project.expressions().get(column) instanceof Expr.Constant(Long value, var _)
        && value > 0;
  }
}
