package org.orrery.sql.algebra;

import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.orrery.sql.exec.plan.ValueRows;

/** Literal rows of any expressions without inputs. */
public final class ValuesRel extends AbstractRelNode {
  private final ValueRows<RexNode> rows;

  /** Rows with the given row type. */
  public ValuesRel(RelOptCluster cluster, ValueRows<RexNode> rows, RelDataType rowType) {
    super(cluster, Rels.traits(cluster));
    this.rows = rows;
    this.rowType = rowType;
  }

  /** The rows. */
  public ValueRows<RexNode> rows() {
    return rows;
  }

  @Override
  public RelNode accept(RexShuttle shuttle) {
    return new ValuesRel(getCluster(), rows.map(each -> each.accept(shuttle)), getRowType());
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("rows", rows);
  }
}
