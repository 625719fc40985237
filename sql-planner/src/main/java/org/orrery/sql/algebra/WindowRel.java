package org.orrery.sql.algebra;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.base.list.Each;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.function.FunctionDef;

/** Window functions of one window: input columns, then one per call, sorted by its keys. */
public final class WindowRel extends SingleRel {
  private final List<Integer> partition;
  private final RelCollation order;
  private final List<Call> calls;

  /**
   * A call: arguments and limits are input columns, {@code filter} one of them or -1; see {@link
   * org.orrery.sql.exec.plan.WindowCall}.
   */
  public record Call(
      FunctionDef function,
      RelDataType type,
      List<Integer> arguments,
      int filter,
      List<Integer> limits,
      WindowFrame<RexNode> frame) {

    private Call accept(RexShuttle shuttle) {
      return new Call(
          function, type, arguments, filter, limits, frame.map(offset -> offset.accept(shuttle)));
    }
  }

  /** Calls over partitions by input columns. */
  public WindowRel(
      RelNode input,
      List<Integer> partition,
      RelCollation order,
      List<Call> calls,
      RelDataType rowType) {
    super(input.getCluster(), Rels.traits(input.getCluster()), input);
    this.partition = List.copyOf(partition);
    this.order = order;
    this.calls = List.copyOf(calls);
    this.rowType = rowType;
  }

  /** Columns that rows of a partition share. */
  public List<Integer> partition() {
    return partition;
  }

  /** Order of a partition's rows. */
  public RelCollation order() {
    return order;
  }

  /** The calls. */
  public List<Call> calls() {
    return calls;
  }

  /** The input columns that its keys and calls read. */
  public ImmutableBitSet inputsRead() {
    ImmutableBitSet.Builder read =
        ImmutableBitSet.builder().addAll(partition).addAll(order.getKeys());
    for (Call call : calls) {
      read.addAll(call.arguments()).addAll(call.limits());
      if (call.filter() >= 0) {
        read.set(call.filter());
      }
    }
    return read.build();
  }

  /** The same calls over rows that have what they read in the same places, and further columns. */
  public WindowRel over(RelNode wider) {
    RelDataTypeFactory.Builder type = getCluster().getTypeFactory().builder();
    type.addAll(wider.getRowType().getFieldList());
    calls.forEach(call -> type.add("$" + type.getFieldCount(), call.type()));
    return new WindowRel(wider, partition, order, calls, type.build());
  }

  @Override
  public RelNode copy(RelTraitSet traitSet, List<RelNode> inputs) {
    return new WindowRel(inputs.getFirst(), partition, order, calls, getRowType());
  }

  @Override
  public RelNode accept(RexShuttle shuttle) {
    return new WindowRel(
        getInput(),
        partition,
        order,
        Each.mapped(calls, call -> call.accept(shuttle)),
        getRowType());
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    super.explainTerms(writer).item("partition", partition).item("order", order);
    for (int i = 0; i < calls.size(); i++) {
      Call call = calls.get(i);
      writer.item(
          "call" + i,
          List.of(
              call.function().oid(),
              call.function().name(),
              call.type(),
              call.arguments(),
              call.filter(),
              call.limits(),
              call.frame()));
    }
    return writer;
  }
}
