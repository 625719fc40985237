package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.orrery.sql.exec.plan.PhysicalPlan;

/** Writes that WITH names, then the query; see {@link PhysicalPlan.WithWrites}. */
public final class WithWrites extends AbstractRelNode {
  private final List<Integer> numbers;
  private final List<RelNode> inputs;
  private final boolean isInTurn;

  /**
   * Writes and a query.
   *
   * @param numbers of the writes, by which {@code WorkTableRel} reads what they return
   * @param inputs the writes, then the query
   */
  public WithWrites(List<Integer> numbers, List<RelNode> inputs, boolean isInTurn) {
    super(inputs.getLast().getCluster(), inputs.getLast().getCluster().traitSetOf(Convention.NONE));
    this.isInTurn = isInTurn;
    this.numbers = List.copyOf(numbers);
    this.inputs = new ArrayList<>(inputs);
    this.rowType = inputs.getLast().getRowType();
  }

  /** Numbers of the writes. */
  List<Integer> numbers() {
    return numbers;
  }

  /** Whether each write sees what those before it have written. */
  boolean isInTurn() {
    return isInTurn;
  }

  @Override
  public List<RelNode> getInputs() {
    return List.copyOf(inputs);
  }

  @Override
  public void replaceInput(int ordinal, RelNode input) {
    inputs.set(ordinal, input);
    recomputeDigest();
  }

  @Override
  public RelNode copy(RelTraitSet traitSet, List<RelNode> newInputs) {
    return new WithWrites(numbers, newInputs, isInTurn);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    super.explainTerms(writer);
    for (int i = 0; i < inputs.size(); i++) {
      writer.input("input" + i, inputs.get(i));
    }
    return writer.item("numbers", numbers);
  }
}
