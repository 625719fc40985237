package org.orrery.sql.algebra;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;

/**
 * A WITH query that reads an outer row, on the left, and the query that reads its rows by {@link
 * WorkTableRel}, on the right.
 */
public final class WithRowsRel extends BiRel {

  private final int number;

  /** The rows of {@code query}, for which {@code definition} is computed once. */
  public WithRowsRel(RelNode definition, RelNode query, int number) {
    super(query.getCluster(), Rels.traits(query.getCluster()), definition, query);
    this.number = number;
    this.rowType = query.getRowType();
  }

  /** Its number, shared with its work table. */
  public int number() {
    return number;
  }

  @Override
  public RelNode copy(RelTraitSet traitSet, List<RelNode> inputs) {
    return new WithRowsRel(inputs.get(0), inputs.get(1), number);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("number", number);
  }
}
