package org.orrery.sql.exec.operator;

import static org.orrery.sql.exec.scan.Pipelines.isOverSort;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.sql.exec.stream.LimitOperator;
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.sql.exec.top.RepeatedOrder;

/** Chooses the way to the rows that LIMIT and OFFSET need of their input. */
record Limits(OperatorFactory factory, ExecutionContext context, ExpressionCompiler expressions) {

  Operator start(PhysicalPlan.Limit planned) {
    PhysicalPlan.Limit limit = LimitOperator.steady(planned, expressions);
    if (limit.neighbours() != null) {
      return new NeighboursOperator(limit, limit.neighbours(), factory);
    }
    if (factory.isLookUp(limit.input()) && !factory.isCounted(limit.input())) {
      return new LimitOperator(factory.create(limit.input()), limit, expressions);
    }
    boolean isCounted = limit.fetch() != null && factory.isCounted(limit.input());
    boolean isOverSort =
        isOverSort(limit.input()) && !(isCounted && NeededRows.isTestedInOrder(limit.input()));
    if (limit.tieKeys().isEmpty() && isOverSort) {
      Operator known = repeated(planned);
      if (known != null) {
        return known;
      }
      long rows = LimitOperator.rowsNeeded(limit, expressions);
      long skipped = context.isParallelSafe() ? LimitOperator.rowsSkipped(limit, expressions) : 0;
      if (DeepPage.suits(skipped, rows) && !NeededRows.matter(limit.input())) {
        return factory.overSort(limit.input(), sort -> new DeepPage(sort, skipped, rows, factory));
      }
      if (rows <= SortOperator.TOP_ROWS_MAX) {
        Operator top = factory.overSort(limit.input(), sort -> factory.topOfRun(sort, (int) rows));
        return new LimitOperator(top, limit, expressions);
      }
    }
    if (limit.tieKeys().isEmpty() && limit.fetch() != null) {
      Operator first = FirstDistinctRows.below(limit.input(), limit, factory);
      if (first != null) {
        return new LimitOperator(first, limit, expressions);
      }
    }
    if (!limit.tieKeys().isEmpty() && isOverSort) {
      long rows = LimitOperator.rowsNeeded(limit, expressions);
      return new LimitOperator(
          factory.overSort(limit.input(), sort -> factory.inOrder(sort, rows)), limit, expressions);
    }
    long rows = LimitOperator.rowsNeeded(limit, expressions);
    if (!(JoinInRounds.belowProjections(limit.input()) instanceof PhysicalPlan.HashAggregate)) {
      context.mayStopAfter(rows);
    }
    if (limit.input() instanceof PhysicalPlan.LockRows lock && limit.tieKeys().isEmpty()) {
      Operator locked = MeasuredOperator.of(lock, factory.lockRows(lock, rows), context, null);
      return new LimitOperator(locked, limit, expressions);
    }
    if (isCounted) {
      return new LimitOperator(
          limit, expressions, needed -> new NeededRows(factory, needed).of(limit.input()));
    }
    if (limit.fetch() != null && RightRounds.suits(limit.input(), factory)) {
      return new LimitOperator(RightRounds.of(limit.input(), factory), limit, expressions);
    }
    if (limit.fetch() != null && JoinInRounds.suits(limit.input(), factory)) {
      return new LimitOperator(
          limit,
          expressions,
          needed -> JoinInRounds.of(limit.input(), needed.getAsLong(), factory));
    }
    return new LimitOperator(unsorted(limit, rows), limit, expressions);
  }

  private Operator unsorted(PhysicalPlan.Limit limit, long rows) {
    PhysicalPlan input = limit.input();
    if (isAnyRowEnough(limit)) {
      return factory.anyRow(input);
    }
    Operator first =
        limit.tieKeys().isEmpty() && limit.fetch() != null ? factory.firstRows(input, rows) : null;
    return first == null ? factory.create(input) : first;
  }

  /** Whether a limit wants one row of plain tables for each outer row. Chunks keep their order. */
  private boolean isAnyRowEnough(PhysicalPlan.Limit limit) {
    PhysicalPlan.TableScan scan = Pipelines.scan(limit.input());
    return !context.isParallelSafe()
        && (scan == null ? Plans.readsSeveral(limit.input()) : scan.table().partitioning() == null)
        && limit.tieKeys().isEmpty()
        && LimitOperator.rowsNeeded(limit, expressions) == 1;
  }

  /** What a subquery that is run again and again has kept; null when a plain run is better. */
  private @Nullable Operator repeated(PhysicalPlan.Limit limit) {
    RepeatedOrder order = context.isParallelSafe() ? null : factory.order(limit);
    Operator rows = order == null ? null : order.start();
    return rows == null ? null : factory.overSort(limit.input(), _ -> rows);
  }
}
