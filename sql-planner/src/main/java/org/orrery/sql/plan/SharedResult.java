package org.orrery.sql.plan;

import org.apache.calcite.plan.Convention;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;

/**
 * Reads a result that all nodes of the same number share. The query that gives the result is no
 * input of this node: a walk over a plan would otherwise go through it once for each reader, and
 * for readers of readers twice as often with each step. {@link SharedLowering} plans it once.
 */
public final class SharedResult extends AbstractRelNode {

  private final RelNode definition;
  private final int number;
  private final boolean isFence;

  /** A reader of the rows of {@code definition}, which reads no rows around it. */
  public SharedResult(RelNode definition, int number) {
    this(definition, number, false);
  }

  /** Such a reader; see {@link #isFence}. */
  public SharedResult(RelNode definition, int number, boolean isFence) {
    super(definition.getCluster(), definition.getCluster().traitSetOf(Convention.NONE));
    this.definition = definition;
    this.number = number;
    this.isFence = isFence;
    this.rowType = definition.getRowType();
  }

  /** The query that gives the rows. */
  public RelNode definition() {
    return definition;
  }

  /** The result's number, unique in the statement. */
  public int number() {
    return number;
  }

  /** Whether the query says MATERIALIZED, or is volatile, so that no condition may enter it. */
  boolean isFence() {
    return isFence;
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("number", number);
  }
}
