package org.orrery.sql.exec.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;

/** Where columns of plans come from unchanged. */
public final class PlanColumns {

  private PlanColumns() {}

  /**
   * A column of a table.
   *
   * @param scan what reads it
   * @param position in the table's schema
   */
  public record Origin(TableScan scan, int position) {}

  /** The column of a table that a column of a plan is; null when it is something else. */
  static @Nullable Origin origin(PhysicalPlan plan, int column) {
    return origin(plan, column, false);
  }

  /** The same, also through unions of tables, of which the first stands for all. */
  public static @Nullable Origin firstOrigin(PhysicalPlan plan, int column) {
    return origin(plan, column, true);
  }

  private static @Nullable Origin origin(PhysicalPlan plan, int column, boolean inUnions) {
    return switch (plan) {
      case TableScan scan ->
          column < scan.columns().size() ? new Origin(scan, scan.columns().get(column)) : null;
      case PhysicalPlan.Filter filter -> origin(filter.input(), column, inUnions);
      case PhysicalPlan.Sort sort -> origin(sort.input(), column, inUnions);
      case PhysicalPlan.Project project ->
          project.expressions().get(column) instanceof Expr.Input(int below, var _)
              ? origin(project.input(), below, inUnions)
              : null;
      case PhysicalPlan.HashJoin join -> {
        int width = join.left().types().size();
        boolean isLeft = join.kind().givesPairs() ? column < width : join.kind().givesLeft();
        yield isLeft
            ? origin(join.left(), column, inUnions)
            : origin(join.right(), join.kind().givesPairs() ? column - width : column, inUnions);
      }
      case PhysicalPlan.Append(List<PhysicalPlan> inputs, var _, var _)
          when inUnions
              && !inputs.isEmpty()
              && inputs.stream().skip(1).allMatch(each -> origin(each, column, true) != null) ->
          origin(inputs.getFirst(), column, true);
      default -> null;
    };
  }

  /** Whether one scan reads both columns; a table may be joined with itself by equal ones. */
  @SuppressWarnings("ReferenceEquality") // equal scans are two all the same
  static boolean isSameScan(@Nullable Origin a, @Nullable Origin b) {
    return a != null && b != null && a.scan() == b.scan();
  }

  /** The column of a node that a column of a plan over it is; -1 when it is something else. */
  static int below(PhysicalPlan plan, int column, PhysicalPlan node) {
    if (plan.equals(node)) {
      return column;
    }
    return switch (plan) {
      case PhysicalPlan.Filter filter -> below(filter.input(), column, node);
      case PhysicalPlan.Sort sort -> below(sort.input(), column, node);
      case PhysicalPlan.Project project ->
          project.expressions().get(column) instanceof Expr.Input(int below, var _)
              ? below(project.input(), below, node)
              : -1;
      default -> -1;
    };
  }
}
