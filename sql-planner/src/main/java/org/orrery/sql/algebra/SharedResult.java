package org.orrery.sql.algebra;

import org.apache.calcite.plan.Convention;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;

/**
 * Reads a result that all nodes of the same number share. The query that gives the result is no
 * input of this node: a walk over a plan would otherwise go through it once for each reader, and
 * for readers of readers twice as often with each step. It is planned once.
 */
public final class SharedResult extends AbstractRelNode {

  private final RelNode definition;
  private final int number;
  private final Origin origin;

  /** Why a result is shared, which says what may be left out of it. */
  public enum Origin {
    /** Several places of the statement read it. */
    WRITTEN,
    /** The query says MATERIALIZED, or is volatile, so no condition may enter it. */
    FENCE,
    /** A rewrite has made it of a part of the plan, whose unread columns must not be computed. */
    REWRITE
  }

  /** A reader of the rows of {@code definition}, which reads no rows around it. */
  public SharedResult(RelNode definition, int number) {
    this(definition, number, Origin.WRITTEN);
  }

  /** Such a reader of a result of any origin. */
  public SharedResult(RelNode definition, int number, Origin origin) {
    super(definition.getCluster(), definition.getCluster().traitSetOf(Convention.NONE));
    this.definition = definition;
    this.number = number;
    this.origin = origin;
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

  public Origin origin() {
    return origin;
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("number", number);
  }
}
