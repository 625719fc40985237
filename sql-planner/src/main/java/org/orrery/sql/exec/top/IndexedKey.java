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
 * A column that is computed above joins or for groups, while an index of one of the tables has its
 * expression.
 *
 * @param scan of that table
 */
public record IndexedKey(PhysicalPlan.TableScan scan, KeptExpression kept) {

  /** What a column of a plan is; null for other columns. */
  public static @Nullable IndexedKey of(PhysicalPlan plan, int column) {
    if (column < 0) {
      return null;
    }
    return switch (plan) {
      case PhysicalPlan.Filter filter -> of(filter.input(), column);
      case PhysicalPlan.Sort sort -> of(sort.input(), column);
      case PhysicalPlan.HashAggregate groups -> of(groups.input(), KeySources.key(groups, column));
      case PhysicalPlan.DistinctOn first -> of(first.input(), KeySources.key(first, column));
      case PhysicalPlan.Window window -> of(window.input(), KeySources.key(window, column));
      case PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs) ->
          outputs.get(column) instanceof Expr.Input(int index, var _)
              ? of(input, index)
              : of(input, outputs.get(column));
      default -> null;
    };
  }

  @SuppressWarnings("ReferenceEquality") // A table that is joined with itself has equal scans.
  private static @Nullable IndexedKey of(PhysicalPlan input, Expr key) {
    PhysicalPlan.TableScan scan = null;
    var inSchema = new HashMap<Integer, Integer>();
    // Equal values of other types, such as 1.0 and 1.00, may give different keys within a group.
    boolean areTexts = true;
    for (int column : Exprs.inputs(key)) {
      List<KeySources.Source> sources = KeySources.of(input, column);
      if (sources.size() != 1
          || !(sources.getFirst().scan() instanceof PhysicalPlan.TableScan source)
          || (scan != null && source != scan)) {
        return null;
      }
      scan = source;
      areTexts &= ScanOrder.isSame(input.types().get(column), BuiltinTypes.TEXT);
      inSchema.put(column, source.columns().get(sources.getFirst().column()));
    }
    if (scan == null
        || scan.table().partitioning() != null
        || !ScanOrder.isKept(key.type())
        || with(input, scan, scan, areTexts) == null) {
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
    return new PhysicalPlan.Project(new PhysicalPlan.Project(scan, row()), List.of(kept.value()));
  }

  /** The scan's columns in the places at which the kept expression reads them. */
  private List<Expr> row() {
    var row = new ArrayList<Expr>();
    for (int column = 0; column < kept.column(); column++) {
      int place = scan.columns().indexOf(column);
      row.add(
          place < 0
              ? new Expr.Constant(null, BuiltinTypes.BOOL)
              : new Expr.Input(place, scan.columnTypes().get(place)));
    }
    return row;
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
    PhysicalPlan found = scan.withBounds(bounds);
    // Storage may give further rows, and what is computed of a part of a group may fail.
    boolean hasGroups = with(plan, scan, scan, false) == null;
    return Objects.requireNonNull(with(plan, scan, hasGroups ? only(found, values) : found, true));
  }

  /** Just those of the scan's rows that have one of some values. */
  private PhysicalPlan only(PhysicalPlan found, List<Object> values) {
    List<Expr> wide = row();
    var outputs = new ArrayList<Expr>();
    for (SqlType type : scan.types()) {
      wide.add(new Expr.Input(outputs.size(), type));
      outputs.add(new Expr.Input(wide.size() - 1, type));
    }
    var isListed = new Expr.In(kept.value(), values, false);
    return new PhysicalPlan.Project(
        new PhysicalPlan.Filter(new PhysicalPlan.Project(found, wide), isListed), outputs);
  }

  /**
   * A plan with another scan; null unless only filters, projections and joins are above that, and
   * perhaps nodes that take rows together.
   */
  @SuppressWarnings("ReferenceEquality")
  private static @Nullable PhysicalPlan with(
      PhysicalPlan plan, PhysicalPlan scan, PhysicalPlan other, boolean mayGroup) {
    if (plan == scan) {
      return other;
    }
    List<PhysicalPlan> inputs = Plans.inputs(plan);
    PhysicalPlan first = inputs.isEmpty() ? null : with(inputs.getFirst(), scan, other, mayGroup);
    if (plan instanceof PhysicalPlan.HashJoin join) {
      PhysicalPlan right = first == null ? with(join.right(), scan, other, mayGroup) : join.right();
      return right == null ? null : join.with(first == null ? join.left() : first, right);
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
          default -> mayGroup ? grouping(plan, first) : null;
        };
  }

  private static @Nullable PhysicalPlan grouping(PhysicalPlan plan, PhysicalPlan input) {
    return switch (plan) {
      case PhysicalPlan.Sort sort -> new PhysicalPlan.Sort(input, sort.keys());
      case PhysicalPlan.HashAggregate groups ->
          new PhysicalPlan.HashAggregate(
              input, groups.keys(), groups.groupingSets(), groups.calls());
      case PhysicalPlan.DistinctOn first -> new PhysicalPlan.DistinctOn(input, first.keys());
      case PhysicalPlan.Window window ->
          new PhysicalPlan.Window(input, window.partition(), window.order(), window.calls());
      default -> null;
    };
  }
}
