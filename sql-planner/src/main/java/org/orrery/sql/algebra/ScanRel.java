package org.orrery.sql.algebra;

import java.util.List;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.type.RelDataType;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.exec.plan.KeptExpression;

/**
 * Reads a table or built-in relation: its live columns in order, then, when {@code withRowIds},
 * chunk id and row id as int8, and last the {@link #given} expressions.
 */
public final class ScanRel extends AbstractRelNode {
  private final Relation relation;
  private final boolean withRowIds;
  private final List<KeptExpression> kept;
  private final boolean isOfServer;
  private final List<KeptExpression> partitionKeys;
  private List<KeptExpression> given = List.of();

  /**
   * A scan with the given row type.
   *
   * @param kept expressions by which rows may be looked up
   * @param isOfServer whether the statement is the server's own, such as the check of a constraint
   */
  public ScanRel(
      RelOptCluster cluster,
      Relation relation,
      boolean withRowIds,
      List<KeptExpression> kept,
      boolean isOfServer,
      List<KeptExpression> partitionKeys,
      RelDataType rowType) {
    super(cluster, Rels.traits(cluster));
    this.relation = relation;
    this.withRowIds = withRowIds;
    this.kept = List.copyOf(kept);
    this.isOfServer = isOfServer;
    this.partitionKeys = List.copyOf(partitionKeys);
    this.rowType = rowType;
  }

  /** Expressions by which rows may be looked up. */
  public List<KeptExpression> kept() {
    return kept;
  }

  /** Whether the statement is the server's own. */
  public boolean isOfServer() {
    return isOfServer;
  }

  /** The kept expressions whose values come last. */
  public List<KeptExpression> given() {
    return given;
  }

  /** A scan that also gives the values of some kept expressions. */
  public ScanRel giving(List<KeptExpression> some) {
    var types = (PgTypeFactory) getCluster().getTypeFactory();
    var fields = types.builder().addAll(getRowType().getFieldList());
    some.forEach(each -> fields.add("$kept" + each.column(), types.of(each.type())));
    var wider =
        new ScanRel(
            getCluster(),
            relation,
            withRowIds,
            kept,
            isOfServer,
            partitionKeys,
            fields.uniquify().build());
    wider.given = List.copyOf(some);
    return wider;
  }

  /** Expressions by which the tables above this one are partitioned. No column keeps them. */
  public List<KeptExpression> partitionKeys() {
    return partitionKeys;
  }

  /** The relation that is read. */
  public Relation relation() {
    return relation;
  }

  /** Whether row ids follow the columns. */
  public boolean withRowIds() {
    return withRowIds;
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer)
        .item("relation", relation.oid())
        .item("rowIds", withRowIds)
        .itemIf("given", given.size(), !given.isEmpty());
  }
}
