package org.orrery.sql.exec.operator;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.spool.KeptInputOperator;
import org.orrery.sql.exec.stream.FilterOperator;
import org.orrery.sql.exec.stream.LimitOperator;
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.stream.ProjectSetOperator;
import org.orrery.sql.exec.stream.ValuesOperator;
import org.orrery.sql.exec.write.BatchViews;

/**
 * Gives the rows of its input one at a time, so that the expressions above it are computed for a
 * row only when the row before has been written, or has passed all of them.
 */
final class SingleRowsOperator implements Operator {

  private final Operator input;
  private @Nullable Batch rows;
  private int index;

  private SingleRowsOperator(Operator input) {
    this.input = input;
  }

  /** The input of a write, whose last volatile expressions are computed row by row. */
  static Operator of(PhysicalPlan plan, OperatorFactory factory) {
    return new Steps(factory, true, false).of(plan);
  }

  /** The same, but the rows that a LATERAL or a function gives for one row stay together. */
  static Operator bySets(PhysicalPlan plan, OperatorFactory factory) {
    return new Steps(factory, true, true).of(plan);
  }

  /** The same for a query, or a part of one, whose rows {@link RowTurns take turns}. */
  static Operator ofQuery(PhysicalPlan plan, OperatorFactory factory) {
    return new Steps(factory, Plans.hasExpression(plan, Exprs::mayWrite), false).of(plan);
  }

  /** Whether a limit counts rows as they come from calls with effects, with no order between. */
  static boolean isCounted(PhysicalPlan.Limit limit) {
    return NeededRows.matter(limit.input())
        && !Plans.has(limit.input(), PhysicalPlan.Sort.class::isInstance);
  }

  /** Whether a conjunct of a scan's filter is tested for one row at a time. */
  static boolean isLate(Expr conjunct) {
    return Exprs.has(
        conjunct,
        node ->
            Exprs.changesState(node)
                || (node instanceof Expr.Subquery subquery
                    && Plans.hasExpression(subquery.plan(), Exprs::changesState)));
  }

  /**
   * Starts the nodes of a plan down to the last one with a volatile call.
   *
   * @param mayWrite whether tables may be written between the rows
   * @param keepsSets whether the rows that come of one row stay in one batch
   */
  private record Steps(OperatorFactory factory, boolean mayWrite, boolean keepsSets) {

    Operator of(PhysicalPlan plan) {
      Operator single =
          plan instanceof PhysicalPlan.Values || !Plans.isRepeatable(plan) ? step(plan) : null;
      return single == null
          ? rowsOf(plan)
          : MeasuredOperator.of(plan, single, factory.context(), null);
    }

    /** Null for a node that needs its input in batches. */
    private @Nullable Operator step(PhysicalPlan plan) {
      ExpressionCompiler compiler = factory.expressions();
      return switch (plan) {
        case PhysicalPlan.Values values -> new ValuesOperator(values, compiler, 1);
        case PhysicalPlan.Project project ->
            new ProjectOperator(of(project.input()), project.expressions(), compiler);
        case PhysicalPlan.Filter filter ->
            new FilterOperator(of(filter.input()), filter.condition(), compiler);
        case PhysicalPlan.TableScan scan when scan.filter() != null ->
            filtered(scan, scan.filter());
        case PhysicalPlan.NestedLoop join when join.correlation() >= 0 ->
            ofSets(new NestedLoopOperator(join, factory, of(join.left())));
        case PhysicalPlan.ProjectSet sets ->
            ofSets(new ProjectSetOperator(sets, factory, of(sets.input())));
        case PhysicalPlan.Append append -> new AppendOperator(append, factory, this::of);
        case PhysicalPlan.Limit limit when isCounted(limit) ->
            new LimitOperator(
                LimitOperator.steady(limit, compiler), compiler, _ -> of(limit.input()));
        default -> null;
      };
    }

    private Operator ofSets(Operator sets) {
      return keepsSets ? sets : new SingleRowsOperator(sets);
    }

    /** A scan whose volatile conditions are left to a filter above it. */
    private Operator filtered(PhysicalPlan.TableScan scan, Expr filter) {
      List<Expr> early = Exprs.conjuncts(filter).stream().filter(each -> !isLate(each)).toList();
      List<Expr> late =
          Exprs.conjuncts(filter).stream().filter(SingleRowsOperator::isLate).toList();
      Operator rows = rowsOf(scan.withFilter(early.isEmpty() ? null : new Expr.And(early)));
      return late.isEmpty()
          ? rows
          : new FilterOperator(rows, new Expr.And(late), factory.expressions());
    }

    private Operator rowsOf(PhysicalPlan plan) {
      return new SingleRowsOperator(
          mayWrite && Plans.scansStorage(plan)
              ? new KeptInputOperator(plan, factory)
              : factory.create(plan));
    }
  }

  @Override
  public @Nullable Batch next() {
    if (rows == null || index == rows.size()) {
      rows = input.next();
      index = 0;
    }
    return rows == null ? null : BatchViews.single(rows, rows.position(index++));
  }

  @Override
  public void close() {
    input.close();
  }
}
