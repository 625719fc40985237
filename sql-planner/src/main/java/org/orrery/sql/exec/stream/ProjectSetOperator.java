package org.orrery.sql.exec.stream;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ColumnUse;
import org.orrery.sql.exec.DeferredInput;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.UnreadColumns;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.DifferentRows;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.VectorCopy;

/**
 * Each row of an input beside the rows that functions make of it, in lockstep. A batch ends with
 * the input's batch, so no call runs ahead of it, and the input's strings are not copied.
 */
public final class ProjectSetOperator implements Operator {
  /** The room in a first batch for each row of the input: most sets are small. */
  private static final int FIRST_ROWS = 16;

  private final Operator input;
  private final ExecutionContext context;
  private final int inputWidth;
  private final FunctionRows[] calls;

  /** The types of the calls' columns and of the ordinality. */
  private final List<SqlType> types;

  private final boolean withOrdinality;

  /** The position in the input's batch of each row that was made. */
  private int[] positions = {};

  private @Nullable Batch batch;
  private @Nullable DifferentRows different;
  private int index;
  private boolean isStarted;
  private boolean isPadded;

  /** How many rows the current row of the input has got. */
  private long ordinality;

  /** Gets ready for a reader that needs no order. */
  private Runnable unordered = () -> {};

  /** Stands between the calls and such a reader, unless another operator gives all rows. */
  private @Nullable RunsInTurn byRuns;

  private @Nullable Operator inTurn;

  /** The error of a call, held back until the rows before it have been passed on. */
  private @Nullable OrreryException failure;

  private @Nullable Supplier<ColumnUse> use;
  private int rowsBeforeUse = DeferredInput.ROWS_BEFORE;

  /** NULLs for each column of the input that the reader has no use for; null for the others. */
  private final @Nullable Vector[] unread;

  /** The functions of a select list, each of which gives one column. */
  public ProjectSetOperator(PhysicalPlan.ProjectSet plan, Operators factory, Operator input) {
    this(plan.calls(), factory, input, plan.input().types().size());
    this.unordered =
        () -> {
          inTurn = RowsInTurn.of(plan, input, factory);
          byRuns = inTurn == null ? new RunsInTurn(input, () -> shape(plan)) : null;
        };
  }

  private RunsInTurn.@Nullable Shape shape(PhysicalPlan.ProjectSet plan) {
    List<Expr> all = List.copyOf(plan.calls());
    return Each.all(all, each -> Exprs.isRepeatable(each) && !Exprs.hasEffects(each))
        ? new RunsInTurn.Shape(
            Exprs.inputSet(all).stream().boxed().toList(), inputWidth, plan.types())
        : null;
  }

  /** The same behind the first {@code inputWidth} columns of an input. */
  public ProjectSetOperator(
      List<Expr.Call> selected, Operators factory, Operator input, int inputWidth) {
    this.input = input;
    this.context = factory.context();
    this.inputWidth = inputWidth;
    this.unread = new Vector[inputWidth];
    this.types = Exprs.types(selected);
    this.withOrdinality = false;
    this.calls = new FunctionRows[types.size()];
    for (int i = 0; i < calls.length; i++) {
      calls[i] = new FunctionRows(selected.get(i), factory, List.of(types.get(i)));
    }
  }

  /** Functions in FROM whose arguments read the columns of an input. */
  public ProjectSetOperator(
      PhysicalPlan.FunctionScan scan, Operators factory, Operator input, int inputWidth) {
    this.input = input;
    this.context = factory.context();
    this.inputWidth = inputWidth;
    this.unread = new Vector[inputWidth];
    this.types = scan.types();
    this.withOrdinality = scan.withOrdinality();
    this.calls = FunctionRows.of(scan, factory);
  }

  /** Gives NULLs to a row of the input of which the functions make no row, as LEFT JOIN does. */
  void padEmpty() {
    isPadded = true;
  }

  /** Whether all calls only take their argument apart, which costs little. */
  public boolean onlySplits() {
    return Arrays.stream(calls).allMatch(FunctionRows::splits);
  }

  @Override
  public void readLate(Needs needs) {
    different = needs == Needs.DIFFERENT_ROWS ? new DifferentRows() : null;
    if (needs == Needs.ROWS && batch == null && inTurn == null && byRuns == null) {
      unordered.run();
    }
  }

  @Override
  public void readOnly(Supplier<ColumnUse> newUse) {
    use = newUse;
  }

  @Override
  public @Nullable Batch next() {
    return inTurn != null
        ? inTurn.next()
        : byRuns == null ? nextOfCalls() : byRuns.next(this::nextOfCalls);
  }

  private @Nullable Batch nextOfCalls() {
    while (failure == null) {
      context.checkCancelled();
      int rowsMax = Batch.ROWS_MAX;
      if (batch == null || index == batch.size()) {
        Batch next = byRuns == null ? input.next() : byRuns.nextInput();
        batch = different == null ? next : different.of(next);
        index = 0;
        if (batch == null) {
          return null;
        }
        rowsMax = Math.min(rowsMax, FIRST_ROWS * batch.size());
      }
      Vector[] made = VectorCopy.allocate(types, rowsMax);
      positions = positions.length < rowsMax ? new int[rowsMax] : positions;
      int rowCount = fill(batch, made, rowsMax);
      if (rowCount > 0) {
        findUnread(batch, rowCount);
        return beside(batch, unread, positions, made, rowCount);
      }
    }
    throw failure;
  }

  private void findUnread(Batch rows, int madeCount) {
    if (use == null || rowsBeforeUse <= 0) {
      return;
    }
    rowsBeforeUse -= madeCount;
    if (rowsBeforeUse > 0) {
      return;
    }
    BitSet read = use.get().read();
    for (int i = read.nextClearBit(0); i < inputWidth; i = read.nextClearBit(i + 1)) {
      unread[i] = UnreadColumns.nulls(rows.column(i).kind());
    }
  }

  /** Rows that were made, behind the columns of the input's rows at these positions. */
  public static Batch beside(
      Batch input, int inputWidth, int[] positions, Vector[] made, int rowCount) {
    return beside(input, new Vector[inputWidth], positions, made, rowCount);
  }

  private static Batch beside(
      Batch input, @Nullable Vector[] unread, int[] positions, Vector[] made, int rowCount) {
    int inputWidth = unread.length;
    var columns = new Vector[inputWidth + made.length];
    for (int column = 0; column < inputWidth; column++) {
      Vector nulls = unread[column];
      columns[column] =
          nulls != null ? nulls : VectorCopy.picked(input.column(column), positions, rowCount);
    }
    System.arraycopy(made, 0, columns, inputWidth, made.length);
    return new Batch(columns, rowCount);
  }

  private int fill(Batch rows, Vector[] made, int rowsMax) {
    int rowCount = 0;
    try {
      while (rowCount < rowsMax && index < rows.size()) {
        rowCount += expandRow(rows, made, rowCount, rowsMax - rowCount);
      }
    } catch (OrreryException e) {
      if (!ValueErrors.isOfValue(e) || !Arrays.stream(calls).allMatch(FunctionRows::isPlain)) {
        throw e;
      }
      failure = e;
    }
    return rowCount;
  }

  /** Makes the next rows of the current input row; returns how many. */
  private int expandRow(Batch rows, Vector[] made, int firstRow, int rowsMax) {
    if (!isStarted) {
      for (FunctionRows call : calls) {
        call.startRow(rows, index);
      }
      isStarted = true;
      ordinality = 0;
    }
    int count = FunctionRows.readAll(calls, made, firstRow, rowsMax);
    int position = rows.position(index);
    Runs.fill(positions, firstRow, firstRow + count, position);
    if (withOrdinality) {
      long[] numbers = ((LongVector) made[made.length - 1]).values();
      for (int i = 0; i < count; i++) {
        numbers[firstRow + i] = ordinality + i + 1;
      }
    }
    ordinality += count;
    if (count < rowsMax) {
      isStarted = false;
      index++;
    }
    if (ordinality == 0 && isPadded) {
      positions[firstRow] = position;
      for (Vector column : made) {
        column.setNull(firstRow);
      }
      return 1;
    }
    return count;
  }

  @Override
  public boolean rewind() {
    batch = null;
    isStarted = false;
    failure = null;
    inTurn = null;
    byRuns = null;
    return input.rewind();
  }

  @Override
  public void close() {
    for (FunctionRows call : calls) {
      call.close();
    }
    input.close();
  }
}
