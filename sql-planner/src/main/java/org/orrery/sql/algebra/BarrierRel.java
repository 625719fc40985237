package org.orrery.sql.algebra;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;

/** Rows that are chosen before any condition above looks at them that could tell of others. */
public final class BarrierRel extends SingleRel {

  private final boolean isGuard;

  /** Chosen rows. */
  public BarrierRel(RelNode input) {
    this(input, false);
  }

  private BarrierRel(RelNode input, boolean isGuard) {
    super(input.getCluster(), Rels.traits(input.getCluster()), input);
    this.isGuard = isGuard;
  }

  /** The rows that an outer row asks for, below expressions that may fail for other rows. */
  public static BarrierRel guard(RelNode input) {
    return new BarrierRel(input, true);
  }

  /** Whether a plan has such a {@link #guard}. */
  public static boolean hasGuard(RelNode rows) {
    return (rows instanceof BarrierRel barrier && barrier.isGuard)
        || rows.getInputs().stream().anyMatch(BarrierRel::hasGuard);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).itemIf("guard", true, isGuard);
  }

  @Override
  public RelNode copy(RelTraitSet traitSet, List<RelNode> inputs) {
    return new BarrierRel(inputs.getFirst(), isGuard);
  }
}
