package org.orrery.sql.function.array;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayElementWriter;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/** Arrays with another value in one place. */
public final class ArrayAssignment {

  /** The array, the value and the subscripts to the new array; it has no row in {@code pg_proc}. */
  public static final FunctionDef PUT =
      FunctionDef.internal(
          -997,
          "array_put",
          List.of(BuiltinTypes.ANYARRAY, BuiltinTypes.ANYELEMENT, BuiltinTypes.INT4),
          BuiltinTypes.ANYARRAY,
          false,
          FunctionDef.Volatility.IMMUTABLE,
          Kernels.typed(
              (_, type) ->
                  Kernels.rows(
                      (_, a, row, result) ->
                          store(
                              Objects.requireNonNull(type.element()),
                              a,
                              row,
                              (BytesVector) result))));

  private ArrayAssignment() {}

  private static void store(SqlType element, Vector[] a, int row, BytesVector result) {
    boolean isOneElement = a.length == 3 && !a[0].isNull(row) && !a[2].isNull(row);
    if (!isOneElement
        || !ArrayElementWriter.put(
            element, (BytesVector) a[0], ((LongVector) a[2]).getLong(row), a[1], row, result)) {
      put(element, a, row).store(result, row);
    }
  }

  private static ArrayValue put(SqlType element, Vector[] a, int row) {
    int[] subscripts = new int[a.length - 2];
    for (int i = 0; i < subscripts.length; i++) {
      if (a[i + 2].isNull(row)) {
        throw Errors.nullSubscript();
      }
      subscripts[i] = (int) ((LongVector) a[i + 2]).getLong(row);
    }
    Object value = a[1].get(row);
    ArrayValue array =
        a[0].isNull(row)
            ? ArrayValue.empty(element)
            : ArrayValue.read(element, (BytesVector) a[0], row);
    if (array.dimensions() == 0) {
      int[] sizes = new int[subscripts.length];
      java.util.Arrays.fill(sizes, 1);
      return made(element, sizes, subscripts, Collections.singletonList(value));
    }
    if (array.dimensions() != subscripts.length) {
      throw Errors.wrongSubscripts();
    }
    List<@Nullable Object> elements = new ArrayList<>(ArrayElements.objects(array));
    if (subscripts.length == 1) {
      return putInRow(array, elements, subscripts[0], value);
    }
    int at = 0;
    for (int i = 0; i < subscripts.length; i++) {
      int place = subscripts[i] - array.lowerBounds()[i];
      if (place < 0 || place >= array.sizes()[i]) {
        throw Errors.badSubscript("array subscript out of range");
      }
      at = at * array.sizes()[i] + place;
    }
    elements.set(at, value);
    return made(element, array.sizes(), array.lowerBounds(), elements);
  }

  /** An array of one dimension grows in both directions, with NULLs between. */
  private static ArrayValue putInRow(
      ArrayValue array, List<@Nullable Object> elements, int subscript, @Nullable Object value) {
    int low = Math.min(array.lowerBounds()[0], subscript);
    long size =
        Math.max((long) array.lowerBounds()[0] + elements.size(), (long) subscript + 1) - low;
    ArrayValue.checkCount(size);
    elements.addAll(0, Collections.nCopies(array.lowerBounds()[0] - low, null));
    elements.addAll(Collections.nCopies((int) size - elements.size(), null));
    elements.set(subscript - low, value);
    return made(array.elementType(), new int[] {(int) size}, new int[] {low}, elements);
  }

  static ArrayValue made(
      SqlType type, int[] sizes, int[] lowerBounds, List<? extends @Nullable Object> elements) {
    Vector vector = Vector.allocate(type.kind(), elements.size());
    for (int i = 0; i < elements.size(); i++) {
      vector.set(i, elements.get(i));
    }
    return new ArrayValue(type, sizes, lowerBounds, vector);
  }
}
