package org.orrery.sql.exec.stream;

import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.ValueRows;
import org.orrery.sql.exec.rows.VectorCopy;

/** Literal rows. */
public final class ValuesOperator implements Operator {

  private final ValueRows<Expr> rows;
  private final ExpressionCompiler expressions;
  private final int batchRowsMax;
  private int nextRow;

  /** For each column, the last expression that was compiled, with its evaluator. */
  private final @Nullable Expr[] compiled;

  private final @Nullable Evaluator[] evaluators;

  /** All evaluators, once the rows are computed again, as for each left row of a LATERAL. */
  private @Nullable IdentityHashMap<Expr, Evaluator> ofReruns;

  public ValuesOperator(PhysicalPlan.Values values, ExpressionCompiler expressions) {
    this(values, expressions, Batch.ROWS_MAX);
  }

  public ValuesOperator(
      PhysicalPlan.Values values, ExpressionCompiler expressions, int batchRowsMax) {
    this.batchRowsMax = batchRowsMax;
    this.rows = values.rows();
    this.expressions = expressions;
    this.compiled = new Expr[rows.types().size()];
    this.evaluators = new Evaluator[compiled.length];
  }

  @Override
  public @Nullable Batch next() {
    int rowCount = Math.min(batchRowsMax, rows.size() - nextRow);
    if (rowCount <= 0) {
      return null;
    }
    Vector[] columns = VectorCopy.allocate(rows.types(), rowCount);
    for (int column = 0; column < columns.length; column++) {
      if (rows.isConstant(column)) {
        VectorCopy.gather(rows.constants(column), null, nextRow, rowCount, columns[column], 0);
        Vector.Block block = rows.block(column, nextRow, rowCount);
        if (block != null) {
          columns[column].keep(block);
        }
      }
    }
    boolean isDone =
        rows.expressions().isEmpty()
            || (rowCount > 1 && rows.expressions().size() == 1 && computesWhole(columns, rowCount));
    for (int row = 0; !isDone && row < rowCount; row++) {
      for (int column = 0; column < columns.length; column++) {
        if (!rows.isConstant(column)) {
          set(columns[column], row, column);
        }
      }
    }
    nextRow += rowCount;
    return new Batch(columns, rowCount);
  }

  /**
   * Computes the only expression at once if it is a draw for all these rows, as a serial column
   * has.
   */
  private boolean computesWhole(Vector[] columns, int rowCount) {
    Expr only = rows.expressions().getFirst();
    int column = 0;
    while (rows.isConstant(column)) {
      column++;
    }
    // The rows that have it follow each other.
    if (rows.expression(nextRow, column) == null
        || rows.expression(nextRow + rowCount - 1, column) == null
        || !isCastDraw(only)) {
      return false;
    }
    columns[column] =
        evaluator(column, only).evaluate(Batch.withoutColumns(rowCount), null, rowCount);
    return true;
  }

  /**
   * Whether an expression is {@code nextval} of a constant, perhaps with a built-in function of it.
   */
  private static boolean isCastDraw(Expr expression) {
    return expression instanceof Expr.Call(var function, var arguments, var _)
        && arguments.size() == 1
        && !function.runsStatements()
        && (function.name().equals("nextval")
            ? arguments.getFirst() instanceof Expr.Constant
            : !function.isVolatile() && isCastDraw(arguments.getFirst()));
  }

  private void set(Vector target, int row, int column) {
    Expr expression = rows.expression(nextRow + row, column);
    if (expression == null) {
      target.copyFrom(rows.constants(column), nextRow + row, row);
    } else if (expression instanceof Expr.Parameter) {
      target.set(row, expressions.valueOf(expression));
    } else {
      target.set(row, ExpressionCompiler.evaluateOnce(evaluator(column, expression)));
    }
  }

  /** The evaluator of an expression; rows often have the same one, such as a column's default. */
  @SuppressWarnings("ReferenceEquality") // An equal expression may be compiled again.
  private Evaluator evaluator(int column, Expr expression) {
    Evaluator known = evaluators[column];
    if (known == null || compiled[column] != expression) {
      known =
          ofReruns == null
              ? expressions.compile(expression)
              : ofReruns.computeIfAbsent(expression, expressions::compile);
      compiled[column] = expression;
      evaluators[column] = known;
    }
    return known;
  }

  @Override
  public boolean rewind() {
    nextRow = 0;
    if (ofReruns == null && rows.size() > 1) {
      ofReruns = new IdentityHashMap<>();
    }
    return true;
  }

  @Override
  public void close() {
    nextRow = rows.size();
  }
}
