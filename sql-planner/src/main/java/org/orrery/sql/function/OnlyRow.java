package org.orrery.sql.function;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef.OutputColumn;

/**
 * A function that gives one record, made of a function that gives that record's fields as a row.
 *
 * @param inputs types of the arguments
 */
record OnlyRow(SetFunction function, List<SqlType> inputs, List<OutputColumn> outputs)
    implements ScalarKernel {

  @Override
  public void evaluate(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    List<SqlType> types = outputs.stream().map(OutputColumn::type).toList();
    List<String> names = outputs.stream().map(OutputColumn::name).toList();
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      var values = new @Nullable Object[arguments.length];
      for (int argument = 0; argument < values.length; argument++) {
        values[argument] = arguments[argument].get(row);
      }
      Batch rows = function.call(context, values, inputs.toArray(SqlType[]::new)).next();
      if (rows == null || rows.size() == 0) {
        result.setNull(row);
        continue;
      }
      var record = new ByteSink(64);
      RecordValue.write(types, List.of(rows.columns()), rows.position(0), record);
      RecordValue.writeNames(names, record);
      result.set(row, record.toByteArray());
    }
  }
}
