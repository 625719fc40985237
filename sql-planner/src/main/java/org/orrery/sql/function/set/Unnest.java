package org.orrery.sql.function.set;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayElementReader;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.NumberElements;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.Splitter;
import org.orrery.sql.function.array.ArrayElements;

/** {@code unnest} of an array: its elements in row-major order. */
final class Unnest implements SetFunction {
  @Override
  public Rows call(EvaluationContext context, @Nullable Object[] arguments, SqlType[] types) {
    byte[] array = (byte[]) Objects.requireNonNull(arguments[0]);
    var arrays = new BytesVector(1);
    arrays.setFixed(0, array, 0, array.length);
    var elements = new Elements();
    elements.start(arrays, 0);
    int rowsMax = Math.min(ArrayValue.count(array), Batch.ROWS_MAX);
    Vector[] columns = {Vector.allocate(elements.type.kind(), rowsMax)};
    var batch = new Batch(columns, 0);
    return () -> {
      if (elements.at == elements.end) {
        return null;
      }
      columns[0].clear();
      batch.reset(elements.read(columns, 0, 0, rowsMax));
      return batch;
    };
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
    private @Nullable NumberElements numbers;
    private int at;
    private int end;

    @Override
    public void start(BytesVector arrays, int row) {
      type = ArrayElements.typeOf(arrays, row, type);
      bytes = arrays.data();
      numbers = NumberElements.in(bytes, arrays.offsets()[row]);
      at = ArrayElementReader.first(bytes, arrays.offsets()[row]);
      end = arrays.offsets()[row] + arrays.lengths()[row];
    }

    @Override
    public int read(Vector[] columns, int firstColumn, int firstRow, int rowsMax) {
      if (numbers != null) {
        int stride = numbers.stride();
        int count = Math.min(rowsMax, (end - at) / stride);
        numbers.read(bytes, at, stride, columns[firstColumn], firstRow, count);
        at += count * stride;
        return count;
      }
      SqlType stored = type.stored();
      int count = 0;
      for (; count < rowsMax && at < end; count++) {
        at = ArrayElementReader.readAt(stored, bytes, at, columns[firstColumn], firstRow + count);
      }
      return count;
    }
  }
}
