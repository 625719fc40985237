package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.LockRowsRel;
import org.orrery.sql.algebra.ModifyRel;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.algebra.SharedResult;
import org.orrery.sql.algebra.WorkTableRel;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.Expr;

/**
 * Replaces a join of a large table with one computed row, as in {@code FROM readings, (SELECT
 * max(time) AS last FROM readings) l WHERE time > last - interval '1 day'}, by a subquery for each
 * of the row's columns. A scan takes their values for constants, so they stand in the way of no
 * short cut. The row may also be that of a unique key or of LIMIT 1. A join by an equality stays,
 * since it hands its key down.
 */
final class JoinedTotals extends PlanShuttle {
  /** Fewer rows are joined sooner than the plan is rewritten. */
  private static final double TABLE_ROWS_MIN = 10_000;

  private final PlanContext context;
  private final Set<RexNode> subqueries = new HashSet<>();

  private JoinedTotals(PlanContext context) {
    this.context = context;
  }

  /** The plan without such joins; the same object when there are none. */
  static RelNode removed(RelNode plan, PlanContext context) {
    var totals = new JoinedTotals(context);
    RelNode removed = plan.accept(totals);
    // Writes and locks follow a changed row through the joins.
    return totals.subqueries.isEmpty()
            || Rels.has(plan, node -> node instanceof ModifyRel || node instanceof LockRowsRel)
        ? plan
        : OneRowJoins.inConditions(removed, totals.subqueries::contains);
  }

  @Override
  public RelNode visit(RelNode node) {
    RelNode visited = super.visit(node);
    if (!(visited instanceof LogicalJoin join) || !join.getVariablesSet().isEmpty()) {
      return visited;
    }
    boolean isInner = join.getJoinType() == JoinRelType.INNER;
    boolean isPadded = join.getJoinType() == JoinRelType.LEFT && join.getCondition().isAlwaysTrue();
    if ((isInner || isPadded) && suits(join, 1)) {
      return withSubqueries(join, 1);
    }
    return isInner && suits(join, 0) ? withSubqueries(join, 0) : join;
  }

  private boolean suits(LogicalJoin join, int side) {
    RelNode row = join.getInput(side);
    RelNode rows = join.getInput(1 - side);
    return hasOneRowAtMost(row)
        && !hasEquality(join)
        && tableRows(rows) >= TABLE_ROWS_MIN
        && OuterValues.isRepeatable(row)
        && !OuterValues.isReadBy(row, OuterValues.OF_ANY)
        && !Rels.has(row, node -> node instanceof WorkTableRel);
  }

  private boolean hasOneRowAtMost(RelNode rows) {
    return switch (rows) {
      case LogicalProject _, LogicalSort _, BarrierRel _ -> hasOneRowAtMost(rows.getInput(0));
      case LogicalFilter filter ->
          hasOneRowAtMost(filter.getInput())
              || new UniqueKeys(context.catalog()).findsOneRow(filter);
      case LimitRel limit ->
          (!limit.withTies() && SubqueryRewriter.countOf(limit.fetch()) == 1)
              || hasOneRowAtMost(limit.getInput());
      case LogicalJoin join ->
          join.getJoinType() == JoinRelType.INNER
              && Each.all(join.getInputs(), this::hasOneRowAtMost);
      case SharedResult shared -> hasOneRowAtMost(shared.definition());
      default -> hasOneRow(rows);
    };
  }

  private static boolean hasOneRow(RelNode rows) {
    return switch (rows) {
      case LogicalProject _ -> hasOneRow(rows.getInput(0));
      case SharedResult shared -> hasOneRow(shared.definition());
      case LogicalAggregate total -> total.getGroupCount() == 0 && total.getGroupSets().size() == 1;
      default -> false;
    };
  }

  private static boolean hasEquality(LogicalJoin join) {
    var left = ImmutableBitSet.range(join.getLeft().getRowType().getFieldCount());
    for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
      if (conjunct instanceof RexCall call && call.isA(SqlKind.EQUALS)) {
        ImmutableBitSet first = RelOptUtil.InputFinder.bits(call.getOperands().getFirst());
        ImmutableBitSet second = RelOptUtil.InputFinder.bits(call.getOperands().getLast());
        if (first.intersects(left) != second.intersects(left)) {
          return true;
        }
      }
    }
    return false;
  }

  /** The rows of the tables that a plan may give many of. */
  private double tableRows(RelNode plan) {
    if (hasOneRowAtMost(plan)) {
      return 0;
    }
    return plan instanceof ScanRel scan && scan.relation() instanceof TableEntry table
        ? context.rowsOf(table.oid())
        : plan.getInputs().stream().mapToDouble(this::tableRows).sum();
  }

  private RelNode withSubqueries(LogicalJoin join, int side) {
    RelNode given = join.getInput(side);
    RelNode row =
        given instanceof SharedResult
            ? given
            : new SharedResult(given, context.nextCorrelation(), SharedResult.Origin.REWRITE);
    RexBuilder rex = context.rexBuilder();
    var values = new ArrayList<RexNode>();
    rex.identityProjects(row.getRowType()).forEach(column -> values.add(valueOf(column, row)));
    subqueries.addAll(values);
    RelNode rows = join.getInput(1 - side);
    if (join.getJoinType() == JoinRelType.INNER && !hasOneRow(given)) {
      RelDataType bool = context.types().of(BuiltinTypes.BOOL);
      rows = LogicalFilter.create(rows, subquery(Expr.Subquery.Kind.EXISTS, row, bool));
    }
    return OneRowJoins.withValues(join, side, values, rows);
  }

  /** A subquery for a column of a row; NULL if there is none. */
  private RexNode valueOf(RexNode column, RelNode row) {
    RelNode plan =
        LogicalProject.create(row, List.of(), List.of(column), List.of("value"), Set.of());
    return subquery(Expr.Subquery.Kind.SCALAR, plan, column.getType());
  }

  private RexNode subquery(Expr.Subquery.Kind kind, RelNode plan, RelDataType type) {
    var form = new PgForm.Subquery(kind, plan, -1, List.of());
    return context.rexBuilder().makeCall(type, new PgForm(form, type), List.of());
  }
}
