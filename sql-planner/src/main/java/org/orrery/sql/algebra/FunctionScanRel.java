package org.orrery.sql.algebra;

import java.util.List;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;

/** Functions in FROM, side by side. Each call is a Rex call of a {@link PgOperator}. */
public final class FunctionScanRel extends AbstractRelNode {
  private final List<RexNode> calls;
  private final boolean withOrdinality;

  /** A scan of calls. */
  public FunctionScanRel(
      RelOptCluster cluster, List<RexNode> calls, boolean withOrdinality, RelDataType rowType) {
    super(cluster, Rels.traits(cluster));
    this.calls = List.copyOf(calls);
    this.withOrdinality = withOrdinality;
    this.rowType = rowType;
  }

  /** The calls. */
  public List<RexNode> calls() {
    return calls;
  }

  /** Whether an int8 row number is the last column. */
  public boolean withOrdinality() {
    return withOrdinality;
  }

  @Override
  public RelNode accept(RexShuttle shuttle) {
    return new FunctionScanRel(
        getCluster(), shuttle.visitList(calls), withOrdinality, getRowType());
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("calls", calls).item("ordinality", withOrdinality);
  }
}
