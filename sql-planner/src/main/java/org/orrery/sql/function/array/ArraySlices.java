package org.orrery.sql.function.array;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayElementReader;
import org.orrery.data.type.ArrayPieces;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.SharedArgument;

/** Parts of arrays: {@code array[low:high]…}, of which either limit may be left out. */
public final class ArraySlices {

  private static final String NAME = "array_slice";

  private ArraySlices() {}

  /**
   * The function of a slice: an array, then low and high of each dimension as int4, NULL where a
   * limit was left out and {@code isGiven} is false. It has no row in {@code pg_proc}.
   *
   * @param isGiven for each limit, whether it was written; a written NULL makes the result NULL
   */
  public static FunctionDef function(SqlType array, List<Boolean> isGiven) {
    var given = List.copyOf(isGiven);
    return withLimits(
        -1000,
        NAME,
        List.of(array),
        given,
        (_, a, selection, count, result) -> {
          var arrays = new SharedArgument<>(0, (values, row) -> ArrayElements.read(values[0], row));
          SqlType element = Objects.requireNonNull(array.base().element());
          int last = -1;
          for (int i = 0; i < count; i++) {
            int row = selection == null ? i : selection[i];
            if (isNull(a, row, given)) {
              result.setNull(row);
            } else if (!copies(element, a, row, last, given, (BytesVector) result)) {
              slice(arrays, a, row, given, (BytesVector) result);
            }
            last = a[0].isNull(row) ? -1 : row;
          }
        });
  }

  /** Whether a {@link #function} takes an array, a low limit and a high one. */
  public static boolean isOfOneDimension(FunctionDef function) {
    return function.oid() < 0
        && function.name().equals(NAME)
        && function.argumentTypes().size() == 3;
  }

  /**
   * A function of arrays, all of one type, and of limits behind them.
   *
   * @param oidLast the greatest of a million negative OIDs, since it has no row in {@code pg_proc}
   */
  static FunctionDef withLimits(
      int oidLast, String name, List<SqlType> arrays, List<Boolean> isGiven, ScalarKernel kernel) {
    var types = new ArrayList<>(arrays);
    isGiven.forEach(_ -> types.add(BuiltinTypes.INT4));
    return new FunctionDef(
        oidLast - Math.floorMod(isGiven.hashCode(), 1_000_000),
        "pg_catalog",
        name,
        types,
        types.stream().map(_ -> "").toList(),
        List.of(),
        false,
        arrays.getFirst(),
        List.of(),
        false,
        FunctionDef.Volatility.IMMUTABLE,
        false,
        new Implementation.Scalar(kernel));
  }

  private static boolean isNull(Vector[] a, int row, List<Boolean> given) {
    boolean isNull = a[0].isNull(row);
    for (int i = 0; i < given.size(); i++) {
      isNull |= given.get(i) && a[i + 1].isNull(row);
    }
    return isNull;
  }

  /** Copies a slice's bytes, unless each of the rows that share an array would search it. */
  private static boolean copies(
      SqlType element, Vector[] a, int row, int last, List<Boolean> given, BytesVector result) {
    var arrays = (BytesVector) a[0];
    boolean isShared = last >= 0 && arrays.isAt(row, last);
    return given.size() == 2
        && (!isShared || ArrayElementReader.isEven(element, arrays, row))
        && ArrayPieces.slice(
            element,
            arrays,
            row,
            Objects.requireNonNullElse(limit(a, row, given, 0), Integer.MIN_VALUE),
            Objects.requireNonNullElse(limit(a, row, given, 1), Integer.MAX_VALUE),
            result);
  }

  private static void slice(
      SharedArgument<ArrayValue> arrays,
      Vector[] a,
      int row,
      List<Boolean> given,
      BytesVector result) {
    ArrayValue array = arrays.of(a, row);
    int dimensions = array.dimensions();
    if (given.size() / 2 > dimensions) {
      ArrayValue.empty(array.elementType()).store(result, row);
      return;
    }
    int[] lows = new int[dimensions];
    int[] sizes = new int[dimensions];
    for (int d = 0; d < dimensions; d++) {
      int first = array.lowerBounds()[d];
      int last = first + array.sizes()[d] - 1;
      Integer low = limit(a, row, given, 2 * d);
      Integer high = limit(a, row, given, 2 * d + 1);
      lows[d] = low == null ? first : Math.max(first, low);
      int end = high == null ? last : Math.min(last, high);
      if (end < lows[d]) {
        ArrayValue.empty(array.elementType()).store(result, row);
        return;
      }
      sizes[d] = end - lows[d] + 1;
    }
    cut(array, lows, sizes).store(result, row);
  }

  private static @Nullable Integer limit(Vector[] a, int row, List<Boolean> given, int index) {
    return index < given.size() && given.get(index)
        ? (Integer) Kernels.intAt(a, index + 1, row)
        : null;
  }

  /** The first elements of the first dimension. */
  static ArrayValue first(ArrayValue array, int count) {
    if (count == 0 || array.dimensions() == 0) {
      return ArrayValue.empty(array.elementType());
    }
    int[] sizes = array.sizes().clone();
    sizes[0] = count;
    return cut(array, array.lowerBounds(), sizes);
  }

  /** The part from {@code lows} on, whose indexes are counted from 1. */
  private static ArrayValue cut(ArrayValue array, int[] lows, int[] sizes) {
    int dimensions = sizes.length;
    int count = 1;
    for (int size : sizes) {
      count *= size;
    }
    Vector elements = Vector.allocate(array.elementType().kind(), count);
    int[] place = new int[dimensions];
    for (int i = 0; i < count; i++) {
      int from = 0;
      for (int d = 0; d < dimensions; d++) {
        from = from * array.sizes()[d] + lows[d] - array.lowerBounds()[d] + place[d];
      }
      elements.copyFrom(array.elements(), from, i);
      for (int d = dimensions - 1; d >= 0 && ++place[d] == sizes[d]; d--) {
        place[d] = 0;
      }
    }
    int[] ones = new int[dimensions];
    Arrays.fill(ones, 1);
    return new ArrayValue(array.elementType(), sizes, ones, elements);
  }
}
