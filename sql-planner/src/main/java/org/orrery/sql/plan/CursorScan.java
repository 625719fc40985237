package org.orrery.sql.plan;

import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelShuttleImpl;
import org.apache.calcite.rel.RelWriter;
import org.orrery.sql.algebra.ScanRel;

/** WHERE CURRENT OF: of all rows of a scan the one that a cursor stands at. */
public final class CursorScan extends AbstractRelNode {

  private final ScanRel scan;
  private final String cursor;
  private final int parameter;

  private CursorScan(ScanRel scan, String cursor, int parameter) {
    super(scan.getCluster(), scan.getTraitSet());
    this.scan = scan;
    this.cursor = cursor;
    this.parameter = parameter;
    this.rowType = scan.getRowType();
  }

  /**
   * Narrows the rows of tables to the row that a cursor stands at.
   *
   * @param parameter the parameter that has the cursor's name, from 0; -1 when it is {@code cursor}
   */
  public static RelNode in(RelNode rows, String cursor, int parameter) {
    return rows.accept(
        new RelShuttleImpl() {
          @Override
          public RelNode visit(RelNode node) {
            return node instanceof ScanRel scan
                ? new CursorScan(scan, cursor, parameter)
                : super.visit(node);
          }
        });
  }

  /** The scan with row ids whose place it takes. */
  ScanRel scan() {
    return scan;
  }

  /** The cursor's name as it is written. */
  String cursor() {
    return cursor;
  }

  /** The parameter that has the cursor's name, or -1. */
  int parameter() {
    return parameter;
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer)
        .item("relation", scan.relation().oid())
        .item("cursor", cursor)
        .item("parameter", parameter);
  }
}
