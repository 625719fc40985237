package org.orrery.sql.plan;

import static org.orrery.sql.plan.PlanLowering.all;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.DistinctOnRel;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.KeptForm;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.plan.estimate.RowEstimates;
import org.orrery.sql.rule.CorrelatedRows;
import org.orrery.sql.rule.OuterValues;
import org.orrery.sql.rule.PlanContext;

/**
 * Lowers plans that run for each outer row. Where keys find their rows, they get a plan for all
 * outer rows too.
 */
final class KeyedLowering {

  private final PlanContext context;
  private final PlanLowering plans;
  private final RexLowering expressions;

  KeyedLowering(PlanContext context, PlanLowering plans, RexLowering expressions) {
    this.context = context;
    this.plans = plans;
    this.expressions = expressions;
  }

  PhysicalPlan keyed(RelNode plan) {
    if (plan instanceof LogicalProject project
        && project.getProjects().stream().anyMatch(e -> OuterValues.isReadBy(e, OuterValues.OF_ANY))
        && project.getProjects().stream().allMatch(Reevaluation::isRepeatable)
        && OuterKeys.of(withoutLimit(project.getInput())) != null) {
      // A select list that reads the outer row is computed for that row, from rows found by keys.
      Lowered rows = keyed(project.getInput(), CorrelatedRows.read(project.getProjects()));
      return new PhysicalPlan.Project(
          rows.plan(), expressions.lowerAll(project.getProjects(), rows::column));
    }
    PhysicalPlan each = plans.lower(plan);
    long rowsMax = limitOf(each);
    PhysicalPlan.KeyedRows rows =
        forAllKeys(rowsMax == Long.MAX_VALUE ? plan : withoutLimit(plan), each, rowsMax);
    if (rows == null
        || rows.isListable()
        || rowsMax > 1
        || !Plans.has(each, PhysicalPlan.Sort.class::isInstance)) {
      return rows == null ? each : rows;
    }
    // Where keys have many rows, only storage knows the first one of each.
    boolean hasLooseKeys = hasLooseKeys(each);
    PhysicalPlan.KeyedRows firsts =
        hasLooseKeys || Plans.has(each, PhysicalPlan.Append.class::isInstance)
            ? forAllKeys(firstOfSort(withoutLimit(plan)), each, Long.MAX_VALUE)
            : null;
    return firsts != null
            && Plans.has(
                firsts.all(),
                node ->
                    node instanceof PhysicalPlan.TableScan scan && scan.indexes().firstOf() != null)
        ? firsts
        : hasLooseKeys ? rows : each;
  }

  /**
   * Whether a scan compares values with the outer row's whose bytes may differ, as those of {@code
   * jsonb} do. The runs of such a scan share nothing by themselves.
   */
  private static boolean hasLooseKeys(PhysicalPlan plan) {
    return Plans.hasExpression(
        plan,
        node ->
            node instanceof Expr.Call call
                && call.arguments().size() == 2
                && KeptForm.maySuit(call.arguments().getFirst().type())
                && call.type() == BuiltinTypes.BOOL
                && !Exprs.isFixed(call));
  }

  /** Null when the query reads more of the outer row than keys. */
  private PhysicalPlan.@Nullable KeyedRows forAllKeys(
      RelNode query, PhysicalPlan each, long rowsMax) {
    OuterKeys outer = OuterKeys.of(query);
    if (outer == null
        || !OuterValues.isRepeatable(query)
        || Plans.hasSubqueries(each)
        || Plans.hasEffects(each)) {
      return null;
    }
    Lowered rows = plans.lower(outer.rows(), all(query).union(CorrelatedRows.read(outer.ofRows())));
    OuterKeys.Compared compared = outer.compared(expressions, rows);
    var columns = new ArrayList<>(compared.ofRows());
    for (int i = 0; i < each.types().size(); i++) {
      columns.add(new Expr.Input(rows.column(i), each.types().get(i)));
    }
    var all = new PhysicalPlan.Project(rows.plan(), columns);
    RowEstimates estimates = context.estimates();
    boolean isLimited = rowsMax < Long.MAX_VALUE;
    boolean isListable =
        estimates.isListable(rows.plan(), compared.ofRows(), isLimited)
            && !(isLimited && estimates.hasLargeKeys(rows.plan(), compared.ofRows(), each));
    return Plans.isSameThroughout(all)
        ? new PhysicalPlan.KeyedRows(
            each,
            all,
            compared.values(),
            outer.rowsRead(rows.plan(), compared.ofRows(), estimates),
            isListable,
            rowsMax)
        : null;
  }

  /** The right side of a LATERAL, without the columns that nothing reads. */
  Lowered lateral(RelNode plan, ImmutableBitSet needed) {
    if (needed.equals(all(plan))) {
      return Lowered.same(keyed(plan));
    }
    if (!(plan instanceof LogicalProject project)) {
      return keyed(plan, needed);
    }
    List<RexNode> outputs = project.getProjects();
    var kept =
        all(plan).asList().stream().filter(i -> needed.get(i) || Effects.has(outputs.get(i)));
    ImmutableBitSet places = ImmutableBitSet.of(kept.toList());
    List<RexNode> columns = places.asList().stream().map(outputs::get).toList();
    RelNode rows =
        LogicalProject.create(
            project.getInput(), List.of(), columns, (List<String>) null, project.getVariablesSet());
    return new Lowered(keyed(rows), Lowered.places(places, outputs.size()));
  }

  /** {@link #keyed(RelNode)} for some of a plan's columns. */
  Lowered keyed(RelNode plan, ImmutableBitSet read) {
    List<RexInputRef> columns =
        read.asList().stream().map(i -> context.rexBuilder().makeInputRef(plan, i)).toList();
    RelNode rows = LogicalProject.create(plan, List.of(), columns, (List<String>) null, Set.of());
    return new Lowered(keyed(rows), Lowered.places(read, plan.getRowType().getFieldCount()));
  }

  /**
   * The count of a plain LIMIT at the top of a plan; else the greatest long. LIMIT 1 of a sorted
   * scan does not count: storage knows the first row of each key.
   */
  private static long limitOf(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project -> limitOf(project.input());
      case PhysicalPlan.Limit limit
          when limit.offset() == null
              && limit.tieKeys().isEmpty()
              && limit.fetch() instanceof Expr.Constant(Long count, var _)
              && (count > 1
                  || (count == 1
                      && (Pipelines.scan(limit.input()) != null
                          || Plans.readsSeveral(limit.input())
                          || hasLooseKeys(limit)))) ->
          count;
      default -> Long.MAX_VALUE;
    };
  }

  private static RelNode withoutLimit(RelNode plan) {
    return belowProjections(plan, node -> node instanceof LimitRel limit ? limit.getInput() : node);
  }

  /** LIMIT 1 as DISTINCT ON without keys. */
  private static RelNode firstOfSort(RelNode plan) {
    return belowProjections(plan, node -> new DistinctOnRel(node, List.of()));
  }

  private static RelNode belowProjections(RelNode plan, UnaryOperator<RelNode> change) {
    return plan instanceof LogicalProject project
        ? project.copy(project.getTraitSet(), List.of(belowProjections(project.getInput(), change)))
        : change.apply(plan);
  }
}
