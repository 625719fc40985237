package org.orrery.sql.plan.bounds;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.rule.PlanContext;

/**
 * Bounds that hold for a whole OR. When every branch bounds a column from below, the least of these
 * values bounds the column; likewise from above. So {@code (at, id) > ($1, $2)} starts a scan at
 * {@code $1}, and two ranges of time leave out the chunks before and after both. When every branch
 * gives a column one value, these values are a list.
 */
public record BranchBounds(PlanContext context) {

  /** The expression that chooses among the values grows with the square of their number. */
  public static final int BRANCHES_MAX = 8;

  /** The bounds around all branches, given the bounds of each. */
  List<Bound> around(List<List<Bound>> branches) {
    List<Bound> bounds = new ArrayList<>();
    for (int column : branches.getFirst().stream().mapToInt(Bound::column).distinct().toArray()) {
      List<Expr> values = values(branches, column, EnumSet.of(Comparison.EQUAL));
      SqlType array = values.isEmpty() ? null : BuiltinTypes.arrayOf(values.getFirst().type());
      if (array != null && !values.getFirst().type().isArray()) {
        bounds.add(new Bound(column, Comparison.ANY, new Expr.ArrayOf(values, false, array)));
      } else if (branches.size() <= BRANCHES_MAX) {
        add(branches, column, Comparison.GREATER, Comparison.GREATER_OR_EQUAL, bounds);
        add(branches, column, Comparison.LESS, Comparison.LESS_OR_EQUAL, bounds);
      }
    }
    return bounds;
  }

  private void add(
      List<List<Bound>> branches,
      int column,
      Comparison open,
      Comparison closed,
      List<Bound> bounds) {
    List<Expr> values = values(branches, column, EnumSet.of(open, closed, Comparison.EQUAL));
    SqlType type = values.isEmpty() ? null : values.getFirst().type();
    // Storage finds equal values of these types, but in an order of its own.
    if (type != null && !ScanOrder.isFoundByBytes(type) && !TypeOrder.isUnsigned(type)) {
      bounds.add(
          new Bound(column, closed, outermost(values, open == Comparison.GREATER ? "<=" : ">=")));
    }
  }

  /**
   * What the branches compare a column with; nothing unless each has a value, and all are of one
   * type.
   */
  private static List<Expr> values(
      List<List<Bound>> branches, int column, Set<Comparison> comparisons) {
    Set<Expr> values = new LinkedHashSet<>();
    for (List<Bound> branch : branches) {
      Optional<Bound> bound =
          branch.stream()
              .filter(each -> each.column() == column && comparisons.contains(each.comparison()))
              .findFirst();
      if (bound.isEmpty()) {
        return List.of();
      }
      values.add(bound.get().value());
    }
    return values.stream().map(Expr::type).distinct().count() == 1
        ? List.copyOf(values)
        : List.of();
  }

  /** The least or the greatest of some values. NULL does not count: its branch has no rows. */
  private Expr outermost(List<Expr> values, String symbol) {
    SqlType type = values.getFirst().type();
    List<Expr.Case.When> whens = new ArrayList<>();
    for (int i = 0; i < values.size() - 1; i++) {
      FunctionDef comparison = context.comparison(symbol, type, type);
      List<Expr> conditions = new ArrayList<>(List.of(new Expr.IsNull(values.get(i), true)));
      for (Expr later : values.subList(i + 1, values.size())) {
        Expr isOuter = new Expr.Call(comparison, List.of(values.get(i), later), BuiltinTypes.BOOL);
        conditions.add(new Expr.Or(List.of(isOuter, new Expr.IsNull(later, false))));
      }
      whens.add(new Expr.Case.When(new Expr.And(conditions), values.get(i)));
    }
    return whens.isEmpty() ? values.getFirst() : new Expr.Case(whens, values.getLast(), type);
  }
}
