package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.algebra.DistinctOnRel;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.HashKeys;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.algebra.WindowRel;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.plan.estimate.RowEstimates;
import org.orrery.sql.rule.CorrelatedRows;
import org.orrery.sql.rule.OuterValues;

/**
 * Rows that an outer row looks up by keys.
 *
 * @param rows rows that do not depend on rows around, as in {@link CorrelatedRows}
 * @param values expressions over rows around
 * @param ofRows for each of these the expression over {@code rows} that must be equal to it
 * @param hasLateral whether a LATERAL runs for the rows that the keys find
 */
record OuterKeys(RelNode rows, List<RexNode> values, List<RexNode> ofRows, boolean hasLateral) {

  /** Both sides of the equalities, as keys of a hash table. */
  record Compared(List<Expr> values, List<Expr> ofRows) {}

  /** Takes a query apart; null when it reads something else than keys of rows around. */
  static @Nullable OuterKeys of(RelNode query) {
    CorrelatedRows inner =
        OuterValues.isReadBy(query, OuterValues.OF_ANY)
            ? CorrelatedRows.tried(query, OuterValues.OF_ANY)
            : null;
    if (inner == null) {
      return null;
    }
    var values = new ArrayList<RexNode>();
    var ofRows = new ArrayList<RexNode>();
    for (RexNode condition : inner.conditions()) {
      if (!(condition instanceof RexCall call)
          || call.getKind() != SqlKind.EQUALS
          || !(call.getOperator() instanceof PgOperator)) {
        return null;
      }
      RexNode a = call.getOperands().get(0);
      RexNode b = call.getOperands().get(1);
      boolean isFirst = OuterValues.isReadBy(a, OuterValues.OF_ANY);
      RexNode value = isFirst ? a : b;
      RexNode ofRow = isFirst ? b : a;
      // Keys are computed for a batch of rows around; a subquery would need them bound one by one.
      if (!CorrelatedRows.read(List.of(value)).isEmpty()
          || SubqueryFinder.hasSubquery(value)
          || OuterValues.isReadBy(ofRow, OuterValues.OF_ANY)
          || !HashKeys.areComparable(
              PgRelType.typeOf(a.getType()), PgRelType.typeOf(b.getType()))) {
        return null;
      }
      values.add(value);
      ofRows.add(ofRow);
    }
    return new OuterKeys(inner.rows(), values, ofRows, hasLateral(query));
  }

  /**
   * The rows of a window or DISTINCT ON that keys find, for a filter that asks more than keys of
   * the row around; else null. They pass the conjuncts that are safe for all keys.
   */
  static @Nullable RelNode ofWindowBelow(LogicalFilter filter) {
    RelNode below = filter.getInput();
    while (below instanceof LogicalProject project) {
      below = project.getInput();
    }
    if (!(below instanceof WindowRel || below instanceof DistinctOnRel)
        || !OuterValues.isReadBy(filter.getCondition(), OuterValues.OF_ANY)
        || of(filter.getInput()) == null
        || of(filter) != null) {
      return null;
    }
    List<RexNode> own =
        RelOptUtil.conjunctions(filter.getCondition()).stream()
            .filter(each -> isOfRowsAlone(each) && !Failures.mayFail(each))
            .toList();
    RexNode all = RexUtil.composeConjunction(filter.getCluster().getRexBuilder(), own);
    return own.isEmpty() ? filter.getInput() : LogicalFilter.create(filter.getInput(), all);
  }

  private static boolean hasLateral(RelNode node) {
    return node instanceof LogicalCorrelate lateral
        ? OuterValues.isReadBy(lateral.getLeft(), OuterValues.OF_ANY)
        : OuterValues.isReadBy(node, OuterValues.OF_ANY)
            && Each.any(node.getInputs(), OuterKeys::hasLateral);
  }

  /** Whether an expression can be computed without rows around, as often as one likes. */
  static boolean isOfRowsAlone(RexNode expression) {
    return Reevaluation.isRepeatable(expression)
        && !OuterValues.isReadBy(expression, OuterValues.OF_ANY);
  }

  /**
   * How many rows a plan for all keys reads. A LATERAL among the rows may cost anything for the
   * keys that nobody asks for, so that only listed keys are read.
   */
  double rowsRead(PhysicalPlan all, List<Expr> keys, RowEstimates estimates) {
    return hasLateral
        ? Double.POSITIVE_INFINITY
        : Math.max(estimates.rows(belowWindow(all)), estimates.pairsAcrossKeys(all, keys))
            + estimates.costOfCalls(all);
  }

  /** The input of a window or DISTINCT ON below the filters of a plan; else the plan. */
  static PhysicalPlan belowWindow(PhysicalPlan plan) {
    PhysicalPlan below = plan;
    while (below instanceof PhysicalPlan.Project || below instanceof PhysicalPlan.Filter) {
      below = Plans.inputs(below).getFirst();
    }
    return switch (below) {
      case PhysicalPlan.Window window -> window.input();
      case PhysicalPlan.DistinctOn first -> first.input();
      default -> plan;
    };
  }

  /** The equalities, with the columns of {@code rows} where they were lowered to. */
  Compared compared(RexLowering expressions, Lowered lowered) {
    var compared = new Compared(new ArrayList<>(), new ArrayList<>());
    IntUnaryOperator columns = lowered::column;
    for (int i = 0; i < values.size(); i++) {
      HashKeys keys =
          expressions.keys(
              expressions.lowerConstant(values.get(i)), expressions.lower(ofRows.get(i), columns));
      compared.values.add(keys.left());
      compared.ofRows.add(keys.right());
    }
    return compared;
  }
}
