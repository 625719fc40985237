package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.window.WindowOperator;
import org.orrery.sql.function.FunctionDef;

/**
 * A usual operator over lists, made anew for each slice. It passes the {@linkplain OuterSlice
 * owner} on as the last column of its input.
 */
final class ForEachSlice implements Operator {

  private final Operator input;
  private final int width;
  private final UnaryOperator<Operator> start;
  private @Nullable Operator current;

  private ForEachSlice(Operator lists, PhysicalPlan list, UnaryOperator<Operator> start) {
    this.width = list.types().size();
    this.input = new ChangedBatches(lists, batch -> OuterSlice.withOwnersLast(batch, width));
    this.start = start;
  }

  /** A window whose frames read no outer row. It needs an order or a call. */
  static Operator of(PhysicalPlan.Window window, Operator lists, Operators factory) {
    var partition = new ArrayList<>(window.partition());
    // Integers are ordered without their operator.
    FunctionDef unused =
        window.order().isEmpty()
            ? window.calls().getFirst().function()
            : window.order().getFirst().lessThan();
    partition.addFirst(new SortKey(window.input().types().size(), unused, false, false));
    var plan =
        new PhysicalPlan.Window(rowsOf(window.input()), partition, window.order(), window.calls());
    return new ForEachSlice(
        lists, window.input(), rows -> new WindowOperator(plan, factory, () -> rows));
  }

  /** A LATERAL without a condition, which reads only its left row. */
  static Operator of(PhysicalPlan.NestedLoop loop, Operator lists, Operators factory) {
    var plan =
        new PhysicalPlan.NestedLoop(
            loop.kind(), rowsOf(loop.left()), loop.right(), loop.correlation(), null);
    return new ForEachSlice(lists, loop.left(), rows -> factory.join(plan, rows));
  }

  /** Stands for the rows of a list, with their owners behind. */
  private static PhysicalPlan rowsOf(PhysicalPlan list) {
    var types = new ArrayList<>(list.types());
    types.add(BuiltinTypes.INT8);
    return new PhysicalPlan.Values(List.of(), types);
  }

  @Override
  public @Nullable Batch next() {
    current = current == null ? start.apply(input) : current;
    Batch batch = current.next();
    return batch == null ? null : OuterSlice.withOwnersFirst(batch, width);
  }

  @Override
  public boolean rewind() {
    return input.rewind();
  }

  @Override
  public void close() {
    if (current != null) {
      current.close();
      current = null;
    }
    input.close();
  }
}
