package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.catalog.TableEntry;

/**
 * Makes NOT EXISTS of a LEFT JOIN with a table when a filter keeps only the padded rows, as {@code
 * WHERE b.id IS NULL} does. The first partner then decides a row, and no pairs are made.
 */
final class AntiJoins extends PlanShuttle {
  private final PlanContext context;
  private final RexBuilder rex;

  AntiJoins(PlanContext context) {
    this.context = context;
    this.rex = context.rexBuilder();
  }

  @Override
  public RelNode visit(RelNode node) {
    RelNode visited = super.visit(node);
    if (!(visited instanceof LogicalFilter filter)
        || !(filter.getInput() instanceof LogicalJoin join)
        || join.getJoinType() != JoinRelType.LEFT
        || !isOfOneTable(join.getRight())) {
      return visited;
    }
    List<RexNode> others = new ArrayList<>(RelOptUtil.conjunctions(filter.getCondition()));
    List<RexNode> on = RelOptUtil.conjunctions(join.getCondition());
    int width = join.getLeft().getRowType().getFieldCount();
    if (!others.removeIf(each -> keepsOnlyPadded(each, join, width))
        || on.stream().noneMatch(each -> each.getKind() == SqlKind.EQUALS)) {
      return visited;
    }
    RexNode exists = SubqueryJoin.exists(join.getRight(), on, width, context);
    if (exists == null) {
      return visited;
    }
    RelNode alone =
        LogicalFilter.create(join.getLeft(), rex.makeCall(SqlStdOperatorTable.NOT, exists));
    return KnownValues.filtered(padded(alone, join.getRowType()), others);
  }

  private RelNode padded(RelNode left, RelDataType pair) {
    var columns = new ArrayList<RexNode>(rex.identityProjects(left.getRowType()));
    while (columns.size() < pair.getFieldCount()) {
      RelDataType type = pair.getFieldList().get(columns.size()).getType();
      columns.add(rex.makeCall(type, new PgForm(new PgForm.Constant(null), type), List.of()));
    }
    return LogicalProject.create(left, List.of(), columns, pair, Set.of());
  }

  private static boolean isOfOneTable(RelNode rows) {
    return switch (rows) {
      case LogicalFilter _, LogicalProject _ -> isOfOneTable(rows.getInput(0));
      case BarrierRel _ -> CorrelatedRows.isCheap(rows) && isOfOneTable(rows.getInput(0));
      default -> rows instanceof ScanRel scan && scan.relation() instanceof TableEntry;
    };
  }

  private static boolean keepsOnlyPadded(RexNode condition, LogicalJoin join, int width) {
    return condition.getKind() == SqlKind.IS_NULL
        && ((RexCall) condition).getOperands().getFirst() instanceof RexInputRef column
        && column.getIndex() >= width
        && (StrictJoins.compared(join.getCondition()).get(column.getIndex())
            || isNotNull(join.getRight(), column.getIndex() - width));
  }

  private static boolean isNotNull(RelNode rows, int column) {
    return switch (rows) {
      case LogicalFilter _, BarrierRel _ -> isNotNull(rows.getInput(0), column);
      case LogicalProject project ->
          project.getProjects().get(column) instanceof RexInputRef input
              && isNotNull(project.getInput(), input.getIndex());
      case ScanRel scan when scan.relation() instanceof TableEntry table ->
          column < table.columns().size() && table.columns().get(column).isNotNull();
      default -> false;
    };
  }
}
