package org.orrery.sql.function;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;

/** A set-returning function. Thread-safe; each call gives its own rows. */
@FunctionalInterface
public interface SetFunction {

  /**
   * Starts a call.
   *
   * @param context the running statement
   * @param arguments values as given by {@link org.orrery.data.Vector#get}; never NULL for a strict
   *     function
   * @param argumentTypes actual types of the arguments, polymorphic ones resolved
   */
  Rows call(EvaluationContext context, @Nullable Object[] arguments, SqlType[] argumentTypes);

  /** A new reader that gives the same rows as {@link #call}; null if the function has none. */
  default @Nullable Splitter splitter() {
    return null;
  }

  /** The function for a call whose rows have these columns. */
  default SetFunction forRow(List<SqlType.Attribute> columns) {
    return this;
  }

  /** Whether rows of composite types come as records, not as a column for each field. */
  default boolean givesRecords() {
    return false;
  }

  /** A row of a function's outputs as a record that knows the names of its fields. */
  static byte[] record(List<FunctionDef.OutputColumn> outputs, Batch batch, int row) {
    var record = new ByteSink(64);
    List<SqlType> types = outputs.stream().map(FunctionDef.OutputColumn::type).toList();
    RecordValue.write(types, List.of(batch.columns()), row, record);
    RecordValue.writeNames(outputs.stream().map(FunctionDef.OutputColumn::name).toList(), record);
    return record.toByteArray();
  }

  /** The rows of one call. */
  interface Rows {

    /** The next rows, valid until the next call; null at the end. */
    @Nullable Batch next();

    /** Frees what the call holds. Idempotent. */
    default void close() {}
  }
}
