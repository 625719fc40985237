package org.orrery.sql.exec.fragment;

import java.util.List;
import java.util.stream.IntStream;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;

/** VALUES as they travel: with expressions where the plan has vectors of constants. */
record ListedRows(List<List<Expr>> rows, List<SqlType> types) {

  static ListedRows of(PhysicalPlan.Values values) {
    return new ListedRows(
        IntStream.range(0, values.rows().size()).mapToObj(values::row).toList(), values.types());
  }

  PhysicalPlan.Values values() {
    return new PhysicalPlan.Values(rows, types);
  }
}
