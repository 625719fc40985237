package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.function.FunctionDef;

/**
 * [NOT] EXISTS or {@code x = ANY} in a condition, as a search for partners.
 *
 * @param isNegated whether the condition holds for rows without a partner
 * @param rows the subquery's rows for all outer rows
 * @param conditions what partners meet, over the outer row's columns and then those of {@code rows}
 */
public record SubqueryJoin(
    PgForm.Subquery subquery, boolean isNegated, RelNode rows, List<RexNode> conditions) {
  /** Takes a conjunct over so many columns apart; null when no join says the same. */
  public static @Nullable SubqueryJoin of(RexNode conjunct, int width, PlanContext context) {
    RexNode condition = deciding(conjunct);
    boolean isNegated = condition.getKind() == SqlKind.NOT;
    RexNode node = isNegated ? ((RexCall) condition).getOperands().getFirst() : condition;
    if (!(node instanceof RexCall call)
        || !(call.getOperator() instanceof PgForm form)
        || !(form.form() instanceof PgForm.Subquery subquery)) {
      return null;
    }
    boolean isKnown =
        switch (subquery.kind()) {
          // NOT would have to tell FALSE from unknown.
          case ANY -> !isNegated;
          case EXISTS -> subquery.correlation() >= 0;
          case SCALAR, ALL, ARRAY -> false;
        };
    if (!isKnown || !OuterValues.isRepeatable(subquery.plan())) {
      return null;
    }
    GuardedSubquery parts = GuardedSubquery.of(read(subquery), subquery.correlation());
    CorrelatedRows inner = CorrelatedRows.of(parts.rows(), subquery.correlation());
    if (inner == null) {
      return null;
    }
    if (!parts.tests().isEmpty()
        && inner.conditions().stream().allMatch(each -> each.isA(SqlKind.EQUALS))) {
      // A join would test every pair. Rows that are read by their keys are tested once.
      return null;
    }
    List<RexNode> conditions = conditions(call, subquery, parts, inner, width, context);
    return conditions == null
        ? null
        : new SubqueryJoin(subquery, isNegated, inner.rows(), conditions);
  }

  /**
   * EXISTS for the partners of a row of so many columns; null when the conditions need their places
   * or the rows may differ between runs.
   *
   * @param conditions over the row's columns and then those of {@code rows}
   */
  public static @Nullable RexNode exists(
      RelNode rows, List<RexNode> conditions, int width, PlanContext context) {
    RexBuilder rex = context.rexBuilder();
    RexNode all = RexUtil.composeConjunction(rex, conditions);
    if (SubqueryFinder.hasSubquery(all)
        || Failures.needsGuard(all)
        || !RexUtil.isDeterministic(all)
        || !OuterValues.isRepeatable(rows)) {
      return null;
    }
    int correlation = context.nextCorrelation();
    var captured = new ArrayList<RexNode>();
    RexNode inner =
        all.accept(
            new RexShuttle() {
              @Override
              public RexNode visitInputRef(RexInputRef column) {
                if (column.getIndex() >= width) {
                  return new RexInputRef(column.getIndex() - width, column.getType());
                }
                if (!captured.contains(column)) {
                  captured.add(column);
                }
                var outer = new PgForm.Outer(correlation, captured.indexOf(column));
                return rex.makeCall(
                    column.getType(), new PgForm(outer, column.getType()), List.of());
              }
            });
    return captured.isEmpty() ? null : exists(rows, inner, correlation, captured, context);
  }

  /**
   * EXISTS of the rows that meet a condition.
   *
   * @param correlation under which the condition reads the captured values; -1 without any
   */
  public static RexNode exists(
      RelNode rows,
      RexNode condition,
      int correlation,
      List<RexNode> captured,
      PlanContext context) {
    RexBuilder rex = context.rexBuilder();
    RelNode plan = LogicalOptimizer.pushed(LogicalFilter.create(rows, condition), context);
    var form = new PgForm.Subquery(Expr.Subquery.Kind.EXISTS, plan, correlation, List.of());
    RelDataType bool = context.types().of(BuiltinTypes.BOOL);
    return rex.makeCall(bool, new PgForm(form, bool), captured);
  }

  /** The plan of a subquery, without the select list of an EXISTS. */
  public static RelNode read(PgForm.Subquery subquery) {
    RelNode plan = subquery.plan();
    while (subquery.kind() == Expr.Subquery.Kind.EXISTS && plan instanceof LogicalProject project) {
      plan = project.getInput();
    }
    return plan;
  }

  /**
   * Whether it is an IN that reads the outer row. Its equality finds partners even without keys.
   */
  public boolean isCorrelatedIn(PlanContext context) {
    return subquery.correlation() >= 0
        && subquery.operators().stream()
            .anyMatch(each -> context.ordering(each) == Comparison.EQUAL);
  }

  /** The condition that alone makes a CASE true, as comparisons of rows with ANY are written. */
  private static RexNode deciding(RexNode conjunct) {
    if (conjunct.getKind() != SqlKind.CASE) {
      return conjunct;
    }
    List<RexNode> operands = ((RexCall) conjunct).getOperands();
    boolean isFirst = operands.get(1).isAlwaysTrue() && isNeverTrue(operands.getLast());
    for (int then = 3; then < operands.size(); then += 2) {
      isFirst &= isNeverTrue(operands.get(then));
    }
    return isFirst ? operands.getFirst() : conjunct;
  }

  private static boolean isNeverTrue(RexNode value) {
    return Folding.isConstant(value) && !value.isAlwaysTrue();
  }

  /**
   * What a row and a row of the subquery must meet, over the columns of both; null when that cannot
   * be tested outside of the subquery.
   */
  private static @Nullable List<RexNode> conditions(
      RexCall call,
      PgForm.Subquery subquery,
      GuardedSubquery parts,
      CorrelatedRows inner,
      int width,
      PlanContext context) {
    RexBuilder rex = context.rexBuilder();
    int first = subquery.firstCaptured();
    var early = new ArrayList<RexNode>();
    var late = new ArrayList<RexNode>();
    parts.tests().forEach(each -> late.add(RexUtil.shift(each, width)));
    for (int i = 0; i < first; i++) {
      FunctionDef function = subquery.operators().get(i);
      SqlKind kind =
          context.ordering(function) == Comparison.EQUAL ? SqlKind.EQUALS : SqlKind.OTHER_FUNCTION;
      RexNode field = RexUtil.shift(parts.fields().get(i), width);
      var operator = new PgOperator(function, kind, context.types().of(BuiltinTypes.BOOL));
      (Failures.isSafe(field) && !OuterValues.isReadBy(field, subquery.correlation())
              ? early
              : late)
          .add(rex.makeCall(operator, call.getOperands().get(i), field));
    }
    inner.conditions().forEach(each -> early.add(RexUtil.shift(each, width)));
    // These come behind the conditions that guard them, in a form that gives no key.
    late.forEach(each -> early.add(rex.makeCall(SqlStdOperatorTable.IS_TRUE, each)));
    List<RexNode> captured = call.getOperands().subList(first, call.getOperands().size());
    var conditions = new ArrayList<RexNode>();
    for (RexNode each : early) {
      RexNode replaced = OuterValues.replaced(each, subquery.correlation(), captured);
      if (replaced == null) {
        return null;
      }
      conditions.add(replaced);
    }
    return conditions;
  }
}
