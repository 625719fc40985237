package org.orrery.sql.plan;

import java.util.List;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.top.IndexedKey;
import org.orrery.sql.function.collation.OrderKeys;

/** Chooses by what a plan's column is sorted, so that an index which has that order can serve. */
final class SortedValues {

  private SortedValues() {}

  /** The {@linkplain OrderKeys order key} of a column if an index keeps it; else the column. */
  static Expr of(PhysicalPlan plan, Expr.Input column) {
    if (!OrderKeys.areIndexed(column.type())) {
      return column;
    }
    Expr key = Expr.Call.of(OrderKeys.FUNCTION, column);
    KeyColumns keyed = KeyColumns.of(plan, List.of(key));
    int place = keyed.keys().getFirst();
    return Pipelines.keptColumn(keyed.plan(), place) >= 0
            || IndexedKey.of(keyed.plan(), place, true) != null
        ? key
        : column;
  }
}
