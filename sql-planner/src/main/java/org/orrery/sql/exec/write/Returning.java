package org.orrery.sql.exec.write;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.ColumnEvaluators;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;

/** The result of a write: what RETURNING makes of its rows, or their number. */
final class Returning implements AutoCloseable {

  private final Modify plan;
  private final ExecutionContext context;
  private final QueryMemory.Share memory;
  private final int width;
  private final @Nullable ColumnEvaluators expressions;
  private final Set<Integer> inputs = new HashSet<>();
  private final RowStore result;
  private long rowCount;

  Returning(Modify plan, ExecutionContext context, ExpressionCompiler compiler) {
    this.plan = plan;
    this.context = context;
    this.memory = context.memory().share("RETURNING");
    this.width = plan.target().columnTypes().size();
    this.result = new RowStore(plan.types());
    List<Expr> returning = plan.returning();
    this.expressions = returning == null ? null : new ColumnEvaluators(returning, compiler);
    if (returning != null) {
      returning.forEach(each -> inputs.addAll(Exprs.inputs(each)));
    }
  }

  /** Whether an expression reads where a new row is: {@code ctid}, or a hypertable's chunk. */
  boolean needsRowIds() {
    return inputs.contains(width + Modify.CHUNK_AT) || inputs.contains(width + Modify.ROW_AT);
  }

  /**
   * Adds written rows, with the columns of the relation that the statement names.
   *
   * @param names where new rows are; null when they are not needed
   * @param tableOid the table that has the rows
   * @param isUpdated whether they replace others
   */
  void add(Batch rows, @Nullable NewRowIds names, int tableOid, boolean isUpdated) {
    rowCount += rows.size();
    if (expressions == null) {
      return;
    }
    Vector[] input =
        Arrays.copyOf(
            rows.columns(), Math.max(rows.columns().length, width + Modify.UPDATER_AT + 1));
    if (names != null) {
      input[width + Modify.CHUNK_AT] = names.chunks();
      input[width + Modify.ROW_AT] = names.rows();
    }
    if (plan.target().tree() != null && inputs.contains(width + Modify.TABLE_AT)) {
      input[width + Modify.TABLE_AT] = BatchViews.filled(rows, tableOid);
    }
    if (plan.kind() == Modify.Kind.INSERT && inputs.contains(width + Modify.UPDATER_AT)) {
      input[width + Modify.UPDATER_AT] =
          BatchViews.filled(rows, isUpdated ? (int) context.transaction().number() : 0);
    }
    Vector[] columns = expressions.evaluate(BatchViews.withColumns(rows, input));
    result.append(BatchViews.withColumns(rows, columns));
    memory.hold(result);
  }

  /** The result, once all rows are added. */
  RowStore finish() {
    if (expressions == null) {
      var count = new LongVector(1);
      count.setLong(0, rowCount);
      result.append(new Batch(new Vector[] {count}, 1));
    }
    return result;
  }

  @Override
  public void close() {
    result.close();
    memory.close();
  }
}
