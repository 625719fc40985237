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
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.stream.ValuesOperator;
import org.orrery.sql.exec.write.BatchViews;

/**
 * Gives the rows of its input one at a time, so that the expressions above it are computed for a
 * row only when the row before has been written.
 */
final class SingleRowsOperator implements Operator {

  private final Operator input;
  private @Nullable Batch rows;
  private int index;

  private SingleRowsOperator(Operator input) {
    this.input = input;
  }

  /** The operator of a plan whose last volatile expressions are computed row by row. */
  static Operator of(PhysicalPlan plan, OperatorFactory factory) {
    ExpressionCompiler compiler = factory.expressions();
    Operator single =
        switch (plan) {
          case PhysicalPlan.Values values -> new ValuesOperator(values, compiler, 1);
          case PhysicalPlan.Project project when !Plans.isRepeatable(plan) ->
              new ProjectOperator(of(project.input(), factory), project.expressions(), compiler);
          case PhysicalPlan.Filter filter when !Plans.isRepeatable(plan) ->
              new FilterOperator(of(filter.input(), factory), filter.condition(), compiler);
          case PhysicalPlan.TableScan scan
              when scan.filter() != null && !Plans.isRepeatable(plan) ->
              filtered(scan, scan.filter(), factory);
          default -> null;
        };
    if (single != null) {
      return MeasuredOperator.of(plan, single, factory.context(), null);
    }
    return new SingleRowsOperator(
        Plans.scansStorage(plan) ? new KeptInputOperator(plan, factory) : factory.create(plan));
  }

  /** A scan whose volatile conditions are left to a filter above it. */
  private static Operator filtered(
      PhysicalPlan.TableScan scan, Expr filter, OperatorFactory factory) {
    List<Expr> early =
        Exprs.conjuncts(filter).stream().filter(each -> !Exprs.mayWrite(each)).toList();
    List<Expr> late = Exprs.conjuncts(filter).stream().filter(Exprs::mayWrite).toList();
    var below =
        new PhysicalPlan.TableScan(
            scan.table(),
            scan.columns(),
            scan.columnTypes(),
            scan.bounds(),
            early.isEmpty() ? null : new Expr.And(early),
            scan.chunks(),
            scan.withRowIds(),
            scan.indexes());
    Operator rows = new SingleRowsOperator(new KeptInputOperator(below, factory));
    return late.isEmpty()
        ? rows
        : new FilterOperator(rows, new Expr.And(late), factory.expressions());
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
