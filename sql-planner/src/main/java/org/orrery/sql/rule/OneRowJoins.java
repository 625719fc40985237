package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.FunctionScanRel;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.ValuesRel;

/**
 * Replaces an inner join with a row of settings, as in {@code WITH p AS (SELECT 5 AS device, NULL
 * AS site) … FROM readings, p}, by the settings themselves. Conditions then compare with values
 * that a scan knows at its start. So do conditions that read such a row as {@code (SELECT device
 * FROM p)}.
 */
public final class OneRowJoins extends PlanShuttle {

  private OneRowJoins() {}

  /** The plan without such joins; the same object when there are none. */
  static RelNode removed(RelNode plan) {
    RelNode removed = plan.accept(new OneRowJoins());
    return removed.equals(plan) ? plan : inConditions(removed, Reevaluation::isPlainValue);
  }

  /** A plan whose conditions have some values in the place of the columns that hold them. */
  static RelNode inConditions(RelNode plan, Predicate<RexNode> isSetting) {
    return plan.accept(new InConditions(isSetting));
  }

  /** Writes the settings into conditions, where {@link GuardedValues} sees what guards them. */
  private static final class InConditions extends PlanShuttle {
    private final Predicate<RexNode> isSetting;

    InConditions(Predicate<RexNode> isSetting) {
      this.isSetting = isSetting;
    }

    @Override
    public RelNode visit(RelNode node) {
      RelNode visited = super.visit(node);
      if (!(visited instanceof LogicalFilter || visited instanceof LogicalJoin)) {
        return visited;
      }
      return visited.accept(
          new RexShuttle() {
            @Override
            public RexNode visitCall(RexCall call) {
              RexNode made = super.visitCall(call);
              return call.isA(SqlKind.AND) || call.isA(SqlKind.OR)
                  ? RexUtil.flatten(node.getCluster().getRexBuilder(), made)
                  : made;
            }

            @Override
            public RexNode visitInputRef(RexInputRef column) {
              RexNode value = settingOfInputs(visited, column.getIndex());
              return value != null && value.getType().equals(column.getType()) ? value : column;
            }
          });
    }

    /** The value that all rows have in a column of a node's inputs, side by side; or null. */
    private @Nullable RexNode settingOfInputs(RelNode node, int column) {
      int width = node.getInput(0).getRowType().getFieldCount();
      return column < width
          ? setting(node.getInput(0), column)
          : setting(node.getInput(1), column - width);
    }

    private @Nullable RexNode setting(RelNode rows, int column) {
      return switch (rows) {
        case LogicalProject project -> {
          RexNode value = project.getProjects().get(column);
          yield value instanceof RexInputRef below
              ? setting(project.getInput(), below.getIndex())
              : isSetting.test(value) ? value : null;
        }
        case LogicalFilter _ -> settingOfInputs(rows, column);
        case LogicalJoin join
            when join.getJoinType() == JoinRelType.INNER
                || (join.getJoinType() == JoinRelType.LEFT
                    && column < join.getLeft().getRowType().getFieldCount()) ->
            settingOfInputs(rows, column);
        default -> null;
      };
    }
  }

  @Override
  public RelNode visit(RelNode node) {
    RelNode visited = super.visit(node);
    if (!(visited instanceof LogicalJoin join)
        || join.getJoinType() != JoinRelType.INNER
        || !join.getVariablesSet().isEmpty()) {
      return visited;
    }
    for (int side = 1; side >= 0; side--) {
      List<RexNode> settings = settings(join.getInput(side));
      if (settings != null) {
        return withValues(join, side, settings, join.getInput(1 - side));
      }
    }
    return join;
  }

  /** The rows of a join that has some values in the place of one side, and these of the other. */
  static RelNode withValues(LogicalJoin join, int side, List<RexNode> values, RelNode rows) {
    var columns =
        new ArrayList<RexNode>(
            join.getCluster().getRexBuilder().identityProjects(rows.getRowType()));
    columns.addAll(side == 0 ? 0 : columns.size(), values);
    RelNode joined = LogicalProject.create(rows, List.of(), columns, join.getRowType(), Set.of());
    return join.getCondition().isAlwaysTrue()
        ? joined
        : LogicalFilter.create(joined, join.getCondition());
  }

  /**
   * The value of a scalar subquery that only reads a row of settings; else null. A subquery without
   * FROM is written to run once, and stays.
   */
  static @Nullable RexNode valueOf(RexSubQuery subquery) {
    List<RexNode> values =
        subquery.isA(SqlKind.SCALAR_QUERY)
                && subquery.rel instanceof LogicalProject project
                && !(project.getInput() instanceof ValuesRel)
            ? settings(project)
            : null;
    return values != null
            && values.size() == 1
            && values.getFirst().getType().equals(subquery.getType())
            && isCheap(values.getFirst())
        ? values.getFirst()
        : null;
  }

  /** Whether a query gives one row of settings, which each of its readers may compute again. */
  public static boolean isRowOfSettings(RelNode query) {
    List<RexNode> values = settings(query);
    return values != null && values.stream().allMatch(OneRowJoins::isCheap);
  }

  /**
   * Whether a value makes no string, which might be long. That also rules out {@code
   * current_setting}, whose result a statement may change.
   */
  private static boolean isCheap(RexNode value) {
    if (!(value instanceof RexCall call) || Folding.isConstant(value)) {
      return true;
    }
    boolean isRelabel =
        call.getOperator() instanceof PgForm form && form.form() instanceof PgForm.Relabel;
    return (isRelabel || PgRelType.typeOf(call.getType()).kind() != PhysicalKind.BYTES)
        && call.getOperands().stream().allMatch(OneRowJoins::isCheap);
  }

  /**
   * Whether a function in FROM gives the query of a text search, which ranks and conditions share.
   * Other functions stay, since they must raise their errors even if nothing reads their value.
   */
  private static boolean isSearch(FunctionScanRel scan) {
    return scan.getRowType().getFieldCount() == 1
        && scan.calls().getFirst() instanceof RexCall call
        && call.getOperator() instanceof PgOperator operator
        && !operator.function().returnsSet()
        && PgRelType.typeOf(call.getType()) == BuiltinTypes.TSQUERY
        && Reevaluation.isPlainValue(call);
  }

  /** The values of a query without tables; null for other queries and other values. */
  private static @Nullable List<RexNode> settings(RelNode query) {
    if (query instanceof ValuesRel values) {
      return values.rows().size() == 1 && values.rows().types().isEmpty() ? List.of() : null;
    }
    if (query instanceof FunctionScanRel scan) {
      return isSearch(scan) ? scan.calls() : null;
    }
    if (!(query instanceof LogicalProject project) || !project.getVariablesSet().isEmpty()) {
      return null;
    }
    List<RexNode> below = settings(project.getInput());
    if (below == null) {
      return null;
    }
    var values = new ArrayList<RexNode>();
    for (RexNode value : project.getProjects()) {
      if (value instanceof RexInputRef column) {
        values.add(below.get(column.getIndex()));
      } else if (Reevaluation.isPlainValue(value)) {
        values.add(value);
      } else {
        return null;
      }
    }
    return values;
  }
}
