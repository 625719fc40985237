package org.orrery.sql.exec.operator;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.sql.exec.stream.LimitOperator;
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.stream.SliceOperator;

/**
 * Any few rows of a DISTINCT over a scan. They are looked for among the scan's first rows. If these
 * have too few different values, all rows are grouped, which threads and nodes can share.
 */
final class FirstDistinctRows implements Operator {

  /** So many rows are read for each wanted one before all are grouped. */
  private static final int ROWS_A_WANTED_ROW = 16;

  private static final int TRIED_ROWS_MIN = 4 * Batch.ROWS_MAX;
  private static final int WANTED_MAX = 4 * Batch.ROWS_MAX;

  private final PhysicalPlan.HashAggregate plan;
  private final int rowsWanted;
  private final OperatorFactory factory;
  private final QueryMemory.Share memory;
  private @Nullable Supplier<@Nullable Batch> result;
  private @Nullable Operator whole;

  private FirstDistinctRows(
      PhysicalPlan.HashAggregate plan, int rowsWanted, OperatorFactory factory) {
    this.plan = plan;
    this.rowsWanted = rowsWanted;
    this.factory = factory;
    this.memory = factory.context().memory().hashShare("Grouping");
  }

  /** Whether a plan is such a DISTINCT, and its input may be read twice. */
  static boolean suits(PhysicalPlan.HashAggregate plan) {
    return Plans.isDistinctScan(plan) && Plans.isRepeatable(plan) && !Plans.hasEffects(plan);
  }

  /** At least so many rows, if the plan has them; null when they are too many. */
  static @Nullable Operator of(
      PhysicalPlan.HashAggregate plan, long rowsWanted, OperatorFactory factory) {
    return rowsWanted > WANTED_MAX
        ? null
        : MeasuredOperator.of(
            plan, new FirstDistinctRows(plan, (int) rowsWanted, factory), factory.context(), null);
  }

  @Override
  public @Nullable Batch next() {
    if (result == null) {
      RowStore rows = amongFirstRows();
      if (rows == null) {
        memory.set(0);
        whole = new AggregateOperator(plan, factory, List.of());
        result = whole::next;
      } else {
        result = rows.reader()::next;
      }
    }
    return result.get();
  }

  /** Null when the first rows have too few different values, and more rows follow. */
  private @Nullable RowStore amongFirstRows() {
    var rows = new RowStore(plan.types());
    var known = new KeyTable(plan.types());
    var numbers = new int[Batch.ROWS_MAX];
    int rowsLeft = Math.max(TRIED_ROWS_MIN, ROWS_A_WANTED_ROW * rowsWanted);
    try (Operator input =
        new SliceOperator(
            factory.create(plan.input()), () -> (long) ROWS_A_WANTED_ROW * rowsWanted)) {
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        Vector[] keys = batch.columns(plan.keys());
        known.assign(keys, batch.selection(), batch.size(), numbers);
        for (int i = 0; i < batch.size() && rows.rowCount() < rowsWanted; i++) {
          if (numbers[i] == rows.rowCount()) {
            rows.appendRow(keys, batch.position(i));
          }
        }
        memory.set(rows.retainedBytes() + known.retainedBytes());
        if (rows.rowCount() == rowsWanted) {
          break;
        }
        rowsLeft -= batch.size();
        if (rowsLeft <= 0 || memory.isTight()) {
          return null;
        }
      }
    }
    return rows;
  }

  @Override
  public void close() {
    if (whole != null) {
      whole.close();
    }
    memory.close();
  }

  /**
   * The rows that a limit needs of DISTINCT or a sorted DISTINCT ON; null for other plans and many
   * rows.
   */
  static @Nullable Operator below(
      PhysicalPlan plan, PhysicalPlan.Limit limit, OperatorFactory factory) {
    ExpressionCompiler expressions = factory.expressions();
    if (plan instanceof PhysicalPlan.Project project && !NeededRows.matter(plan)) {
      Operator input = below(project.input(), limit, factory);
      return input == null ? null : new ProjectOperator(input, project.expressions(), expressions);
    }
    if (plan instanceof PhysicalPlan.HashAggregate groups && suits(groups)) {
      return of(groups, LimitOperator.rowsNeeded(limit, expressions), factory);
    }
    if (!(plan instanceof PhysicalPlan.DistinctOn(PhysicalPlan.Sort sort, var _))) {
      return null;
    }
    long rows = LimitOperator.rowsNeeded(limit, expressions);
    return rows > SortOperator.TOP_ROWS_MAX
        ? null
        : TopByKeys.of(new PhysicalPlan.Sort(plan, sort.keys()), (int) rows, factory);
  }
}
