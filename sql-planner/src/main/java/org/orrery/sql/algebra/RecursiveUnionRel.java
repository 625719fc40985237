package org.orrery.sql.algebra;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.type.RelDataType;

/** WITH RECURSIVE; the right input reads the last round by {@link WorkTableRel}. */
public final class RecursiveUnionRel extends BiRel {
  private final int number;
  private final boolean isAll;

  /** A recursive union; columns of the inputs behind {@code rowType} tell its rows apart. */
  public RecursiveUnionRel(
      RelNode initial, RelNode recursive, int number, boolean isAll, RelDataType rowType) {
    super(initial.getCluster(), Rels.traits(initial.getCluster()), initial, recursive);
    this.number = number;
    this.isAll = isAll;
    this.rowType = rowType;
  }

  /** Its number, shared with its work table. */
  public int number() {
    return number;
  }

  /** Whether duplicates are kept. */
  public boolean isAll() {
    return isAll;
  }

  @Override
  public RelNode copy(RelTraitSet traitSet, List<RelNode> inputs) {
    return new RecursiveUnionRel(inputs.get(0), inputs.get(1), number, isAll, getRowType());
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("number", number).item("all", isAll);
  }
}
