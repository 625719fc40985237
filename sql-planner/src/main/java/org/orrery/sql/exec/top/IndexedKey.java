package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.scan.KeySources;

/**
 * A column that is computed above joins, while an index of one of the joined tables has its
 * expression.
 *
 * @param scan of that table
 */
public record IndexedKey(PhysicalPlan.TableScan scan, KeptExpression kept) {

  /** What a column of a plan is; null for other columns. */
  public static @Nullable IndexedKey of(PhysicalPlan plan, int column) {
    if (plan instanceof PhysicalPlan.Filter filter) {
      return of(filter.input(), column);
    }
    if (!(plan instanceof PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs))) {
      return null;
    }
    return outputs.get(column) instanceof Expr.Input(int index, var _)
        ? of(input, index)
        : of(input, outputs.get(column));
  }

  @SuppressWarnings("ReferenceEquality") // A table that is joined with itself has equal scans.
  private static @Nullable IndexedKey of(PhysicalPlan input, Expr key) {
    PhysicalPlan.TableScan scan = null;
    var inSchema = new HashMap<Integer, Integer>();
    for (int column : Exprs.inputs(key)) {
      List<KeySources.Source> sources = KeySources.of(input, column);
      if (sources.size() != 1
          || !(sources.getFirst().scan() instanceof PhysicalPlan.TableScan source)
          || (scan != null && source != scan)) {
        return null;
      }
      scan = source;
      inSchema.put(column, source.columns().get(sources.getFirst().column()));
    }
    if (scan == null
        || scan.table().partitioning() != null
        || !ScanOrder.isKept(key.type())
        || with(input, scan, scan) == null) {
      return null;
    }
    for (KeptExpression kept : scan.indexes().kept()) {
      if (kept.is(key, i -> inSchema.getOrDefault(i, -1)) && hasAllRows(scan, kept.column())) {
        return new IndexedKey(scan, kept);
      }
    }
    return null;
  }

  /**
   * Whether a kept column has a value for each row of a scan. The key of a partial index is a CASE,
   * whose condition the scan itself must test.
   */
  private static boolean hasAllRows(PhysicalPlan.TableScan scan, int column) {
    List<Expr> tested = scan.filter() == null ? List.of() : Exprs.conjuncts(scan.filter());
    IntUnaryOperator inSchema = i -> i < scan.columns().size() ? scan.columns().get(i) : -1;
    for (KeptExpression kept : scan.indexes().kept()) {
      if (kept.column() == column && kept.value() instanceof Expr.Case partial) {
        for (Expr needed : Exprs.conjuncts(partial.whens().getFirst().condition())) {
          if (tested.stream().noneMatch(each -> KeptExpression.isSame(each, needed, inSchema))) {
            return false;
          }
        }
      }
    }
    return true;
  }

  /** The key's value for each row of the scan. */
  public PhysicalPlan values() {
    var row = new ArrayList<Expr>();
    for (int column = 0; column < kept.column(); column++) {
      int place = scan.columns().indexOf(column);
      row.add(
          place < 0
              ? new Expr.Constant(null, BuiltinTypes.BOOL)
              : new Expr.Input(place, scan.columnTypes().get(place)));
    }
    return new PhysicalPlan.Project(new PhysicalPlan.Project(scan, row), List.of(kept.value()));
  }

  /** The plan, which may now leave out the rows that have none of some values. */
  public PhysicalPlan narrowed(PhysicalPlan plan, List<Object> values) {
    SqlType type = kept.value().type();
    List<Expr> listed = values.stream().<Expr>map(value -> new Expr.Constant(value, type)).toList();
    SqlType array = BuiltinTypes.arrayOf(type);
    if (array == null) {
      return plan;
    }
    var bounds = new ArrayList<>(scan.bounds());
    bounds.add(
        new PhysicalPlan.TableScan.Bound(
            kept.column(),
            PhysicalPlan.TableScan.Comparison.ANY,
            new Expr.ArrayOf(listed, false, array)));
    return Objects.requireNonNull(with(plan, scan, scan.withBounds(bounds)));
  }

  /** A plan with another scan; null unless only filters, projections and joins are above that. */
  @SuppressWarnings("ReferenceEquality")
  private static @Nullable PhysicalPlan with(
      PhysicalPlan plan, PhysicalPlan scan, PhysicalPlan other) {
    if (plan == scan) {
      return other;
    }
    List<PhysicalPlan> inputs = Plans.inputs(plan);
    PhysicalPlan first = inputs.isEmpty() ? null : with(inputs.getFirst(), scan, other);
    if (plan instanceof PhysicalPlan.HashJoin join) {
      PhysicalPlan right = first == null ? with(join.right(), scan, other) : join.right();
      return right == null
          ? null
          : new PhysicalPlan.HashJoin(
              join.kind(),
              first == null ? join.left() : first,
              right,
              join.alternatives(),
              join.nullsMatch(),
              join.residual());
    }
    return first == null
        ? null
        : switch (plan) {
          case PhysicalPlan.Filter filter -> new PhysicalPlan.Filter(first, filter.condition());
          case PhysicalPlan.Project project ->
              new PhysicalPlan.Project(first, project.expressions());
          case PhysicalPlan.NestedLoop join ->
              new PhysicalPlan.NestedLoop(
                  join.kind(), first, join.right(), join.correlation(), join.condition());
          default -> null;
        };
  }
}
