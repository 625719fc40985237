package org.orrery.sql.exec.stream;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.VectorCopy;

/** Functions in FROM, side by side, shorter ones padded with NULLs. */
public final class FunctionScanOperator implements Operator {

  private static final int FIRST_ROWS = 16;

  private final PhysicalPlan.FunctionScan scan;
  private final FunctionRows[] calls;
  private long ordinality;

  /** Batches begin small and grow: {@code unnest} of a row's array gives a few rows each time. */
  private int rowsMax = FIRST_ROWS;

  /** The functions are called when the first row is wanted; a filter above may never want one. */
  private boolean isStarted;

  private boolean isDone;

  public FunctionScanOperator(PhysicalPlan.FunctionScan scan, Operators factory) {
    this.scan = scan;
    this.calls = FunctionRows.of(scan, factory);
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
      for (FunctionRows call : calls) {
        call.start();
      }
    }
    if (calls.length == 1 && !scan.withOrdinality() && calls[0].givesColumns()) {
      return calls[0].nextBatch();
    }
    if (isDone) {
      return null;
    }
    Vector[] columns = VectorCopy.allocate(scan.types(), rowsMax);
    int rowCount = FunctionRows.readAll(calls, columns, 0, rowsMax);
    for (int row = 0; row < rowCount && scan.withOrdinality(); row++) {
      ((LongVector) columns[columns.length - 1]).setLong(row, ++ordinality);
    }
    isDone = rowCount < rowsMax;
    rowsMax = Batch.ROWS_MAX;
    return rowCount == 0 ? null : new Batch(columns, rowCount);
  }

  @Override
  public void close() {
    for (FunctionRows call : calls) {
      call.close();
    }
  }
}
