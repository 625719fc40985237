package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.PlainOrder;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.scan.KeySources;

/**
 * A scan that a join keeps to a few frequent values of a column, as a tenant's name does. With
 * these values as its own condition, the scan finds its first rows in an order by an index.
 *
 * @param column of the scan; the join's left key
 */
record JoinedKeys(HashJoin join, TableScan scan, int column) {

  /** The join of a plan that keeps a scan to such values; null for none. */
  @SuppressWarnings("ReferenceEquality") // A table that is joined with itself has equal scans.
  static @Nullable JoinedKeys of(PhysicalPlan plan, TableScan scan) {
    if (plan instanceof HashJoin join && join.ifFew() instanceof FewOuterRows.Frequent) {
      HashJoin.Keys keys = join.alternatives().getFirst();
      List<KeySources.Source> sources = KeySources.of(join.left(), keys.left().getFirst());
      if (sources.size() == 1 && sources.getFirst().scan() == scan) {
        var joined = new JoinedKeys(join, scan, sources.getFirst().column());
        return joined.isListable() ? joined : null;
      }
    }
    if (plan instanceof PhysicalPlan.Spool) {
      return null;
    }
    for (PhysicalPlan input : Plans.inputs(plan)) {
      JoinedKeys below = of(input, scan);
      if (below != null) {
        return below;
      }
    }
    return null;
  }

  private boolean isListable() {
    SqlType type = scan.columnTypes().get(column);
    return ScanOrder.isKept(type)
        && ScanOrder.isSame(type, rightType())
        && (type.kind() == PhysicalKind.LONG
            || type == BuiltinTypes.UUID
            || ScanOrder.isSame(type, BuiltinTypes.TEXT));
  }

  private int rightKey() {
    return join.alternatives().getFirst().right().getFirst();
  }

  private SqlType rightType() {
    return join.right().types().get(rightKey());
  }

  /** The scan without the rows that have no partner; null unless the right rows are few. */
  @Nullable TableScan narrowed(OperatorFactory factory) {
    List<Object> values = rightValues(factory);
    if (values == null || values.isEmpty()) {
      return null;
    }
    var conditions = new ArrayList<Expr>();
    conditions.add(
        new Expr.In(new Expr.Input(column, scan.columnTypes().get(column)), values, false));
    if (scan.filter() != null) {
      conditions.add(scan.filter());
    }
    var bounds = new ArrayList<>(scan.bounds());
    if (values.size() == 1) {
      bounds.add(
          new TableScan.Bound(
              scan.columns().get(column),
              TableScan.Comparison.EQUAL,
              new Expr.Constant(values.getFirst(), rightType())));
    }
    return scan.withBounds(bounds)
        .withFilter(conditions.size() == 1 ? conditions.getFirst() : new Expr.And(conditions));
  }

  private @Nullable List<Object> rightValues(OperatorFactory factory) {
    var values = new TreeSet<Object>(PlainOrder::compare);
    int rowCount = 0;
    try (Operator rows = factory.create(join.right())) {
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        rowCount += batch.size();
        if (rowCount > FewOuterRows.Frequent.ROWS_MAX) {
          return null;
        }
        for (int i = 0; i < batch.size(); i++) {
          Object value = batch.column(rightKey()).get(batch.position(i));
          if (value != null) {
            values.add(value);
          }
        }
      }
    } catch (OrreryException e) {
      // The join fails too if it gets as far as that value.
      if (ValueErrors.isOfValue(e)) {
        return null;
      }
      throw e;
    }
    return List.copyOf(values);
  }
}
