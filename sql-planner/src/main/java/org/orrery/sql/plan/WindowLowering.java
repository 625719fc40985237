package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.WindowRel;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.WindowCall;

/**
 * Lowers window functions; calls and columns that nothing reads are left out, and so are repeated
 * calls.
 */
final class WindowLowering {

  private final PlanLowering plans;
  private final RexLowering expressions;

  WindowLowering(PlanLowering plans, RexLowering expressions) {
    this.plans = plans;
    this.expressions = expressions;
  }

  Lowered window(WindowRel window, ImmutableBitSet needed) {
    int width = window.getInput().getRowType().getFieldCount();
    ImmutableBitSet used = needed.intersect(ImmutableBitSet.range(width));
    used = used.union(ImmutableBitSet.of(window.partition()));
    used = used.union(ImmutableBitSet.of(window.order().getKeys()));
    List<WindowRel.Call> kept = new ArrayList<>();
    for (int i = 0; i < window.calls().size(); i++) {
      WindowRel.Call call = window.calls().get(i);
      if (needed.get(width + i)) {
        kept.add(call);
        used = used.union(ImmutableBitSet.of(call.arguments()));
        used = used.union(ImmutableBitSet.of(call.limits()));
        used = call.filter() < 0 ? used : used.set(call.filter());
      }
    }
    Lowered input = plans.lower(window.getInput(), used);
    List<SqlType> types = PlanLowering.types(window.getInput().getRowType());
    int[] columns = Arrays.copyOf(input.columns(), width + window.calls().size());
    int inputWidth = input.plan().types().size();
    List<WindowCall> calls = Each.mapped(kept, call -> call(call, input));
    List<WindowCall> distinct = calls.stream().distinct().toList();
    for (int i = 0, next = 0; i < window.calls().size(); i++) {
      columns[width + i] =
          needed.get(width + i) ? inputWidth + distinct.indexOf(calls.get(next++)) : Lowered.ABSENT;
    }
    return new Lowered(
        new PhysicalPlan.Window(
            input.plan(),
            plans.sortKeys(ascending(window.partition()), types, input::column),
            plans.sortKeys(window.order(), types, input::column),
            distinct),
        columns);
  }

  private static RelCollation ascending(List<Integer> columns) {
    return RelCollations.of(Each.mapped(columns, RelFieldCollation::new));
  }

  private WindowCall call(WindowRel.Call call, Lowered input) {
    return new WindowCall(
        call.function(),
        call.arguments().stream().map(input::column).toList(),
        call.filter() < 0 ? -1 : input.column(call.filter()),
        call.limits().stream().map(input::column).toList(),
        call.frame().map(expressions::lowerConstant),
        PgRelType.typeOf(call.type()));
  }
}
