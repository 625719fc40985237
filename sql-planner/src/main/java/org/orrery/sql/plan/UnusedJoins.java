package org.orrery.sql.plan;

import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.rule.OuterValues;
import org.orrery.sql.rule.UniqueKeys;

/**
 * Finds left joins that change nothing: no column of the right side is read, and a unique key gives
 * each left row at most one partner. Views and ORMs join so to tables that a query does not need.
 */
final class UnusedJoins {
  private UnusedJoins() {}

  static boolean isUnused(LogicalJoin join, ImmutableBitSet needed, Catalog catalog) {
    int width = join.getLeft().getRowType().getFieldCount();
    if (join.getJoinType() != JoinRelType.LEFT || needed.length() > width) {
      return false;
    }
    return new UniqueKeys(catalog).findOneRow(join, 1, ImmutableBitSet.range(width))
        && RexUtil.isDeterministic(join.getCondition())
        && OuterValues.isRepeatable(join.getRight());
  }

  /** The same of a LATERAL, which must have at most one row, or just one if it is an inner join. */
  static boolean isUnused(LogicalCorrelate join, ImmutableBitSet needed, Catalog catalog) {
    return (join.getJoinType() == JoinRelType.LEFT || isTotal(join.getRight()))
        && needed.length() <= join.getLeft().getRowType().getFieldCount()
        && new UniqueKeys(catalog).isKey(join.getRight(), Set.of())
        && OuterValues.isRepeatable(join.getRight());
  }

  private static boolean isTotal(RelNode rows) {
    return rows instanceof LogicalProject project
        ? isTotal(project.getInput())
        : rows instanceof LogicalAggregate total && total.getGroupCount() == 0;
  }
}
