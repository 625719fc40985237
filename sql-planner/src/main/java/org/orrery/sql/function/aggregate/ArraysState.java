package org.orrery.sql.function.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.aggregate.StateAccumulator.State;
import org.orrery.sql.function.kernel.Errors;

/** {@code array_agg} of arrays of one shape, which gives an array of one more dimension. */
public final class ArraysState implements State {

  private final SqlType elementType;
  private final List<ArrayValue> arrays = new ArrayList<>();
  private long retained;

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
    ArrayValue array = ArrayValue.read(elementType, source, row);
    if (arrays.isEmpty() && array.dimensions() == 0) {
      throw Errors.badSubscript("cannot accumulate empty arrays");
    }
    add(array);
    retained += 64 + source.lengths()[row];
  }

  private void add(ArrayValue array) {
    ArrayValue first = arrays.isEmpty() ? array : arrays.getFirst();
    if (!Arrays.equals(first.sizes(), array.sizes())
        || !Arrays.equals(first.lowerBounds(), array.lowerBounds())) {
      throw Errors.badSubscript("cannot accumulate arrays of different dimensionality");
    }
    arrays.add(array);
  }

  @Override
  public void result(Vector target, int row) {
    if (arrays.isEmpty()) {
      target.setNull(row);
      return;
    }
    ArrayValue first = arrays.getFirst();
    int each = first.count();
    Vector elements = Vector.allocate(elementType.kind(), each * arrays.size());
    for (int i = 0; i < arrays.size(); i++) {
      for (int element = 0; element < each; element++) {
        elements.copyFrom(arrays.get(i).elements(), element, i * each + element);
      }
    }
    new ArrayValue(
            elementType,
            withFirst(arrays.size(), first.sizes()),
            withFirst(1, first.lowerBounds()),
            elements)
        .store((BytesVector) target, row);
  }

  private static int[] withFirst(int value, int[] rest) {
    int[] all = new int[rest.length + 1];
    all[0] = value;
    System.arraycopy(rest, 0, all, 1, rest.length);
    return all;
  }

  @Override
  public long retainedBytes() {
    return retained;
  }
}
