package org.orrery.sql.exec.stream;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;

/** Computes columns. */
public final class ProjectOperator implements Operator {

  private final Operator input;
  private final Evaluator[] evaluators;

  private final LateError late;
  private final @Nullable InRowOrder ordered;

  public ProjectOperator(Operator input, List<Expr> expressions, ExpressionCompiler compiler) {
    this.input = input;
    this.evaluators = new Evaluator[expressions.size()];
    for (int i = 0; i < evaluators.length; i++) {
      evaluators[i] = compiler.compile(expressions.get(i));
    }
    this.late = new LateError(expressions);
    this.ordered = InRowOrder.of(expressions, compiler);
  }

  @Override
  public @Nullable Batch next() {
    late.raise();
    Batch batch = input.next();
    if (batch == null) {
      return null;
    }
    try {
      return project(batch);
    } catch (OrreryException e) {
      return project(late.rowsBefore(e, batch, this::project));
    }
  }

  private Batch project(Batch batch) {
    var columns = new Vector[evaluators.length];
    if (ordered != null) {
      ordered.compute(evaluators, batch, columns);
    }
    for (int i = 0; i < columns.length; i++) {
      if (columns[i] == null) {
        columns[i] = evaluators[i].evaluate(batch, batch.selection(), batch.size());
      }
    }
    var projected = new Batch(columns, batch.rowCount());
    projected.select(batch.selection(), batch.size());
    return projected;
  }

  @Override
  public void readLate() {
    input.readLate();
  }

  @Override
  public boolean rewind() {
    late.forget();
    return input.rewind();
  }

  @Override
  public void close() {
    input.close();
  }
}
