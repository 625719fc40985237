package org.orrery.sql.exec.stream;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RecordShapes;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.Splitter;

/**
 * The rows of calls of one function. A plain function gives one row. Columns come from the
 * function's outputs, or are its one value.
 */
final class FunctionRows {
  /** Larger arguments are computed row by row, so that a batch of them never fills the memory. */
  private static final int ARGUMENT_BYTES_MAX = 8 << 10;

  /** The most rows whose arguments are computed together. */
  private static final int SLICE_ROWS_MAX = 128;

  private final Expr.Call call;

  private final ExecutionContext context;
  private final FunctionDef function;

  /** The arguments of a function that gives rows, or the whole call of a plain one. */
  private final Evaluator[] arguments;

  private final SqlType[] argumentTypes;
  private final boolean isScalar;
  private final @Nullable SetFunction set;
  private final List<SqlType> types;
  private final int width;
  private SetFunction.@Nullable Rows rows;
  private @Nullable Batch batch;
  private int index;
  private boolean hasRow;

  /** Whether rows come as records that are to be taken apart. */
  private final boolean hasRecords;

  /** Whether a function of several outputs stands where one value is wanted. */
  private final boolean makesRecords;

  private final @Nullable Splitter splitter;

  /** Whether the rows of the current call come from the {@link #splitter}. */
  private boolean isSplitting;

  /** The values of the {@link #arguments}, at the positions of their rows. */
  private final Vector[] values;

  /** The {@link #values} are there for the rows of the input's batch before this one. */
  private int computedEnd;

  /** How many rows are computed together next; 0 for good once that has gone badly. */
  private int sliceRows;

  /** How many rows the last {@link #readAll} has taken from it. */
  private int readCount;

  FunctionRows(Expr.Call call, Operators factory, List<SqlType> types) {
    this.call = call;
    this.context = factory.context();
    this.function = call.function();
    if (function.isVolatile()) {
      context.leaveTrace();
    }
    this.types = types;
    this.width = types.size();
    this.argumentTypes = call.arguments().stream().map(Expr::type).toArray(SqlType[]::new);
    this.set =
        switch (function.implementation()) {
          case FunctionDef.Implementation.SetReturning(var each) -> each;
          case FunctionDef.Implementation.Scalar(var kernel)
              when function.isComposite() && !isWhole() ->
              kernel.asFields();
          default -> null;
        };
    this.makesRecords = isWhole() && function.isComposite() && set != null && !set.givesRecords();
    this.hasRecords = function.isComposite() && set != null && set.givesRecords() && !isWhole();
    this.isScalar = set == null && !function.returnsSet();
    List<Expr> computed = isScalar ? List.of(call) : call.arguments();
    this.arguments = factory.expressions().compileAll(computed).toArray(Evaluator[]::new);
    this.values = new Vector[arguments.length];
    this.sliceRows = isPlain() ? 1 : 0;
    this.splitter = set == null || hasRecords || makesRecords ? null : set.splitter();
  }

  /** The calls of functions in FROM. */
  static FunctionRows[] of(PhysicalPlan.FunctionScan scan, Operators factory) {
    var calls = new FunctionRows[scan.calls().size()];
    int first = 0;
    for (int i = 0; i < calls.length; i++) {
      Expr.Call call = scan.calls().get(i);
      int width = call.function().isComposite() ? call.function().outputs().size() : 1;
      calls[i] = new FunctionRows(call, factory, scan.types().subList(first, first + width));
      first += width;
    }
    return calls;
  }

  /** Whether the call {@linkplain Exprs#hasNoTrace has no trace}. */
  boolean isPlain() {
    return Exprs.hasNoTrace(call);
  }

  /** Whether the function only takes its argument apart. */
  boolean splits() {
    return splitter != null;
  }

  /** Starts a call whose arguments read no input. */
  void start() {
    reset();
    if (compute(Batch.withoutColumns(1), 0, false)) {
      call(0);
    }
  }

  /** Starts the call for a row of a batch, whose rows come in their order. */
  void startRow(Batch input, int rowIndex) {
    reset();
    if (rowIndex == 0 || rowIndex >= computedEnd) {
      computedEnd = sliceRows == 0 ? 0 : computeSlice(input, rowIndex);
    }
    int position = input.position(rowIndex);
    if (!compute(input, position, rowIndex < computedEnd)) {
      return;
    }
    if (splitter == null) {
      call(position);
    } else {
      splitter.start((BytesVector) values[0], position);
      isSplitting = true;
    }
  }

  private void reset() {
    close();
    batch = null;
    index = 0;
    hasRow = false;
    isSplitting = false;
  }

  /**
   * Computes the arguments of some rows, of more each time while they are small.
   *
   * @return the row after them; 0 if one fails, which is then left to its row
   */
  private int computeSlice(Batch input, int from) {
    int end = Math.min(input.size(), from + sliceRows);
    Batch slice = input.range(from, end);
    boolean isLarge = false;
    try {
      for (int i = 0; i < values.length; i++) {
        values[i] = arguments[i].evaluate(slice, slice.selection(), slice.size());
        isLarge |= values[i] instanceof BytesVector bytes && areLarge(bytes, slice);
      }
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e) && e.state() != SqlState.OUT_OF_MEMORY) {
        throw e;
      }
      sliceRows = 0;
      return 0;
    }
    sliceRows = isLarge ? 0 : Math.min(SLICE_ROWS_MAX, 2 * sliceRows);
    return end;
  }

  private static boolean areLarge(BytesVector values, Batch rows) {
    int[] lengths = values.lengths();
    long bytes = 0;
    for (int i = 0; i < rows.size(); i++) {
      int position = rows.position(i);
      bytes += values.isNull(position) ? 0 : lengths[position];
    }
    return bytes > (long) ARGUMENT_BYTES_MAX * rows.size();
  }

  /** Provides the arguments of a row; false when a NULL leaves it no rows. */
  private boolean compute(Batch input, int position, boolean isComputed) {
    for (int i = 0; i < values.length; i++) {
      if (!isComputed) {
        values[i] = arguments[i].evaluate(input, new int[] {position}, 1);
      }
      if (values[i].isNull(position) && function.isStrict() && function.returnsSet()) {
        return false;
      }
    }
    return true;
  }

  private void call(int position) {
    if (isScalar) {
      batch =
          function.isComposite() && !isWhole()
              ? fields((BytesVector) values[0], position)
              : new Batch(values, position + 1).at(new int[] {position}, 1);
    } else if (set != null) {
      var boxed = new @Nullable Object[values.length];
      for (int i = 0; i < boxed.length; i++) {
        boxed[i] = values[i].get(position);
      }
      rows = set.call(context, boxed, argumentTypes);
      batch = rows.next();
    }
  }

  /**
   * Writes the next rows of several calls side by side into fresh rows, and pads the shorter calls
   * with NULLs.
   *
   * @return how many rows; fewer than {@code rowsMax} only when all calls have ended
   */
  static int readAll(FunctionRows[] calls, Vector[] columns, int firstRow, int rowsMax) {
    int count = 0;
    int column = 0;
    for (FunctionRows each : calls) {
      each.readCount = each.read(columns, column, firstRow, rowsMax);
      count = Math.max(count, each.readCount);
      column += each.width;
    }
    column = 0;
    for (FunctionRows each : calls) {
      for (int row = each.readCount; row < count; row++) {
        for (int i = 0; i < each.width; i++) {
          columns[column + i].setNull(firstRow + row);
        }
      }
      column += each.width;
    }
    return count;
  }

  private int read(Vector[] columns, int firstColumn, int firstRow, int rowsMax) {
    if (isSplitting && splitter != null) {
      return splitter.read(columns, firstColumn, firstRow, rowsMax);
    }
    int count = 0;
    while (count < rowsMax && advance()) {
      copyTo(columns, firstColumn, firstRow + count++);
    }
    return count;
  }

  /** Ends the current call. */
  void close() {
    if (rows != null) {
      rows.close();
      rows = null;
    }
  }

  /** The fields of a record as a row; NULLs for NULL. */
  private Batch fields(BytesVector value, int position) {
    Vector[] columns = VectorCopy.allocate(types, 1);
    copyFields(value, position, columns, 0, 0);
    return new Batch(columns, 1);
  }

  /** Moves to the next row; false when there is none left. */
  private boolean advance() {
    if (hasRow) {
      index++;
    }
    while (batch != null && index >= batch.size()) {
      index = 0;
      batch = rows == null ? null : rows.next();
      context.checkCancelled();
    }
    hasRow = batch != null;
    return hasRow;
  }

  /** Whether the batches of a call have just the columns that are wanted. */
  boolean givesColumns() {
    return !isScalar && !hasRecords && !makesRecords;
  }

  /** The call's next rows, after {@link #start} and without {@link #readAll}; null at their end. */
  @Nullable Batch nextBatch() {
    while (batch != null && (hasRow || batch.size() == 0)) {
      batch = Objects.requireNonNull(rows).next();
      hasRow = false;
      context.checkCancelled();
    }
    hasRow = true;
    if (batch == null) {
      return null;
    }
    var given = new Batch(Arrays.copyOf(batch.columns(), types.size()), batch.rowCount());
    given.select(batch.selection(), batch.size());
    return given;
  }

  /** Copies the current row to columns from {@code first} on. */
  private void copyTo(Vector[] columns, int first, int row) {
    Batch source = Objects.requireNonNull(batch);
    int position = source.position(index);
    if (hasRecords) {
      copyFields((BytesVector) source.column(0), position, columns, first, row);
    } else if (makesRecords) {
      columns[first].set(row, SetFunction.record(function.outputs(), source, position));
    } else {
      for (int i = 0; i < width; i++) {
        columns[first + i].copyFrom(source.column(i), position, row);
      }
    }
  }

  private void copyFields(BytesVector records, int position, Vector[] columns, int first, int row) {
    RecordValue record = records.isNull(position) ? null : RecordValue.read(records, position);
    if (record != null && function.returnType() == BuiltinTypes.RECORD) {
      RecordShapes.requireQuerySpecified(record.types(), types);
    }
    for (int i = 0; i < types.size(); i++) {
      if (record == null) {
        columns[first + i].setNull(row);
      } else {
        columns[first + i].copyFrom(record.field(i, types.get(i)), 0, row);
      }
    }
  }

  /** Whether the function's result is wanted as one value, and not as its fields. */
  private boolean isWhole() {
    return types.size() == 1 && types.getFirst() == function.returnType();
  }
}
