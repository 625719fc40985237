package org.orrery.sql.table;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.Invariant;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TableTarget.Computed;
import org.orrery.storage.api.schema.TableSchema;

/**
 * The rows that a rewrite reads from a table's former storage, and the new storage that takes them.
 *
 * @param rows gives the new table's columns, then what the target's hidden columns are taken from
 */
record RewrittenRows(TableTarget target, PhysicalPlan rows) {

  /** The same rows with the hidden values that the former storage has, which are not computed. */
  RewrittenRows withKeysOf(TableSchema former) {
    PhysicalPlan wider = rows;
    var computed = new ArrayList<Computed>();
    for (Computed each : target.computed()) {
      int column = former.indexOf(target.schema().columns().get(each.column()).columnId());
      if (column < 0 || each.column() < target.columnTypes().size()) {
        computed.add(each);
      } else {
        var value = new Expr.Input(wider.types().size(), each.type());
        computed.add(new Computed(each.column(), each.type(), value, false, null));
        wider = withColumn(wider, column, each.type());
      }
    }
    return new RewrittenRows(target.computing(computed), wider);
  }

  /** A plan that reads a whole table, with a further stored column behind its own. */
  private static PhysicalPlan withColumn(PhysicalPlan plan, int column, SqlType type) {
    return switch (plan) {
      case PhysicalPlan.Project project ->
          new PhysicalPlan.Project(
              withColumn(project.input(), column, type),
              with(project.expressions(), new Expr.Input(project.input().types().size(), type)));
      case PhysicalPlan.Filter filter ->
          new PhysicalPlan.Filter(withColumn(filter.input(), column, type), filter.condition());
      case PhysicalPlan.TableScan scan when !scan.withRowIds() ->
          new PhysicalPlan.TableScan(
              scan.table(),
              with(scan.columns(), column),
              with(scan.columnTypes(), type),
              scan.bounds(),
              scan.filter(),
              scan.chunks(),
              false);
      default -> throw Invariant.broken("not the rows of one table: " + plan);
    };
  }

  private static <T> List<T> with(List<T> list, T last) {
    var longer = new ArrayList<>(list);
    longer.add(last);
    return longer;
  }
}
