package org.orrery.sql.algebra;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;

/** First row of each key, in input order. */
public final class DistinctOnRel extends SingleRel {
  private final List<Integer> keys;

  /** Distinct on input columns. */
  public DistinctOnRel(RelNode input, List<Integer> keys) {
    super(input.getCluster(), Rels.traits(input.getCluster()), input);
    this.keys = List.copyOf(keys);
  }

  /** The key columns. */
  public List<Integer> keys() {
    return keys;
  }

  @Override
  public RelNode copy(RelTraitSet traitSet, List<RelNode> inputs) {
    return new DistinctOnRel(inputs.getFirst(), keys);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("keys", keys);
  }
}
