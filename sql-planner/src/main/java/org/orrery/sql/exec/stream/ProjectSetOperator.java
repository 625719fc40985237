package org.orrery.sql.exec.stream;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.VectorCopy;

/** Set-returning functions of a select list, in lockstep for each input row. */
public final class ProjectSetOperator implements Operator {

  /** The room for a call's first rows when calls go in step: most sets are small. */
  private static final int FIRST_ROWS = 16;

  private final PhysicalPlan.ProjectSet plan;
  private final Operator input;
  private final int inputWidth;
  private final List<FunctionRows> calls = new ArrayList<>();
  private @Nullable Batch batch;
  private int index;
  private boolean isStarted;

  /** Whether a batch ends with the input's batch, so that no later call runs ahead. */
  private boolean isInStep;

  public ProjectSetOperator(PhysicalPlan.ProjectSet plan, Operators factory, Operator input) {
    this.plan = plan;
    this.input = input;
    this.inputWidth = plan.input().types().size();
    for (Expr.Call call : plan.calls()) {
      calls.add(new FunctionRows(call, factory, List.of(call.type())));
    }
  }

  /** Has the rows of one batch of the input given before the next batch is read. */
  public ProjectSetOperator inStep() {
    isInStep = true;
    return this;
  }

  @Override
  public @Nullable Batch next() {
    int rowsMax = isInStep && batch == null ? FIRST_ROWS : Batch.ROWS_MAX;
    Vector[] columns = VectorCopy.allocate(plan.types(), rowsMax);
    int rowCount = 0;
    while (rowCount < rowsMax && !(isInStep && batch == null && rowCount > 0)) {
      if (batch == null) {
        // The rows made so far refer to nothing of the old batch, so reading on is safe.
        batch = input.next();
        index = 0;
        if (batch == null) {
          break;
        }
      }
      if (index == batch.size()) {
        batch = null;
        continue;
      }
      rowCount += expandRow(batch, columns, rowCount);
    }
    return rowCount == 0 ? null : new Batch(columns, rowCount);
  }

  /** Makes at most one output row of the current input row; returns how many. */
  private int expandRow(Batch rows, Vector[] columns, int row) {
    int position = rows.position(index);
    boolean isRepeated = isStarted && row > 0;
    if (!isStarted) {
      calls.forEach(call -> call.start(rows, position));
      isStarted = true;
    }
    boolean any = false;
    for (FunctionRows call : calls) {
      any |= call.advance();
    }
    if (!any) {
      isStarted = false;
      index++;
      return 0;
    }
    for (int column = 0; column < inputWidth; column++) {
      if (isRepeated && columns[column] instanceof BytesVector bytes && !bytes.isNull(row - 1)) {
        bytes.repeat(row - 1, row);
      } else {
        columns[column].copyFrom(rows.column(column), position, row);
      }
    }
    for (int i = 0; i < calls.size(); i++) {
      calls.get(i).copyTo(columns, inputWidth + i, row);
    }
    return 1;
  }

  @Override
  public void close() {
    calls.forEach(FunctionRows::close);
    input.close();
  }
}
