package org.orrery.sql.function.array;

import static org.orrery.sql.function.kernel.Kernels.boolAt;
import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayElementWriter;
import org.orrery.data.type.ArrayPieces;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Comparison;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.WholeRows;

/** Operators and functions of arrays. */
public final class ArrayFunctions {

  private ArrayFunctions() {}

  public static void bind(Bindings to) {
    bindComparisons(to);
    bindShapes(to);
    bindChanges(to);
    bindSearches(to);
    bindTexts(to);
  }

  private static void bindComparisons(Bindings to) {
    for (Comparison comparison : Comparison.values()) {
      to.scalar(
          Kernels.typed(
              (types, _) ->
                  comparison.by(
                      (_, a, b, row) -> TypeOrder.compare(types.getFirst(), a, row, b, row))),
          "array_" + comparison.suffix() + "(anyarray,anyarray)");
    }
    to.scalar(WholeRows.of(Containment.CONTAINS), "arraycontains(anyarray,anyarray)");
    to.scalar(WholeRows.of(Containment.IS_CONTAINED), "arraycontained(anyarray,anyarray)");
    to.scalar(WholeRows.of(Containment.OVERLAPS), "arrayoverlap(anyarray,anyarray)");
  }

  private static ArrayValue read(Vector[] arguments, int index, int row) {
    return ArrayElements.read(arguments[index], row);
  }

  static int indexOf(ArrayValue array, Vector wanted, int row, int from) {
    for (int i = Math.max(0, from); i < array.count(); i++) {
      if (ArrayElements.isSame(array, i, wanted, row)) {
        return i;
      }
    }
    return -1;
  }

  private static void bindShapes(Bindings to) {
    to.scalar(dimension(0), "array_length(anyarray,int4)");
    to.scalar(dimension(1), "array_lower(anyarray,int4)");
    to.scalar(dimension(2), "array_upper(anyarray,int4)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              int dimensions = ArrayElements.dimensions(a, 0, row);
              result.set(row, dimensions == 0 ? null : (Long) (long) dimensions);
            }),
        "array_ndims(anyarray)");
    to.scalar(Kernels.toLong(ArrayFunctions::cardinality), "cardinality(anyarray)");
    to.scalar(
        Kernels.toText(
            (_, a, row) -> {
              var arrays = (BytesVector) a[0];
              ArrayValue array =
                  ArrayValue.shapeOf(BuiltinTypes.TEXT, arrays.data(), arrays.offsets()[row]);
              var text = new StringBuilder();
              for (int i = 0; i < array.dimensions(); i++) {
                int low = array.lowerBounds()[i];
                text.append('[').append(low).append(':');
                text.append(low + array.sizes()[i] - 1).append(']');
              }
              return text.isEmpty() ? null : text.toString();
            }),
        "array_dims(anyarray)");
  }

  private static long cardinality(EvaluationContext context, Vector[] a, int row) {
    int dimensions = ArrayElements.dimensions(a, 0, row);
    long count = dimensions == 0 ? 0 : 1;
    for (int i = 0; i < dimensions; i++) {
      count *= ArrayElements.intAt((BytesVector) a[0], row, ArrayValue.HEADER_BYTES + 8 * i);
    }
    return count;
  }

  /** 0 for the length, 1 for the lower and 2 for the upper bound of a dimension. */
  private static ScalarKernel dimension(int what) {
    return Kernels.rows(
        (_, a, row, result) -> {
          int dimension = intAt(a, 1, row);
          if (dimension < 1 || dimension > ArrayElements.dimensions(a, 0, row)) {
            result.setNull(row);
            return;
          }
          int at = ArrayValue.HEADER_BYTES + 8 * (dimension - 1);
          long size = ArrayElements.intAt((BytesVector) a[0], row, at);
          long low = ArrayElements.intAt((BytesVector) a[0], row, at + 4);
          result.set(row, what == 0 ? size : what == 1 ? low : low + size - 1);
        });
  }

  private static void bindChanges(Bindings to) {
    to.scalar(
        Kernels.typed(
            (_, type) -> Kernels.rows((_, a, row, result) -> extend(type, a, 0, 1, row, result))),
        "array_append(anycompatiblearray,anycompatible)");
    to.scalar(
        Kernels.typed(
            (_, type) -> Kernels.rows((_, a, row, result) -> extend(type, a, 1, 0, row, result))),
        "array_prepend(anycompatible,anycompatiblearray)");
    to.scalar(
        Kernels.rows((_, a, row, result) -> concatenate(a, row, result)),
        "array_cat(anycompatiblearray,anycompatiblearray)");
    to.scalar(
        WholeRows.of(Kernels.rows((_, a, row, result) -> replace(a, row, result, true))),
        "array_remove(anycompatiblearray,anycompatible)");
    to.scalar(
        WholeRows.of(Kernels.rows((_, a, row, result) -> replace(a, row, result, false))),
        "array_replace(anycompatiblearray,anycompatible,anycompatible)");
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.rows((_, a, row, result) -> fill(types.getFirst(), a, row, result))),
        "array_fill(anyelement,_int4)",
        "array_fill(anyelement,_int4,_int4)");
    to.scalar(
        Kernels.typed((types, _) -> buckets(types.getFirst())),
        "width_bucket(anycompatible,anycompatiblearray)");
  }

  private static SqlType element(SqlType arrayType) {
    return Objects.requireNonNull(arrayType.element());
  }

  private static void extend(
      SqlType arrayType, Vector[] a, int arrayAt, int valueAt, int row, Vector result) {
    SqlType type = element(arrayType);
    var target = (BytesVector) result;
    if (arrayAt == 0 && !a[0].isNull(row)) {
      var array = (BytesVector) a[0];
      long next = ArrayElementWriter.next(array, row);
      if (ArrayElementWriter.put(type, array, next, a[valueAt], row, target)) {
        return;
      }
    }
    if (valueAt == 0 && ArrayPieces.prepend(type, a[0], (BytesVector) a[1], row, target)) {
      return;
    }
    Object value = a[valueAt].get(row);
    if (a[arrayAt].isNull(row)) {
      ArrayElements.store(type, Arrays.asList(value), 1, target, row);
      return;
    }
    ArrayValue array = read(a, arrayAt, row);
    checkOneDimension(array);
    List<@Nullable Object> objects = ArrayElements.objects(array);
    int low = array.dimensions() == 0 ? 1 : array.lowerBounds()[0];
    if (arrayAt == 0) {
      objects.add(value);
    } else {
      objects.addFirst(value);
    }
    ArrayElements.store(type, objects, low, target, row);
  }

  private static void checkOneDimension(ArrayValue array) {
    if (array.dimensions() > 1) {
      throw OrreryException.of(
          SqlState.DATA_EXCEPTION, "argument must be empty or one-dimensional array");
    }
  }

  private static void concatenate(Vector[] a, int row, Vector result) {
    if (a[0].isNull(row) || a[1].isNull(row)) {
      result.copyFrom(a[0].isNull(row) ? a[1] : a[0], row, row);
      return;
    }
    if (ArrayPieces.concatenate(
        (BytesVector) a[0], (BytesVector) a[1], row, (BytesVector) result)) {
      return;
    }
    ArrayValue left = read(a, 0, row);
    ArrayValue right = read(a, 1, row);
    if (left.dimensions() == 0 || right.dimensions() == 0) {
      result.copyFrom(left.dimensions() == 0 ? a[1] : a[0], row, row);
      return;
    }
    boolean isDeeper = left.dimensions() > right.dimensions();
    ArrayValue larger = isDeeper ? left : right;
    ArrayValue smaller = isDeeper ? right : left;
    int depth = larger.dimensions();
    int difference = depth - smaller.dimensions();
    if (difference > 1 || !isCompatible(larger, smaller, difference)) {
      throw OrreryException.of(
              SqlState.ARRAY_SUBSCRIPT_ERROR, "cannot concatenate incompatible arrays")
          .withDetail(
              difference > 1
                  ? "Arrays of %d and %d dimensions are not compatible for concatenation."
                      .formatted(left.dimensions(), right.dimensions())
                  : "Arrays with differing %sdimensions are not compatible for concatenation."
                      .formatted(difference == 0 ? "element " : ""));
    }
    int[] sizes = larger.sizes().clone();
    sizes[0] += difference == 0 ? smaller.sizes()[0] : 1;
    List<@Nullable Object> objects = ArrayElements.objects(left);
    objects.addAll(ArrayElements.objects(right));
    Vector elements = Vector.allocate(left.elementType().kind(), objects.size());
    for (int i = 0; i < objects.size(); i++) {
      elements.set(i, objects.get(i));
    }
    int[] bounds = difference == 0 ? left.lowerBounds() : larger.lowerBounds();
    new ArrayValue(left.elementType(), sizes, bounds, elements).store((BytesVector) result, row);
  }

  private static boolean isCompatible(ArrayValue larger, ArrayValue smaller, int difference) {
    for (int i = 1; i < larger.dimensions(); i++) {
      if (larger.sizes()[i] != smaller.sizes()[i - difference]
          || larger.lowerBounds()[i] != smaller.lowerBounds()[i - difference]) {
        return false;
      }
    }
    return true;
  }

  private static void replace(Vector[] a, int row, Vector result, boolean isRemoval) {
    if (a[0].isNull(row)) {
      result.setNull(row);
      return;
    }
    ArrayValue array = read(a, 0, row);
    if (isRemoval && array.dimensions() > 1) {
      throw OrreryException.notSupported(
          "removing elements from multidimensional arrays is not supported");
    }
    Vector elements = Vector.allocate(array.elementType().kind(), array.count());
    int count = 0;
    for (int i = 0; i < array.count(); i++) {
      if (!ArrayElements.isSame(array, i, a[1], row)) {
        elements.copyFrom(array.elements(), i, count++);
      } else if (!isRemoval) {
        elements.copyFrom(a[2], row, count++);
      }
    }
    int[] sizes = isRemoval ? new int[] {count} : array.sizes();
    if (count == 0) {
      ArrayValue.empty(array.elementType()).store((BytesVector) result, row);
    } else {
      new ArrayValue(array.elementType(), sizes, array.lowerBounds(), elements)
          .store((BytesVector) result, row);
    }
  }

  private static void fill(SqlType type, Vector[] a, int row, Vector result) {
    if (a[1].isNull(row) || (a.length > 2 && a[2].isNull(row))) {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED, "dimension array or low bound array cannot be null");
    }
    int[] sizes = numbers(read(a, 1, row));
    int[] bounds = new int[sizes.length];
    Arrays.fill(bounds, 1);
    if (a.length > 2) {
      bounds = numbers(read(a, 2, row));
      if (bounds.length != sizes.length) {
        throw wrongSubscripts("Low bound array has different size than dimensions array.");
      }
    }
    long count = count(sizes, bounds);
    Vector elements = Vector.allocate(type.kind(), (int) count);
    if (count > 0) {
      elements.copyFrom(a[0], row, 0);
      Runs.repeat(elements, 0, (int) count);
    }
    new ArrayValue(type, count == 0 ? new int[0] : sizes, bounds, elements)
        .store((BytesVector) result, row);
  }

  private static int[] numbers(ArrayValue array) {
    if (array.dimensions() > 1) {
      throw wrongSubscripts("Dimension array must be one dimensional.");
    }
    int[] numbers = new int[array.count()];
    for (int i = 0; i < numbers.length; i++) {
      if (array.elements().isNull(i)) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "dimension values cannot be null");
      }
      numbers[i] = (int) ((LongVector) array.elements()).getLong(i);
    }
    return numbers;
  }

  private static OrreryException wrongSubscripts(String detail) {
    return Errors.wrongSubscripts().withDetail(detail);
  }

  /** How many elements an array has, if there can be such a one. */
  private static long count(int[] sizes, int[] bounds) {
    if (sizes.length > ArrayValue.DIMENSIONS_MAX) {
      throw ArrayValue.tooManyDimensions(sizes.length);
    }
    long count = sizes.length == 0 ? 0 : 1;
    for (int size : sizes) {
      // A negative size is too large in PostgreSQL.
      count = size < 0 ? Long.MAX_VALUE : count * size;
      ArrayValue.checkCount(count);
    }
    for (int i = 0; i < sizes.length && count > 0; i++) {
      ArrayValue.checkBounds(bounds[i], sizes[i]);
    }
    return count;
  }

  private static ScalarKernel buckets(SqlType type) {
    return Kernels.pairs(
        (a, _) -> a[0],
        (a, row) -> thresholds(type, a, row),
        (values, thresholds, row, result) ->
            ((LongVector) result).values()[row] = bucket(type, values, row, thresholds));
  }

  private static ArrayValue thresholds(SqlType type, Vector[] a, int row) {
    ArrayValue thresholds = ArrayValue.read(type, (BytesVector) a[1], row);
    if (thresholds.dimensions() > 1) {
      throw OrreryException.of(
          SqlState.ARRAY_SUBSCRIPT_ERROR, "thresholds must be one-dimensional array");
    }
    for (int i = 0; thresholds.elements().mayHaveNulls() && i < thresholds.count(); i++) {
      if (thresholds.elements().isNull(i)) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "thresholds array must not contain NULLs");
      }
    }
    return thresholds;
  }

  /** How many thresholds of a sorted array are at most a value. */
  private static int bucket(SqlType type, Vector values, int row, ArrayValue thresholds) {
    int low = 0;
    int high = thresholds.count();
    while (low < high) {
      int middle = (low + high) >>> 1;
      boolean isBelow = TypeOrder.compare(type, values, row, thresholds.elements(), middle) < 0;
      high = isBelow ? middle : high;
      low = isBelow ? low : middle + 1;
    }
    return low;
  }

  private static void bindSearches(Bindings to) {
    to.scalar(
        WholeRows.of(ArrayFunctions::positions),
        "array_position(anycompatiblearray,anycompatible)");
    to.scalar(
        WholeRows.of(
            Kernels.rows(
                (_, a, row, result) -> {
                  if (a[0].isNull(row)) {
                    result.setNull(row);
                    return;
                  }
                  ArrayValue array = read(a, 0, row);
                  checkSearchable(array);
                  var found = new ArrayList<Object>();
                  for (int i = indexOf(array, a[1], row, 0);
                      i >= 0;
                      i = indexOf(array, a[1], row, i + 1)) {
                    found.add((long) i + array.lowerBounds()[0]);
                  }
                  ArrayElements.store(BuiltinTypes.INT4, found, 1, (BytesVector) result, row);
                })),
        "array_positions(anycompatiblearray,anycompatible)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              ArrayValue array = read(a, 0, row);
              int size = array.dimensions() == 0 ? 0 : array.sizes()[0];
              int count = intAt(a, 1, row);
              if (count < 0 || count > size) {
                throw OrreryException.of(
                    SqlState.ARRAY_SUBSCRIPT_ERROR,
                    "number of elements to trim must be between 0 and %d",
                    size);
              }
              ArraySlices.first(array, size - count).store((BytesVector) result, row);
            }),
        "trim_array(anyarray,int4)");
    to.scalar(
        WholeRows.of(Kernels.rows((_, a, row, result) -> position(a, row, result, true))),
        "array_position(anycompatiblearray,anycompatible,int4)");
  }

  /** {@code array_position}; an array that many rows search, as in ORDER BY, is sorted once. */
  private static void positions(
      EvaluationContext context, Vector[] a, int @Nullable [] selection, int count, Vector result) {
    var arrays = (BytesVector) a[0];
    ElementSet elements = null;
    int last = -1;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (arrays.isNull(row) || a[1].isNull(row)) {
        position(a, row, result, false);
        continue;
      }
      if (elements == null || !arrays.isAt(row, last)) {
        ArrayValue array = read(a, 0, row);
        checkSearchable(array);
        elements = new ElementSet(array);
      }
      last = row;
      result.set(row, elements.position(a[1], row));
    }
  }

  private static void position(Vector[] a, int row, Vector result, boolean hasStart) {
    if (a[0].isNull(row)) {
      result.setNull(row);
      return;
    }
    ArrayValue array = read(a, 0, row);
    int low = array.dimensions() == 0 ? 1 : array.lowerBounds()[0];
    checkSearchable(array);
    if (hasStart && a[2].isNull(row)) {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED, "initial position must not be null");
    }
    int from = hasStart ? Math.clamp((long) intAt(a, 2, row) - low, 0, array.count()) : 0;
    int index = indexOf(array, a[1], row, from);
    result.set(row, index < 0 ? null : (Long) (long) (index + low));
  }

  private static void bindTexts(Bindings to) {
    to.scalar(
        Kernels.typed(
            (types, _) -> Kernels.toText((context, a, row) -> join(context, types, a, row, null))),
        "array_to_string(anyarray,text)");
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.toText(
                    (context, a, row) ->
                        a[0].isNull(row) || a[1].isNull(row)
                            ? null
                            : join(
                                context,
                                types,
                                a,
                                row,
                                a[2].isNull(row) ? null : textAt(a, 2, row)))),
        "array_to_string(anyarray,text,text)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) ->
                TextArrays.storeTexts(
                    Identifiers.parse(textAt(a, 0, row), boolAt(a, 1, row)),
                    (BytesVector) result,
                    row)),
        "parse_ident(text,bool)");
  }

  private static String join(
      EvaluationContext context,
      List<SqlType> types,
      Vector[] a,
      int row,
      @Nullable String nullText) {
    ArrayValue array = ArrayValue.read(element(types.getFirst()), (BytesVector) a[0], row);
    String separator = textAt(a, 1, row);
    var sink = new ByteSink(64);
    boolean isFirst = true;
    for (int i = 0; i < array.count(); i++) {
      boolean isNull = array.elements().isNull(i);
      if (isNull && nullText == null) {
        continue;
      }
      if (!isFirst) {
        sink.writeString(separator);
      }
      isFirst = false;
      if (isNull && nullText != null) {
        sink.writeString(nullText);
      } else {
        array.elementType().codec().formatText(array.elements(), i, context.format(), sink);
      }
    }
    return sink.toString();
  }

  private static void checkSearchable(ArrayValue array) {
    if (array.dimensions() > 1) {
      throw OrreryException.notSupported(
          "searching for elements in multidimensional arrays is not supported");
    }
  }
}
