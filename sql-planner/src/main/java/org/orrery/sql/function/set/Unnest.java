package org.orrery.sql.function.set;

import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayElementReader;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.Splitter;
import org.orrery.sql.function.VectorRows;
import org.orrery.sql.function.array.ArrayElements;

/** {@code unnest} of an array: its elements in row-major order. */
final class Unnest implements SetFunction {
  @Override
  public Rows call(EvaluationContext context, @Nullable Object[] arguments, SqlType[] types) {
    ArrayValue array = ArraySets.array(arguments);
    return VectorRows.of(context, array.count(), array.elements());
  }

  @Override
  public boolean givesRecords() {
    return true;
  }

  @Override
  public Splitter splitter() {
    return new Elements();
  }

  private static final class Elements implements Splitter {
    private SqlType type = BuiltinTypes.TEXT;
    private byte[] bytes = {};
    private int at;
    private int end;

    @Override
    public void start(BytesVector arrays, int row) {
      type = ArrayElements.typeOf(arrays, row, type);
      bytes = arrays.data();
      at = ArrayElementReader.first(bytes, arrays.offsets()[row]);
      end = arrays.offsets()[row] + arrays.lengths()[row];
    }

    @Override
    public int read(Vector[] columns, int firstColumn, int firstRow, int rowsMax) {
      SqlType stored = type.stored();
      int count = 0;
      for (; count < rowsMax && at < end; count++) {
        at = ArrayElementReader.readAt(stored, bytes, at, columns[firstColumn], firstRow + count);
      }
      return count;
    }
  }
}
