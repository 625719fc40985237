package org.orrery.sql.exec.stream;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RecordShapes;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.SetFunction;

/**
 * The rows of calls of one function, one at a time. A plain function gives one row. Columns come
 * from the function's outputs, or are its one value.
 */
final class FunctionRows {

  private final ExecutionContext context;
  private final FunctionDef function;
  private final Evaluator @Nullable [] arguments;
  private final SqlType[] argumentTypes;
  private final @Nullable Evaluator scalar;
  private final @Nullable SetFunction set;
  private final List<SqlType> types;
  private SetFunction.@Nullable Rows rows;
  private @Nullable Batch batch;
  private int index;
  private boolean hasRow;

  /** Whether rows come as records that are to be taken apart. */
  private final boolean hasRecords;

  /** Whether a function of several outputs stands where one value is wanted. */
  private final boolean makesRecords;

  FunctionRows(Expr.Call call, Operators factory, List<SqlType> types) {
    this.context = factory.context();
    this.function = call.function();
    this.types = types;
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
    if (set != null || function.returnsSet()) {
      this.arguments = factory.expressions().compileAll(call.arguments()).toArray(Evaluator[]::new);
      this.scalar = null;
      this.hasRecords = function.isComposite() && set != null && set.givesRecords() && !isWhole();
    } else {
      this.arguments = null;
      this.hasRecords = false;
      this.scalar = factory.expressions().compile(call);
    }
  }

  /** Columns it gives. */
  int width() {
    return types.size();
  }

  /** Starts a call for one row of an input. */
  void start(Batch input, int position) {
    close();
    batch = null;
    index = 0;
    hasRow = false;
    int[] selection = {position};
    if (arguments == null) {
      if (scalar != null) {
        Vector value = scalar.evaluate(input, selection, 1);
        if (function.isComposite() && !isWhole()) {
          batch = fields((BytesVector) value, position);
          return;
        }
        batch = new Batch(new Vector[] {value}, position + 1);
        batch.select(selection, 1);
      }
      return;
    }
    var values = new @Nullable Object[arguments.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = arguments[i].evaluate(input, selection, 1).get(position);
      if (values[i] == null && function.isStrict() && function.returnsSet()) {
        return;
      }
    }
    if (set != null) {
      rows = set.call(context, values, argumentTypes);
      batch = rows.next();
    }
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
  boolean advance() {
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
    return arguments != null && !hasRecords && !makesRecords;
  }

  /** The call's next rows, for a reader that never {@link #advance}s; null at their end. */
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

  /** Copies the current row, or NULLs when there is none, to columns from {@code first} on. */
  void copyTo(Vector[] columns, int first, int row) {
    if (hasRecords && hasRow && batch != null) {
      copyFields((BytesVector) batch.column(0), batch.position(index), columns, first, row);
      return;
    }
    if (makesRecords && hasRow && batch != null) {
      copyRecord(columns[first], row, batch.position(index));
      return;
    }
    for (int i = 0; i < types.size(); i++) {
      if (hasRow && batch != null) {
        columns[first + i].copyFrom(batch.column(i), batch.position(index), row);
      } else {
        columns[first + i].setNull(row);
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

  private void copyRecord(Vector target, int row, int position) {
    target.set(
        row, SetFunction.record(function.outputs(), Objects.requireNonNull(batch), position));
  }
}
