package org.orrery.sql.exec.stream;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.VectorCopy;

/** Functions in FROM, side by side, shorter ones padded with NULLs. */
public final class FunctionScanOperator implements Operator {

  private static final int FIRST_ROWS = 16;

  private final PhysicalPlan.FunctionScan scan;
  private final List<FunctionRows> calls = new ArrayList<>();
  private long ordinality;

  /** Batches begin small and grow: {@code unnest} of a row's array gives a few rows each time. */
  private int rowsMax = FIRST_ROWS;

  /** The functions are called when the first row is wanted; a filter above may never want one. */
  private boolean isStarted;

  private boolean isDone;

  public FunctionScanOperator(PhysicalPlan.FunctionScan scan, Operators factory) {
    this.scan = scan;
    int firstColumn = 0;
    for (Expr.Call call : scan.calls()) {
      int width = call.function().isComposite() ? call.function().outputs().size() : 1;
      calls.add(
          new FunctionRows(call, factory, scan.types().subList(firstColumn, firstColumn + width)));
      firstColumn += width;
    }
  }

  @Override
  public boolean rewind() {
    ordinality = 0;
    rowsMax = FIRST_ROWS;
    isStarted = false;
    isDone = false;
    return true;
  }

  @Override
  public @Nullable Batch next() {
    if (!isStarted) {
      isStarted = true;
      calls.forEach(call -> call.start(Batch.withoutColumns(1), 0));
    }
    if (calls.size() == 1 && !scan.withOrdinality() && calls.getFirst().givesColumns()) {
      return calls.getFirst().nextBatch();
    }
    if (isDone) {
      return null;
    }
    Vector[] columns = VectorCopy.allocate(scan.types(), rowsMax);
    int rowCount = 0;
    while (rowCount < rowsMax && copyRow(columns, rowCount)) {
      if (scan.withOrdinality()) {
        columns[columns.length - 1].set(rowCount, ++ordinality);
      }
      rowCount++;
    }
    isDone = rowCount < rowsMax;
    rowsMax = Batch.ROWS_MAX;
    return rowCount == 0 ? null : new Batch(columns, rowCount);
  }

  private boolean copyRow(Vector[] columns, int row) {
    boolean any = false;
    int first = 0;
    for (FunctionRows call : calls) {
      any |= call.advance();
      call.copyTo(columns, first, row);
      first += call.width();
    }
    return any;
  }

  @Override
  public void close() {
    calls.forEach(FunctionRows::close);
  }
}
