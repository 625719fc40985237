package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayElementReader;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.ElementBytes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.aggregate.StateAccumulator.State;
import org.orrery.sql.function.kernel.Errors;

/** {@code array_agg} of arrays of one shape, which gives an array of one more dimension. */
public final class ArraysState implements State {

  private final SqlType elementType;

  /** The elements of all arrays, as they lie in these. */
  private final ByteSink elements = new ByteSink(0);

  private @Nullable ArrayValue shape;
  private int arrayCount;
  private boolean hasNulls;

  ArraysState(SqlType arrayType) {
    this.elementType = Objects.requireNonNull(arrayType.element());
  }

  /** Makes one array of a column of arrays, as {@code ARRAY(SELECT …)} does; empty for no rows. */
  public static void store(SqlType arrayType, Vector column, int count, Vector target, int row) {
    var state = new ArraysState(arrayType);
    Vector[] arguments = {column};
    for (int i = 0; i < count; i++) {
      state.add(arguments, i);
    }
    if (count == 0) {
      ArrayValue.empty(state.elementType).store((BytesVector) target, row);
    } else {
      state.result(target, row);
    }
  }

  @Override
  public void add(Vector[] arguments, int row) {
    if (arguments[0].isNull(row)) {
      throw OrreryException.of(SqlState.NULL_VALUE_NOT_ALLOWED, "cannot accumulate null arrays");
    }
    var source = (BytesVector) arguments[0];
    byte[] bytes = source.data();
    int start = source.offsets()[row];
    ArrayValue array = ArrayValue.shapeOf(elementType, bytes, start);
    if (shape == null && array.dimensions() == 0) {
      throw Errors.badSubscript("cannot accumulate empty arrays");
    }
    shape = shape == null ? array : shape;
    if (!Arrays.equals(shape.sizes(), array.sizes())
        || !Arrays.equals(shape.lowerBounds(), array.lowerBounds())) {
      throw Errors.badSubscript("cannot accumulate arrays of different dimensionality");
    }
    ArrayValue.checkCount((arrayCount + 1L) * array.count());
    int first = ArrayElementReader.first(bytes, start);
    elements.writeBytes(bytes, first, start + source.lengths()[row] - first);
    hasNulls |= ElementBytes.hasNull(source, row);
    arrayCount++;
  }

  @Override
  public void result(Vector target, int row) {
    if (shape == null) {
      target.setNull(row);
      return;
    }
    var array = new ByteSink(64);
    int[] sizes = withFirst(arrayCount, shape.sizes());
    new ArrayValue(elementType, sizes, withFirst(1, shape.lowerBounds()), shape.elements())
        .writeHeader(array);
    array.putInt(ArrayValue.FLAGS_AT, hasNulls ? 1 : 0);
    array.writeBytes(elements.array(), 0, elements.length());
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, array);
  }

  private static int[] withFirst(int value, int[] rest) {
    int[] all = new int[rest.length + 1];
    all[0] = value;
    System.arraycopy(rest, 0, all, 1, rest.length);
    return all;
  }

  @Override
  public long retainedBytes() {
    return 128L + elements.array().length;
  }
}
