package org.orrery.sql.algebra;

import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.type.RelDataType;

/** The last round of the recursive union of that number, or the rows of that WITH query. */
public final class WorkTableRel extends AbstractRelNode {
  private final int number;

  /** A work table. */
  public WorkTableRel(RelOptCluster cluster, int number, RelDataType rowType) {
    super(cluster, Rels.traits(cluster));
    this.number = number;
    this.rowType = rowType;
  }

  /** Number of its recursive union. */
  public int number() {
    return number;
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("number", number);
  }
}
