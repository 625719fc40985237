package org.orrery.sql.exec.list;

import java.util.List;
import java.util.TreeMap;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.rows.KeyTable;

/**
 * Finds out whether a subquery's outer values repeat so often that one remembered run for each
 * costs less than lists do.
 */
final class OuterRepeats {

  /** As how many rows the search for a list counts. */
  private static final int ROWS_A_SEARCH = 2;

  /** With more values it stops counting. */
  private static final int VALUES_MAX = 1 << 14;

  private final List<Integer> columns;
  private final KeyTable values;

  OuterRepeats(PhysicalPlan plan, int correlation) {
    var read = new TreeMap<Integer, SqlType>();
    Plans.visitExpressions(
        plan,
        node -> {
          if (node instanceof Expr.Outer outer
              && outer.correlation() == correlation
              && ScanOrder.isKept(outer.type())) {
            read.put(outer.index(), outer.type());
          }
        });
    this.columns = List.copyOf(read.keySet());
    this.values = new KeyTable(List.copyOf(read.values()));
  }

  /** Counts the outer rows of the last slice, whose equal rows have shared their lists. */
  boolean areManyWith(Batch outer, SliceRuns runs) {
    if (columns.isEmpty()
        || values.count() > VALUES_MAX
        || values.retainedBytes() > OuterSlice.BYTES_MAX) {
      return false;
    }
    values.assign(outer.columns(columns), outer.selection(), outer.size(), new int[outer.size()]);
    return (runs.listCount() - values.count()) * (ROWS_A_SEARCH + runs.listLength())
        > ListedRuns.ROWS_A_RUN * values.count();
  }
}
