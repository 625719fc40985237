package org.orrery.sql.plan;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FirstOfKeys;
import org.orrery.sql.exec.plan.FirstOfKeys.Edge;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.Window;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.exec.plan.WindowFrame.BoundKind;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.WindowFunction;
import org.orrery.sql.function.kernel.CanonicalValue;
import org.orrery.sql.rule.PlanContext;

/**
 * Windows whose calls give all rows of a partition what the rows at one of its ends have, as {@code
 * first_value} and {@code max} do. Any rows that include these give the same results, so a reader
 * that needs no other rows lets storage leave them out.
 */
final class EdgeWindows {

  /** The rows with the least or greatest value of a column, or with NULL there. */
  private record End(Edge edge, boolean nullsFirst) {}

  private EdgeWindows() {}

  /** The input of {@code time = max(time) OVER (PARTITION BY …)}; null for other conditions. */
  static @Nullable PhysicalPlan below(Expr conjunct, Window window, PlanContext context) {
    if (!(conjunct instanceof Expr.Call(FunctionDef function, List<Expr> sides, var _))
        || !context.isEquality(function)) {
      return null;
    }
    int width = window.input().types().size();
    for (int i = 0; i < window.calls().size(); i++) {
      WindowCall call = window.calls().get(i);
      End end = endOf(call, window);
      if (end != null
          && call.arguments().equals(List.of(end.edge.column()))
          && sides.contains(new Expr.Input(end.edge.column(), call.type()))
          && sides.contains(new Expr.Input(width + i, call.type()))) {
        return told(window);
      }
    }
    return null;
  }

  /** DISTINCT of nothing but the partitions' keys and such calls; other groups as they are. */
  static PhysicalPlan.HashAggregate of(PhysicalPlan.HashAggregate groups) {
    PhysicalPlan input = groups.calls().isEmpty() ? told(groups.input(), groups.keys()) : null;
    return input == null ? groups : (PhysicalPlan.HashAggregate) Plans.withInput(groups, input);
  }

  private static @Nullable PhysicalPlan told(PhysicalPlan plan, Collection<Integer> read) {
    if (plan instanceof PhysicalPlan.Project(PhysicalPlan below, List<Expr> outputs)) {
      var inputs = new TreeSet<Integer>();
      read.forEach(column -> inputs.addAll(Exprs.inputs(outputs.get(column))));
      PhysicalPlan input = told(below, inputs);
      return input == null || !Plans.isPure(plan) ? null : Plans.withInput(plan, input);
    }
    return plan instanceof Window window
            && read.stream().allMatch(column -> isOfPartition(window, column))
        ? told(window)
        : null;
  }

  private static boolean isOfPartition(Window window, int column) {
    return column >= window.input().types().size()
        || (Each.any(window.partition(), key -> key.column() == column)
            && !CanonicalValue.isLoose(window.types().get(column)));
  }

  /** The window over scans that may give only the rows at its end; null if it has no one end. */
  private static @Nullable PhysicalPlan told(Window window) {
    End end = window.calls().isEmpty() ? null : endOf(window.calls().getFirst(), window);
    if (end == null
        || window.partition().isEmpty()
        || !Each.all(window.calls(), call -> end.equals(endOf(call, window)))
        || !Plans.isPure(window)) {
      return null;
    }
    List<Integer> keys = Each.mapped(window.partition(), SortKey::column);
    return Plans.withInput(
        window,
        FirstOfKeys.below(
            window.input(), keys, end.edge.column(), end.edge.isLast(), end.nullsFirst));
  }

  /** The end that gives all rows of a partition the result of a call; null for none. */
  private static @Nullable End endOf(WindowCall call, Window window) {
    WindowFrame<Expr> frame = call.frame();
    if (call.filter() >= 0 || frame.exclusion() != WindowFrame.Exclusion.NO_OTHERS) {
      return null;
    }
    // Without an order, all rows are peers of the current one.
    boolean areAllPeers = window.order().isEmpty() && frame.unit() != WindowFrame.Unit.ROWS;
    boolean startsAtRow = frame.start().kind() == BoundKind.CURRENT_ROW;
    boolean endsAtRow = frame.end().kind() == BoundKind.CURRENT_ROW;
    boolean hasFirst = frame.start().kind() == BoundKind.UNBOUNDED_PRECEDING;
    boolean hasLast = frame.end().kind() == BoundKind.UNBOUNDED_FOLLOWING;
    if (!(call.function().implementation() instanceof Implementation.Window(var function))) {
      Edge edge = FirstOfKeys.edge(call.function(), call.arguments());
      return hasFirst && (hasLast || (endsAtRow && areAllPeers)) && edge.column() >= 0
          ? new End(edge, false)
          : null;
    }
    boolean isFirst = function == WindowFunction.FIRST_VALUE && hasFirst && (hasLast || endsAtRow);
    boolean isLast = function == WindowFunction.LAST_VALUE && hasLast && (hasFirst || startsAtRow);
    if (window.order().isEmpty() || !(isFirst || isLast)) {
      return null;
    }
    SortKey key = window.order().getFirst();
    return new End(
        new Edge(key.column(), key.isDescending() == isFirst), key.nullsFirst() == isFirst);
  }
}
