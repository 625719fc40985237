package org.orrery.sql.plan;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.rule.OuterValues;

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
    var fixed = new HashSet<Integer>();
    for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
      if (conjunct instanceof RexCall call && call.getKind() == SqlKind.EQUALS) {
        addFixed(call.getOperands().get(0), call.getOperands().get(1), width, fixed);
        addFixed(call.getOperands().get(1), call.getOperands().get(0), width, fixed);
      }
    }
    return isKey(join.getRight(), fixed, catalog)
        && RexUtil.isDeterministic(join.getCondition())
        && OuterValues.isRepeatable(join.getRight());
  }

  /** The same of a LATERAL, which must have at most one row, or just one if it is an inner join. */
  static boolean isUnused(LogicalCorrelate join, ImmutableBitSet needed, Catalog catalog) {
    return (join.getJoinType() == JoinRelType.LEFT || isTotal(join.getRight()))
        && needed.length() <= join.getLeft().getRowType().getFieldCount()
        && isKey(join.getRight(), Set.of(), catalog)
        && OuterValues.isRepeatable(join.getRight());
  }

  private static boolean isTotal(RelNode rows) {
    return rows instanceof LogicalProject project
        ? isTotal(project.getInput())
        : rows instanceof LogicalAggregate total && total.getGroupCount() == 0;
  }

  /** The join's rows, which are the rows of its left input. */
  static Lowered without(RelNode join, Lowered left) {
    int[] columns = Arrays.copyOf(left.columns(), join.getRowType().getFieldCount());
    Arrays.fill(columns, left.columns().length, columns.length, Lowered.ABSENT);
    return new Lowered(left.plan(), columns);
  }

  /** Notes a right column that must be equal to a value of the left row. */
  private static void addFixed(RexNode column, RexNode value, int width, Set<Integer> fixed) {
    RexInputRef right = PgForm.column(column);
    SqlType type = PgRelType.typeOf(column.getType());
    if (right != null
        && right.getIndex() >= width
        && RelOptUtil.InputFinder.bits(value).length() <= width
        && (ScanOrder.isKept(type) || type == BuiltinTypes.BPCHAR)
        && ScanOrder.isSame(type, PgRelType.typeOf(value.getType()))) {
      fixed.add(right.getIndex() - width);
    }
  }

  /** Whether no two rows are equal in these columns, NULL being equal to nothing. */
  private static boolean isKey(RelNode rows, Set<Integer> columns, Catalog catalog) {
    return switch (rows) {
      case LogicalFilter _, BarrierRel _ -> isKey(rows.getInput(0), columns, catalog);
      case LogicalProject project -> {
        var below = new HashSet<Integer>();
        for (int column : columns) {
          if (project.getProjects().get(column) instanceof RexInputRef input) {
            below.add(input.getIndex());
          }
        }
        yield isKey(project.getInput(), below, catalog);
      }
      case LogicalAggregate groups ->
          groups.getGroupSets().size() == 1
              && columns.containsAll(ImmutableBitSet.range(groups.getGroupCount()).asList());
      case ScanRel scan when scan.relation() instanceof TableEntry table ->
          catalog
              .storageSchema(table)
              .hasKeyAmong(column -> column < table.columns().size() && columns.contains(column));
      default -> false;
    };
  }
}
