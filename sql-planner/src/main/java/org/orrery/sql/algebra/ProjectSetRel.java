package org.orrery.sql.algebra;

import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;

/** Set-returning functions of a select list: input columns, then one per call. */
public final class ProjectSetRel extends SingleRel {
  private final List<RexNode> calls;

  private final Set<CorrelationId> variables;

  /** Calls over the input's rows; {@code variables} name the row in their subqueries. */
  public ProjectSetRel(
      RelNode input, List<RexNode> calls, Set<CorrelationId> variables, RelDataType rowType) {
    super(input.getCluster(), Rels.traits(input.getCluster()), input);
    this.variables = Set.copyOf(variables);
    this.calls = List.copyOf(calls);
    this.rowType = rowType;
  }

  /** The calls. */
  public List<RexNode> calls() {
    return calls;
  }

  @Override
  public RelNode copy(RelTraitSet traitSet, List<RelNode> inputs) {
    return new ProjectSetRel(inputs.getFirst(), calls, variables, getRowType());
  }

  @Override
  public Set<CorrelationId> getVariablesSet() {
    return variables;
  }

  @Override
  public RelNode accept(RexShuttle shuttle) {
    return new ProjectSetRel(getInput(), shuttle.visitList(calls), variables, getRowType());
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("calls", calls);
  }
}
