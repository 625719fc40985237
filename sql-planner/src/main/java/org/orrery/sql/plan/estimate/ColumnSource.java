package org.orrery.sql.plan.estimate;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.scan.KeySources;

/**
 * Where the values of a column come from: a table scan, or else the node that makes them.
 *
 * @param column in the output of {@code plan}
 */
public record ColumnSource(PhysicalPlan plan, int column) {

  /** Follows a column of a plan down, as far as operators pass its values on. */
  public static ColumnSource of(PhysicalPlan plan, int column) {
    return switch (plan) {
      case PhysicalPlan.Filter filter -> of(filter.input(), column);
      case PhysicalPlan.Sort sort -> of(sort.input(), column);
      case PhysicalPlan.Spool spool -> of(spool.input(), column);
      case PhysicalPlan.Project project -> {
        ColumnSource below = of(project.input(), project.expressions().get(column));
        yield below == null ? new ColumnSource(plan, column) : below;
      }
      case PhysicalPlan.HashAggregate groups when column < groups.keys().size() ->
          of(groups.input(), groups.keys().get(column));
      case PhysicalPlan.Window window when KeySources.key(window, column) >= 0 ->
          of(window.input(), column);
      case PhysicalPlan.DistinctOn first when first.keys().contains(column) ->
          of(first.input(), column);
      case PhysicalPlan.HashJoin join ->
          of(join.kind(), List.of(join.left(), join.right()), column);
      case PhysicalPlan.NestedLoop join ->
          of(join.kind(), List.of(join.left(), join.right()), column);
      default -> new ColumnSource(plan, column);
    };
  }

  /** The source of an expression over a plan; null unless the expression is a column. */
  public static @Nullable ColumnSource of(PhysicalPlan input, Expr expression) {
    return switch (expression) {
      case Expr.Input(int index, var _) -> of(input, index);
      case Expr.Relabel(Expr operand, var _) -> of(input, operand);
      // The key of a citext has as many different values as the column.
      case Expr.Call call
          when call.function().name().equals("lower")
              && call.arguments().getFirst() instanceof Expr.Relabel(Expr operand, var _)
              && operand.type() == BuiltinTypes.CITEXT ->
          of(input, operand);
      default -> null;
    };
  }

  private static ColumnSource of(PhysicalPlan.JoinKind kind, List<PhysicalPlan> sides, int column) {
    if (kind == PhysicalPlan.JoinKind.RIGHT_SEMI || kind == PhysicalPlan.JoinKind.RIGHT_ANTI) {
      return of(sides.getLast(), column);
    }
    int width = width(sides.getFirst());
    return column < width ? of(sides.getFirst(), column) : of(sides.getLast(), column - width);
  }

  /**
   * A plan's columns, counted without listing their types, which in a long chain of joins adds up.
   */
  private static int width(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.HashJoin join when join.kind().givesPairs() ->
          width(join.left()) + width(join.right());
      case PhysicalPlan.Project project -> project.expressions().size();
      case PhysicalPlan.Filter filter -> width(filter.input());
      default -> plan.types().size();
    };
  }
}
