package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.algebra.WindowRel;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.WindowCall;

/**
 * Lowers window functions; windows, calls and columns that nothing reads are left out, and so are
 * repeated calls.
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
    if (needed.length() <= width) {
      return plans.lower(window.getInput(), needed).asFirstOf(window);
    }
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
    Lowered below = plans.lower(window.getInput(), used);
    Lowered input = hasSpentColumns(below.plan()) ? below.narrowed(used::get) : below;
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

  /**
   * Whether a plan passes on columns that only it has needed: those of conditions, or the array
   * beside each of its elements. A window would sort and keep them.
   */
  private static boolean hasSpentColumns(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.TableScan _, PhysicalPlan.ProjectSet _ -> true;
      case PhysicalPlan.NestedLoop join -> join.correlation() >= 0;
      case PhysicalPlan.Filter filter -> hasSpentColumns(filter.input());
      default -> false;
    };
  }

  /**
   * Expressions over a window's rows that take a call's argument where they would compute it again,
   * as in {@code f(doc) - lag(f(doc))}. The window then need not carry the document.
   */
  static List<RexNode> withArguments(List<RexNode> outputs, WindowRel window) {
    if (!(window.getInput() instanceof LogicalProject below)) {
      return outputs;
    }
    List<RexNode> columns = below.getProjects();
    var arguments = new HashMap<RexNode, RexNode>();
    for (int read : RelOptUtil.InputFinder.bits(outputs, null)) {
      for (int column :
          read < columns.size()
              ? List.<Integer>of()
              : window.calls().get(read - columns.size()).arguments()) {
        RexNode value = columns.get(column);
        // A constant stays one: the list of IN may hold nothing else.
        if (RexUtil.containsInputRef(value)
            && RexUtil.isDeterministic(value)
            && !Effects.has(value)
            && !SubqueryFinder.hasSubquery(value)
            && keepsPlaces(value, columns)) {
          arguments.put(value, new RexInputRef(column, value.getType()));
        }
      }
    }
    return new RexShuttle() {
      @Override
      public RexNode visitCall(RexCall call) {
        RexNode argument = arguments.get(call);
        return argument == null ? super.visitCall(call) : argument;
      }
    }.apply(outputs);
  }

  /** Whether a projection passes on the columns that a value reads, each at its place. */
  private static boolean keepsPlaces(RexNode value, List<RexNode> columns) {
    return Each.all(
        RelOptUtil.InputFinder.bits(value).asList(),
        i ->
            i < columns.size()
                && columns.get(i) instanceof RexInputRef passed
                && passed.getIndex() == i);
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
