package org.orrery.sql.algebra;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;

/** Rows that are chosen before any condition above looks at them that could tell of others. */
public final class BarrierRel extends SingleRel {

  /** Chosen rows. */
  public BarrierRel(RelNode input) {
    super(input.getCluster(), Rels.traits(input.getCluster()), input);
  }

  @Override
  public RelNode copy(RelTraitSet traitSet, List<RelNode> inputs) {
    return new BarrierRel(inputs.getFirst());
  }
}
