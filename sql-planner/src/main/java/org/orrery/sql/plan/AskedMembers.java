package org.orrery.sql.plan;

import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.rule.OuterValues;
import org.orrery.sql.rule.PlanContext;
import org.orrery.sql.rule.SubqueryJoin;

/**
 * Makes EXISTS of an IN that is no join, where few rows ask a large indexed table: {@code WHERE id
 * = $1 AND (owner = $2 OR id IN (SELECT document FROM shares))}. IN would read all of that table.
 * EXISTS looks each value up, and reads all only if many rows come after all.
 */
final class AskedMembers extends RexShuttle {

  /** Smaller tables are read in the time of a few look-ups and their planning. */
  private static final double ROWS_MIN = 10_000;

  /** So many rows go into a hash table in the time of looking a value's first row up. */
  private static final double ROWS_A_LOOKUP = 200;

  /** The same where a condition may reject all rows of the value. */
  private static final double ROWS_A_SEARCH = 2_000;

  /** An index's range is taken for a large part of its table, while it is mostly short. */
  private static final double RANGE_DISCOUNT = 25;

  private final PlanLowering plans;
  private final PlanContext context;
  private final RexBuilder rex;
  private final Lowered input;

  /** For expressions over the logical columns of an input, whose plan tells how many rows ask. */
  AskedMembers(Lowered input, PlanLowering plans, PlanContext context) {
    this.input = input;
    this.plans = plans;
    this.context = context;
    this.rex = context.rexBuilder();
  }

  /** An expression with the same values. */
  RexNode ofValue(RexNode value) {
    return SubqueryFinder.hasSubquery(value) ? value.accept(this) : value;
  }

  /** A condition that is true for the same rows. It may be false where that one is unknown. */
  RexNode ofCondition(RexNode condition) {
    if (!(condition instanceof RexCall call) || !SubqueryFinder.hasSubquery(call)) {
      return condition;
    }
    if (call.isA(SqlKind.AND) || call.isA(SqlKind.OR)) {
      return call.clone(call.getType(), Each.mapped(call.getOperands(), this::ofCondition));
    }
    Search search = search(call);
    return search == null ? super.visitCall(call) : search.found;
  }

  @Override
  public RexNode visitCall(RexCall call) {
    Search search = search(call);
    if (search == null) {
      return super.visitCall(call);
    }
    RexNode unknown = Folding.constant(rex, BuiltinTypes.BOOL, null);
    RexNode no = rex.makeLiteral(false);
    RexNode ofMissing =
        search.mayBeNull
            ? caseOf(call, exists(search.rows, isNull(search.column)), unknown, no)
            : no;
    return caseOf(
        call,
        isNull(call.getOperands().getFirst()),
        caseOf(call, exists(search.rows, rex.makeLiteral(true)), unknown, no),
        caseOf(call, search.found, rex.makeLiteral(true), ofMissing));
  }

  /**
   * The parts of an IN.
   *
   * @param column what is listed, over {@code rows}
   * @param found whether a row has the value
   */
  private record Search(RelNode rows, RexNode column, boolean mayBeNull, RexNode found) {}

  /** Null unless a call is an IN that is better asked value by value. */
  private @Nullable Search search(RexCall call) {
    if (!(call.getOperator() instanceof PgForm form)
        || !(form.form() instanceof PgForm.Subquery subquery)
        || subquery.kind() != Expr.Subquery.Kind.ANY
        || subquery.correlation() >= 0
        || subquery.operators().size() != 1
        || !context.isEquality(subquery.operators().getFirst())
        || !isPlain(call.getOperands().getFirst())) {
      return null;
    }
    PhysicalPlan all = plans.subquery(subquery);
    List<KeySources.Source> sources = KeySources.of(all, 0);
    if (sources.isEmpty()
        || !Each.all(sources, AskedMembers::isIndexed)
        || Math.max(ROWS_MIN, cost(all) * sources.size()) > context.estimates().rowsTested(all)
        || !Plans.isPure(all)
        || !Plans.isClosed(all)) {
      return null;
    }
    int width = input.columns().length;
    SubqueryJoin in = SubqueryJoin.of(call, width, context);
    if (in == null
        || in.conditions().size() != 1
        || !in.conditions().getFirst().isA(SqlKind.EQUALS)) {
      return null;
    }
    var equality = (RexCall) in.conditions().getFirst();
    RexNode found =
        RexUtil.containsInputRef(call)
            ? SubqueryJoin.exists(in.rows(), in.conditions(), width, context)
            : exists(in.rows(), RexUtil.shift(equality, -width));
    RexNode column = RexUtil.shift(equality.getOperands().getLast(), -width);
    boolean mayBeNull = !Each.all(sources, AskedMembers::isNeverNull);
    return found == null ? null : new Search(in.rows(), column, mayBeNull, found);
  }

  /** What it costs to ask a plan for the values of all rows, in rows that go into a hash table. */
  private double cost(PhysicalPlan members) {
    double askers = context.estimates().rows(input.plan());
    if (Plans.has(members, node -> !givesAllRows(node))) {
      return askers * ROWS_A_SEARCH;
    }
    TableScan scan = Pipelines.scan(input.plan());
    boolean isRange =
        scan != null
            && Each.any(
                scan.bounds(),
                each -> !FewRows.isEquality(each) && FewRows.isIndexed(scan, each.column()));
    return askers * ROWS_A_LOOKUP / (isRange ? RANGE_DISCOUNT : 1);
  }

  private static boolean givesAllRows(PhysicalPlan node) {
    return node instanceof PhysicalPlan.Project
        || node instanceof PhysicalPlan.Append
        || (node instanceof TableScan scan && scan.filter() == null);
  }

  /** Whether a value may be computed twice, and by the subquery's scan. */
  private static boolean isPlain(RexNode value) {
    return ScanOrder.isKept(PgRelType.typeOf(value.getType()))
        && Reevaluation.isRepeatable(value)
        && !Effects.has(value)
        && !Failures.needsGuard(value, _ -> true)
        && (RexUtil.containsInputRef(value) || !OuterValues.isReadBy(value, OuterValues.OF_ANY));
  }

  private static boolean isIndexed(KeySources.Source source) {
    return source.scan() instanceof TableScan scan
        && SearchCosts.leadsOrder(scan.table(), scan.columns().get(source.column()));
  }

  private static boolean isNeverNull(KeySources.Source source) {
    return source.scan() instanceof TableScan scan
        && scan.table().columns().get(scan.columns().get(source.column())).isNotNull();
  }

  /** EXISTS of the rows that meet a condition, which reads no outer row. */
  private RexNode exists(RelNode rows, RexNode condition) {
    return SubqueryJoin.exists(rows, condition, -1, List.of(), context);
  }

  private RexNode isNull(RexNode value) {
    return rex.makeCall(SqlStdOperatorTable.IS_NULL, value);
  }

  private RexNode caseOf(RexCall in, RexNode when, RexNode then, RexNode otherwise) {
    return rex.makeCall(in.getType(), SqlStdOperatorTable.CASE, List.of(when, then, otherwise));
  }
}
